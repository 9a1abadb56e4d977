import Basics
import ContainerModel
import KubeAPI
import SimulationKernel

/// What is installed on the nodes but built above the engine: a YAML library and the command-line
/// tools. Like the rest of the world, it must be deterministic and do no I/O.
public protocol NodeSoftware: NodeFormat {
  /// Nil for a program that is not simulated.
  func program(named name: String) -> (any NodeProgram)?
  /// Brings `/var/log/pods` up to date.
  func writeLogs(on host: HostID, in world: inout World)
}

/// What a world has until `World.install` is called: files in JSON, and no tools.
struct BareSoftware: NodeSoftware {
  func parse(_ text: String) throws(FaultProblem) -> JSONValue {
    guard let json = try? JSONParser.parse(text) else { throw FaultProblem(message: "not JSON") }
    return json
  }

  func text(of json: JSONValue) -> String { json.text(pretty: true) + "\n" }
  func program(named name: String) -> (any NodeProgram)? { nil }
  func writeLogs(on host: HostID, in world: inout World) {}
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
