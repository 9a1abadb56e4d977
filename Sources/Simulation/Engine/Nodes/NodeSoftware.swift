import Basics
import ContainerModel
import KubeAPI
import SimulationKernel

/// What is installed on the nodes but built above the engine: a YAML library and the command-line
/// tools. Like the rest of the world, it must be deterministic and do no I/O.
public protocol NodeSoftware: Sendable {
  /// The first document of a YAML or JSON text; null if there is none.
  func parse(_ text: String) throws(FaultProblem) -> JSONValue
  func text(of json: JSONValue) -> String
  /// Nil for a program that is not simulated.
  func program(named name: String) -> (any NodeProgram)?
}

/// What a world has until `World.software` is set: files in JSON, and no tools.
struct BareSoftware: NodeSoftware {
  func parse(_ text: String) throws(FaultProblem) -> JSONValue {
    guard let json = try? JSONParser.parse(text) else { throw FaultProblem(message: "not JSON") }
    return json
  }

  func text(of json: JSONValue) -> String { json.text(pretty: true) + "\n" }
  func program(named name: String) -> (any NodeProgram)? { nil }
}

/// One run of a tool in a node's shell. It is part of the world, so it is copied and rewound with it.
public protocol NodeProgram: Sendable {
  /// Called at the start, and again after each `io.pause` until it exits. It must not advance time.
  mutating func step(_ io: inout ProgramIO, in world: inout World)
  /// Called if the user presses Ctrl-C or the shell ends first.
  mutating func interrupt(in world: inout World)
}

extension NodeProgram {
  public mutating func interrupt(in world: inout World) {}
}

/// A program's arguments, and the results of one step.
public struct ProgramIO: Sendable {
  public let host: HostID
  public let call: ProgramCall
  /// The time until the next step.
  public var pause: Span = .milliseconds(20)
  public internal(set) var output: ProgramOutput = ProgramOutput()

  /// The line that was typed after `ask`, in the one step that follows it.
  public internal(set) var answer: String?

  /// The words after the program's name.
  public var arguments: [String] { Array(call.words.dropFirst()) }

  public func resolve(_ path: String) -> String { NodeFiles.resolve(path, in: call.directory) }

  public mutating func write(_ text: String, isError: Bool = false) {
    if !text.isEmpty { output.pieces.append((text, isError)) }
  }

  /// Writes a question. At the end of standard input, the answer is empty.
  public mutating func ask(_ question: String) {
    write(question)
    output.wantsLine = true
  }

  public mutating func print(_ line: String) { write(line + "\n") }
  public mutating func exit(_ code: Int32 = 0) { output.exitCode = code }

  public mutating func fail(_ line: String, code: Int32 = 1) {
    write(line + "\n", isError: true)
    exit(code)
  }

  /// Ends with the notice that this use of the program is not simulated.
  public mutating func refuse(_ subject: String? = nil) {
    output.unsimulated = subject ?? call.words.joined(separator: " ")
    exit(126)
  }
}
