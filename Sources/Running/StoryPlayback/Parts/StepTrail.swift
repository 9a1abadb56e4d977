import Basics
import Branching
import Story

/// Where the user stood before each press of `N` or `R`, so that `[` can undo it.
struct StepTrail: Sendable {
  struct Stop: Sendable {
    let at: Tick
    let position: PassStepping.Position
    let pass: OpenedPass?
    let entry: Storyteller.Entry?
    /// The step that was shown without the guided pace.
    let reached: Step?

    func isSame(as other: Stop) -> Bool {
      at == other.at && pass?.number == other.pass?.number && entry?.step == other.entry?.step
    }
  }

  private var stops: [Stop] = []

  private static let mostStops: Int = 100

  mutating func add(_ stop: Stop) { stops = stops.suffix(Self.mostStops) + [stop] }

  /// A press that has led nowhere is not worth undoing.
  mutating func takeStop(before present: Stop) -> Stop? {
    while let stop = stops.popLast() {
      guard stop.position.branch == present.position.branch, stop.at <= present.at else { break }
      if !stop.isSame(as: present) { return stop }
    }
    return nil
  }
}
