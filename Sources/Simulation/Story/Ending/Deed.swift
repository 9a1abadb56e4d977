import Basics
import Branching
import Engine
import KubeAPI

/// One thing that the user has done in a story: a fault, a repair, or a command with all its requests.
package struct Deed: Sendable, Equatable {
  package enum Kind: Sendable, Equatable {
    case fault(Fault)
    case repair
    case restore
    case kill
    /// With the program and its verb, if a command made it.
    case change(command: String?)
  }

  package let kind: Kind
  package let at: Tick
  /// Of a repair: whether a fault was left.
  var isPartial: Bool = false
  /// Whether it stands for several inputs.
  private(set) var isRepeated: Bool = false

  /// The cluster has had no time to react to changes that are this close.
  static let together: TimeSpan = .milliseconds(100)

  /// - Parameter changes: inputs that have changed something.
  static func all(of changes: [Timeline.Recorded]) -> [Deed] {
    var deeds: [Deed] = []
    for (index, change) in changes.enumerated() {
      let deed = Deed(kind: Kind(change), at: change.at)
      let isSameCommand = changes[..<index].contains {
        $0.command != nil && $0.command === change.command
      }
      let isEcho = deeds.last.map { $0.kind == deed.kind && deed.at - $0.at < together } ?? false
      if isEcho { deeds[deeds.count - 1].isRepeated = true }
      if !isSameCommand, !isEcho { deeds.append(deed) }
    }
    return deeds
  }

  var fault: Fault? { if case .fault(let fault) = kind { fault } else { nil } }
}

extension Deed.Kind {
  fileprivate init(_ change: Timeline.Recorded) {
    switch change.input {
    case .etcdRestore: self = .restore
    case .fail(let fault): self = .fault(fault)
    case .heal, .healAll: self = .repair
    case .kill: self = .kill
    case .request:
      let words = change.command?.words.prefix(2).prefix { $0.allSatisfy(\.isLetter) }
      self = .change(command: words?.count == 2 ? words?.joined(separator: " ") : nil)
    default: self = .change(command: nil)
    }
  }
}
