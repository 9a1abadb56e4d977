import Basics
import Inspection
import SessionInterface
import Story

/// What a session knows of whoever shows it, and the events that they have yet to read.
struct FrontEnd: Sendable {
  /// False in plain mode, which has no editor.
  private(set) var hasScreen: Bool = true
  /// Whether it is one of a class's many seats, in which no key may wait for a look ahead.
  private(set) var sharesItsCore: Bool = false
  /// The user is in their own shell, so the end of a drill must not stop the cluster.
  private(set) var isAway: Bool = false
  /// How far the copy runs for a screen that says what comes next. Most tests shorten it.
  private(set) var horizon: TimeSpan = NextStep.horizon
  private var events: [SessionEvent] = []

  mutating func usePlainText() { hasScreen = false }
  mutating func setSharingCore(_ shares: Bool) { sharesItsCore = shares }
  mutating func setAway(_ isAway: Bool) { self.isAway = isAway }

  mutating func setHorizon(_ span: TimeSpan) {
    assert(span > .zero, "a screen that says what comes next has to look ahead")
    horizon = span
  }

  /// Shows another cluster from now on, with the events that wait there.
  mutating func turn(to other: FrontEnd) { events = other.events }

  mutating func emit(_ event: SessionEvent) { events.append(event) }

  mutating func say(_ text: String, _ level: SessionEvent.Level = .info) {
    emit(.notice(text, level))
  }

  mutating func takeEvents() -> [SessionEvent] {
    defer { events = [] }
    return events
  }
}
