import Basics
import Branching
import ControllerRuntime
import Engine
import Inspection
import KubeAPI
import Story

/// The passes that the user's last change wakes, as a copy of the cluster has run them.
struct ChangeAnswer: Sendable {
  private let branch: BranchID
  private let input: Int
  private let at: Tick
  /// The numbers of those that can be opened; nil unless the last step is a write of the user's.
  private(set) var passes: [UInt64]?
  private(set) var wakesAnybody: Bool = false

  /// The autoscaler takes longest to look at a change: 15 seconds.
  private static let horizon: TimeSpan = .seconds(20)
  /// The log of passes reaches further back than this.
  private static let oldestChange: TimeSpan = .seconds(4)

  init(to input: Int, in timeline: Timeline) {
    self.input = input
    branch = timeline.branchID
    at = timeline.inputs[input].at
    guard timeline.world.spec.isSmall, timeline.now - at < Self.oldestChange,
      let step = Storyteller.recentNews(in: timeline).last?.step, step.actor == .user,
      step.at >= at,
      step.revision != nil
    else { return }
    passes = []
    var copy = timeline.world
    var seen: UInt64 = 0
    let start = copy.trace[step.command ?? step.record]?.at ?? at
    while copy.now < at + Self.horizon {
      for entry in copy.passes.after(seen) where entry.at > start {
        // The scheduler records no sightings, and runs no pass unless something has changed.
        let isWoken =
          copy.processes[entry.process].role == .scheduler
          || entry.pass.sightings.contains { step.subjects.contains($0.change.object.reference) }
        guard isWoken else { continue }
        wakesAnybody = true
        if PassReading(entry, in: copy).isShown { passes?.append(entry.number) }
      }
      seen = copy.passes.total
      copy.advance(to: copy.now + .seconds(1))
    }
  }

  func isAboutLastChange(of timeline: Timeline) -> Bool {
    branch == timeline.branchID && input == timeline.lastChange && timeline.inputs[input].at == at
  }

  func isRecent(at now: Tick) -> Bool { now - at < Self.horizon }
}
