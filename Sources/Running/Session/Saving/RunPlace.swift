import Basics

/// How the dashboard of a saved run was left.
public struct RunPlace: Codable, Equatable, Sendable {
  private let isPaused: Bool
  /// The moment that was shown, in virtual microseconds, if that was in the past.
  private let pausedAt: UInt64?
  /// The name of the open view.
  public let view: String
  /// The line that opens it, if it is a list of some kind of objects.
  public let list: String?

  package init(_ session: ClusterSession, view: String, list: String?) {
    let own = session.outsideLesson
    isPaused = !own.isRunning
    pausedAt = isPaused && own.timeline.isInPast ? own.timeline.now.microseconds : nil
    self.view = view
    self.list = list
  }

  /// A pause that the user has asked for stays.
  package func restore(in session: inout ClusterSession) {
    guard isPaused else { return }
    session.clock.pause()
    guard let pausedAt, pausedAt < session.timeline.now.microseconds else { return }
    session.perform(.jump(Tick(microseconds: pausedAt)))
  }
}
