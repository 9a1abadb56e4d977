import Basics

/// Whether a command is given the time that it needs, or has to follow the clock.
package struct CommandTiming: Sendable {
  package enum Phase: Sendable {
    /// It can finish, so it gets its time at once, whatever the pace.
    case immediate
    /// Its answer is overdue. It follows the clock until that comes.
    case waitsForAnswer
    /// It follows the clock to its end, beside the next commands.
    case waitsForCluster
  }

  package private(set) var phase: Phase = .immediate
  /// A scenario's step gets its time at a pause, even if it waits for the cluster.
  var isScripted: Bool = false
  private var hasSeenClockRun: Bool = false

  mutating func update(waitsForCluster: Bool, isOverdue: Bool, isClockRunning: Bool) {
    guard phase != .waitsForCluster else { return }
    if isClockRunning { hasSeenClockRun = true }
    let followsClock = hasSeenClockRun || !isScripted
    if waitsForCluster, followsClock {
      phase = .waitsForCluster
    } else {
      phase = isOverdue && followsClock ? .waitsForAnswer : .immediate
    }
  }
}
