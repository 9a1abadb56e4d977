import Basics
import Engine
import KubeAPI

/// Joins the steps that are read into those that are told.
protocol StepGrouper: Sendable {
  mutating func add(_ step: Step, in world: World)
  /// Returns the groups that no step can join any more.
  mutating func takeComplete(at now: Tick) -> [Storyteller.Entry]
  /// Drops the members of an entry. Returns false if they are not open.
  mutating func remove(_ entry: Storyteller.Entry) -> Bool
}

extension Step {
  private static let longestGroup: Span = .seconds(15)
  private static let mostCompared: Int = 64
  /// How long before its record a write may be applied.
  private static let recordDelay: Span = .milliseconds(2)

  /// Before this time, the world shows nothing of it.
  var firstShownAt: Tick { at - (revision == nil ? .microseconds(1) : Self.recordDelay) }

  /// Whether one line has broken, or repaired, the same component on two machines.
  func isSameFault(as other: Step) -> Bool {
    switch (kind, other.kind) {
    case (.injectsFault(let first), .injectsFault(let second)),
      (.repairs(let first?), .repairs(let second?)):
      guard case .process(_, let name) = first.target, case .process(_, name) = second.target else {
        return false
      }
      return command == other.command && first.effect == second.effect && machine != other.machine
    default: return false
    }
  }

  /// Whether one verb and one reason are true of both.
  func isSameAction(as other: Step) -> Bool {
    guard isLike(other), isRepeat == other.isRepeat else { return false }
    switch kind {
    // A Deployment may have several old ReplicaSets.
    case .scalesReplicaSet: return grounds?.note.subject == other.grounds?.note.subject
    case .schedulesEviction, .evicts, .stopsContainer, .restarts, .preempts:
      return because?.text(isPlural: true) == other.because?.text(isPlural: true)
    default: return true
    }
  }

  /// Whether it is like some of these steps, has the same origin, and says something that they do not.
  func joins(_ earlier: some BidirectionalCollection<Step>) -> Bool {
    let like = earlier.suffix(Self.mostCompared).filter(isSameAction)
    guard let first = earlier.first(where: isSameAction), let last = like.last,
      at - first.at < Self.longestGroup,
      at - last.at <= Storyteller.lag
    else { return false }
    if let origin, like.contains(where: { $0.origin != nil && $0.origin != origin }) {
      return false
    }
    if kind.isScaling || kind.isContainerStart || !kind.startedComponents.isEmpty { return true }
    let isOneCommand = command != nil && command == first.command
    let addsObject = targets.contains { target in !like.contains { $0.targets.contains(target) } }
    // Each node's kube-proxy makes the same change.
    return isOneCommand || addsObject || role == .kubeProxy
  }
}
