import Basics
import ContainerModel
import Engine
import KubeAPI
import SimulationKernel

/// A program written as a list of steps, which can wait and can add further steps.
struct Procedure: NodeProgram {
  typealias Step = @Sendable (inout Run, inout World) throws -> Void

  enum Stop: Error {
    case failure(String, code: Int32 = 1)
    case unsimulated(String? = nil)
  }

  /// Steps capture only values, so a copy of the world continues on its own.
  struct Run: Sendable {
    var io: ProgramIO
    /// kubeadm's name for what it is doing, for its errors.
    var phase: String?
    /// Where kubeadm sends its requests. Without a certificate, it uses a bootstrap token.
    var client: (server: String, certificate: NodeCertificate?) = ("", nil)
    fileprivate var added: [Step] = []
    fileprivate var isPaused: Bool = false
  }

  private var steps: [Step]
  private var run: Run?

  init(_ start: @escaping Step) { steps = [start] }

  mutating func step(_ io: inout ProgramIO, in world: inout World) {
    var run = run ?? Run(io: io)
    (run.io, run.isPaused) = (io, false)
    defer { (io, self.run) = (run.io, run) }
    do {
      while !run.isPaused {
        guard !steps.isEmpty else { return run.io.exit() }
        try steps.removeFirst()(&run, &world)
        (steps, run.added) = (run.added + steps, [])
      }
    } catch Stop.failure(let message, let code) {
      run.io.fail(message, code: code)
    } catch Stop.unsimulated(let subject) {
      run.io.refuse(subject)
    } catch {
      run.io.fail("error: \((error as? FaultProblem)?.message ?? "")")
    }
  }
}

extension Procedure.Run {
  var host: HostID { io.host }

  mutating func print(_ line: String) { io.print(line) }
  mutating func warn(_ line: String) { io.write(line + "\n", isError: true) }

  /// The step runs after those that the current one has added so far, and before all others.
  mutating func then(_ step: @escaping Procedure.Step) { added.append(step) }

  mutating func thenPrint(_ line: String) { then { run, _ in run.print(line) } }

  mutating func sleep(_ span: Span) {
    then { run, _ in (run.io.pause, run.isPaused) = (span, true) }
  }

  /// Repeats a check until it returns true.
  mutating func poll(
    every interval: Span, _ isDone: @escaping @Sendable (inout Self, inout World) throws -> Bool
  ) {
    then { run, world in
      guard try !isDone(&run, &world) else { return }
      run.sleep(interval)
      run.poll(every: interval, isDone)
    }
  }

  mutating func wait(
    upTo span: Span, until isDone: @escaping @Sendable (inout World) -> Bool,
    otherwise giveUp: @escaping Procedure.Step
  ) {
    then { run, world in
      let deadline = world.now + span
      run.poll(every: .milliseconds(500)) { run, world in
        if isDone(&world) { return true }
        if world.now >= deadline { try giveUp(&run, &world) }
        return world.now >= deadline
      }
    }
  }

  mutating func ask(_ question: String, _ take: @escaping @Sendable (Self, String) throws -> Void) {
    then { run, _ in run.io.ask(question) }
    poll(every: .milliseconds(100)) { run, _ in
      guard let answer = run.io.answer else { return false }
      if run.io.call.terminal == nil { run.print("") }
      try take(run, answer.lowercased().filter { !$0.isWhitespace })
      return true
    }
  }

  /// Aligns columns with three spaces between them.
  mutating func print(table rows: [[String]]) {
    for row in rows {
      let cells = row.enumerated().map { column, cell in
        let width = rows.map { $0.dropFirst(column).first?.count ?? 0 }.max() ?? 0
        return cell
          + String(repeating: " ", count: column + 1 < row.count ? width + 3 - cell.count : 0)
      }
      print(cells.joined())
    }
  }
}

extension Procedure {
  struct Options: Sendable {
    private(set) var operands: [String] = []
    private var values: StringMap = StringMap()

    /// - Parameter accepted: flags such as `force|f` and `ttl=`, where `=` marks one that takes a
    ///   value. Any other flag is not simulated.
    init(_ words: some Collection<String>, _ accepted: String) throws {
      var rest = ArraySlice(words)
      while let word = rest.popFirst() {
        guard word.first == "-" else {
          operands.append(word)
          continue
        }
        let flag = word.drop { $0 == "-" }
        var (name, value): (String, String?) = flag.cut(at: "=") ?? (String(flag), nil)
        if !word.hasPrefix("--"), name.count > 1, value == nil {
          (name, value) = (String(name.prefix(1)), String(name.dropFirst()))
          if !accepted.contains(name + "=") {
            rest.insert("-" + (value.take() ?? ""), at: rest.startIndex)
          }
        }
        let names = accepted.split(separator: " ").first {
          $0.split { "|=".contains($0) }.contains(name[...])
        }
        guard let names else { throw Stop.unsimulated() }
        guard let value = value ?? (names.last == "=" ? rest.popFirst() : "true") else {
          throw Stop.failure("flag needs an argument: \(word)")
        }
        values[String(names.prefix { !"|=".contains($0) })] = value
      }
    }

    subscript(name: String) -> String? { values[name] }

    func isSet(_ name: String, byDefault: Bool = false) -> Bool {
      values[name].map { $0 != "false" } ?? byDefault
    }
  }
}

extension World {
  mutating func write(_ text: String, toFile path: String, on host: HostID, mode: UInt16 = 0o644) {
    let time = wallClock(of: host)
    self[filesOf: host].write(text, to: path, at: time, mode: mode)
  }
}
