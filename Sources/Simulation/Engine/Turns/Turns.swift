import Basics
import KubeAPI
import ControllerRuntime

/// Whose turn it is, and who is next.
///
/// While nobody has the turn, a controller or the scheduler acts as usual, and its first write makes
/// the turn its own. The others watch and queue until that turn ends. The user never waits.
package struct Turns: Sendable {
  struct Call: Sendable, Equatable {
    let process: ProcessID
    let request: RequestID
  }

  struct Turn: Sendable {
    let actor: TurnTaker
    let began: Tick
    /// When its actor last sent a request or got a response.
    var lastCallAt: Tick
    var callsInFlight: [Call] = []
  }

  private(set) var current: Turn?
  /// When the engine will next look whether the turn has ended, or whether somebody waits for one.
  var checkAt: Tick?
  /// Since when a kubelet has had a pod to report ready.
  var readinessHeldSince: Tick?
  /// Since when a kubelet has had a deleted pod to stop.
  var deletionHeldSince: Tick?
  private var waiting: [(actor: TurnTaker, since: Tick)] = []

  /// After this long without a call, an actor has seen its own writes and has had nothing to add.
  static let quietTime: Span = .milliseconds(8)
  /// An actor that is stuck, cut off or rate-limited holds nobody up for longer.
  package static let longestTurn: Span = .milliseconds(500)
  /// After this long, an actor goes before those that are earlier in the order of causes.
  static let longestWait: Span = .seconds(1)
  /// How long a ready pod's report waits for the pods that were started with it.
  static let longestGathering: Span = .seconds(3)
  /// How long a deleted pod waits for the nodes' rules. kube-proxy syncs at most once a second.
  static let longestWaitForRules: Span = .seconds(3)

  package var isUnderWay: Bool { current != nil }

  func allows(_ actor: TurnTaker) -> Bool { current.map { $0.actor == actor } ?? true }

  var ofControllers: ControllerHost.Turn {
    switch current?.actor {
    case nil: .anyone
    case .controller(let name)?: .only(name)
    default: .nobody
    }
  }

  mutating func begin(_ actor: TurnTaker, at now: Tick) {
    assert(current == nil, "one actor acts at a time")
    current = Turn(actor: actor, began: now, lastCallAt: now)
    waiting.removeAll { $0.actor == actor }
  }

  mutating func end() { current = nil }

  mutating func noteSent(_ call: Call, at now: Tick) {
    current?.callsInFlight.append(call)
    current?.lastCallAt = now
  }

  mutating func noteAnswered(_ call: Call, at now: Tick) {
    current?.callsInFlight.removeAll { $0 == call }
    current?.lastCallAt = now
  }

  /// The waiting actors, in the order in which they get the turn.
  mutating func queue(_ actors: [TurnTaker], at now: Tick) -> [TurnTaker] {
    waiting = actors.map { actor in (actor, waiting.first { $0.actor == actor }?.since ?? now) }
    let inOrder = waiting.sorted { $0.actor.rank < $1.actor.rank }
    let overdue = inOrder.filter { now - $0.since >= Self.longestWait }.map(\.actor)
    return overdue + inOrder.map(\.actor).filter { !overdue.contains($0) }
  }

  func digest(into digest: inout Digest) {
    digest.combine(current?.began ?? .zero)
    digest.combine(current?.callsInFlight.count ?? 0)
    digest.combine(checkAt ?? .zero)
    digest.combine(waiting.count)
  }
}

extension Turns.Turn {
  func isQuiet(at now: Tick) -> Bool {
    callsInFlight.isEmpty && now - lastCallAt >= Turns.quietTime
  }

  func isOverLimit(at now: Tick) -> Bool { now - began >= Turns.longestTurn }
}
