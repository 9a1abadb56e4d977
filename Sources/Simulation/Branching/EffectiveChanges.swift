import Basics
import Engine
import KubeAPI
import NodeOS

// Tells the inputs that have changed something from those that only could have.
extension Timeline {
  /// An API server gives up on a write within this time.
  private static let longestWrite: TimeSpan = .seconds(35)

  /// The index of the last input so far that is more than a read.
  package var lastChange: Int? { inputs[..<seen].lastIndex(where: \.input.isChange) }

  /// The same, without the lines that have changed nothing.
  package var lastEffectiveChange: Int? { (0..<seen).last(where: hasChangedSomething) }

  /// A write that is still on its way has not, yet.
  package func hasChangedSomething(_ index: Int) -> Bool {
    let given = inputs[index]
    guard given.input.isChange else { return false }
    guard !given.input.isShellLine else { return linesWithEffect.contains(index) }
    guard case .request = given.input else { return true }
    return hasLedToWrite(given)
  }

  private func hasLedToWrite(_ request: Recorded) -> Bool {
    // Of the distant past, the trace no longer tells.
    guard request.record != .none, world.trace[request.record] != nil else { return true }
    var next = request.record.rawValue + 1
    while let entry = world.trace[TraceID(next)], entry.at - request.at < Self.longestWrite {
      if entry.cause == request.record, entry.record.note.kind == .write { return true }
      next += 1
    }
    return false
  }

  private var linesWithEffect: some Sequence<Int> {
    let effects = world.lineEffects
    return effects.indices.reversed().lazy.map { effects[$0] }.filter(\.changesCluster)
      .compactMap(line(behind:))
  }

  /// An effect belongs to the last line that had been given.
  package func line(behind effect: ReportedEffect) -> Int? {
    let given = inputs.prefix(max(seen - (world.inputCount - effect.inputCount), 0))
    return given.lastIndex { $0.input.isShellLine && $0.input.completesChange }
  }
}

extension Input {
  /// Whether it is a change, and not just a key of a line that is still being typed.
  package var completesChange: Bool {
    switch self {
    case .terminal(_, .bytes(let keys)): keys.endsLine
    case .terminal: false
    case .ssh(let login): isChange && !login.command.isEmpty
    default: isChange
    }
  }

  /// Whether a shell gets it, on a machine or in a pod.
  package var isShellLine: Bool {
    switch self {
    case .ssh, .terminal: true
    case .request(let request): request.isConnection
    default: false
    }
  }
}

extension ReportedEffect {
  package var changesCluster: Bool {
    switch effect {
    case .changedCluster: true
    case .changedFiles, .changedProcesses: host != NodeLogin.workstation
    case .keptRunning, .connected, .read, .wrote: false
    }
  }
}
