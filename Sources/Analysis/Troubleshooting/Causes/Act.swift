import Basics
import Branching
import ContainerModel
import Engine
import Explain
import KubeAPI
import Scenarios

/// One thing that the user did: a command, a line in a shell, or a fault.
struct Act: Sendable {
  let at: Tick
  /// Its places in the timeline's inputs, in order.
  var inputs: [Int]
  /// The command line, if it has one.
  var line: String?
  /// The node whose shell ran it.
  var host: String?
  /// What a line in a shell has done.
  fileprivate var effects: [LineEffect] = []
  fileprivate var terminal: UInt64?
  fileprivate let first: Input

  /// What was done and, unless the command says so, to which objects.
  func clause(by actor: String, changes: [ObjectChange]) -> String {
    let phrases = isOpaque ? changes.compactMap(\.phrase) : []
    return clause(by: actor)
      + ((1...3).contains(phrases.count) ? ", which " + phrases.joined(separator: " and ") : "")
  }

  private func clause(by actor: String) -> String {
    guard let line else {
      return first.clause(by: actor) ?? "\(actor) made a change (\(first.summary))"
    }
    if line.hasSuffix("(inline)'") { return "\(actor) applied manifests" }
    let place = host.map { " on " + $0 } ?? (terminal == nil ? "" : " in a pod")
    return "\(actor) ran `\(line.clipped(to: 140))`\(place)"
  }

  /// Whether its words leave open which objects it changed.
  private var isOpaque: Bool {
    guard case .request = first else { return false }
    return line.map { text in [" -f", "--filename", " -k", " edit "].contains { text.contains($0) }
    } ?? true
  }

  /// A line that keeps running may still act later, unless all that it does is sleep.
  fileprivate var onlyWaits: Bool {
    let words = line?.split(separator: " ") ?? []
    return words.count == 2 && words[0] == "sleep" && effects.allSatisfy { $0 == .keptRunning }
  }

  /// Whether a shell ran it, so that only its effects tell whether it changed anything.
  fileprivate var isInShell: Bool {
    if case .request(let request) = first, case .exec? = request.body {
      true
    } else {
      terminal != nil
    }
  }
}

extension Timeline {
  /// What the user has changed up to the present, in order.
  var acts: [Act] {
    var acts: [Act] = []
    var hosts: [UInt64: String] = [:]
    var commands: [ObjectIdentifier: Int] = [:]
    // The line that each terminal is in the middle of, and the act that its other inputs belong to.
    var (typed, current): ([UInt64: [UInt8]], [UInt64: Int]) = ([:], [:])
    var scripted: Set<UInt64> = []
    for (index, recorded) in inputs[..<seen].enumerated() where recorded.input.isChange {
      var act = Act(at: recorded.at, inputs: [index], first: recorded.input)
      switch recorded.input {
      case .ssh(let login):
        hosts[login.terminal] = login.host
        guard !login.command.isEmpty else {
          scripted.remove(login.terminal)
          continue
        }
        (act.line, act.host, act.terminal) = (login.command, login.host, login.terminal)
        current[login.terminal] = acts.count
        scripted.insert(login.terminal)
      case .terminal(let terminal, .bytes(let bytes)) where !scripted.contains(terminal):
        if typed[terminal] == nil {
          (act.host, act.terminal, current[terminal]) = (hosts[terminal], terminal, acts.count)
          acts.append(act)
        } else if let open = current[terminal] {
          acts[open].inputs.append(index)
        }
        let line = bytes.reduce(into: typed[terminal] ?? []) { line, byte in
          if byte == 127 || byte == 8 {
            _ = line.popLast()
          } else {
            line.append(byte < 32 ? 32 : byte)
          }
        }
        if let open = current[terminal] { acts[open].line = String(decoding: line, as: UTF8.self) }
        typed[terminal] = [3, 10, 13].contains(bytes.last) ? nil : line
        continue
      case .terminal(let terminal, let input):
        if case .edited = input, let open = current[terminal] { acts[open].inputs.append(index) }
        continue
      default:
        guard let command = recorded.command else { break }
        if let known = commands[ObjectIdentifier(command)] {
          acts[known].inputs.append(index)
          continue
        }
        (commands[ObjectIdentifier(command)], act.line) = (acts.count, command.line)
      }
      acts.append(act)
    }
    for reported in world.lineEffects {
      // An effect belongs to the last line that had been given in that place.
      let given = seen - (world.inputCount - reported.inputCount)
      let owner = acts.lastIndex {
        $0.isInShell && $0.host == reported.host && $0.inputs[0] < given
      }
      if let owner { acts[owner].effects.append(reported.effect) }
    }
    assert(acts.allSatisfy { !$0.inputs.isEmpty && $0.inputs == $0.inputs.sorted() })
    return acts.filter { !$0.isInShell || !$0.effects.isEmpty && !$0.onlyWaits }
  }
}
