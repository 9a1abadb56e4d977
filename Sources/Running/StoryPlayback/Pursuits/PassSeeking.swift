import Basics
import Branching
import ControllerRuntime
import Engine
import Explain
import Inspection
import KubeAPI
import Story

/// Goes to the end of the next pass, and opens it. Several may end in one instant.
struct PassSeeking: Pursuit {
  /// A pass that has decided on a write, which may still be on its way.
  private struct Found {
    let entry: PassLog.Entry
    let pass: OpenedPass
    /// How many records there were when it was opened.
    let records: UInt64

    init(_ entry: PassLog.Entry, in world: World) {
      self.entry = entry
      pass = OpenedPass(entry, in: world, explain: \.short)
      records = world.trace.total
    }
  }

  private var seen: UInt64
  private let deadline: Tick
  /// The deliveries of this turn.
  private var made: Int = 0
  private var found: Found?

  /// After this long, a pass's write is shown as an attempt.
  private static let writeTime: TimeSpan = .seconds(2)
  private static let deliveriesPerTimeCheck: Int = 256

  init(after number: UInt64, by deadline: Tick) {
    seen = number
    self.deadline = deadline
  }

  mutating func proceed(
    _ player: inout StoryPlayer, on timeline: Timeline, in surroundings: Surroundings,
    hasDelivered: Bool?, while hasTime: () -> Bool
  ) -> ClockRequest {
    let world = timeline.world
    let mayDeliver = hasDelivered != false && timeline.now < deadline
    if found == nil {
      guard hasDelivered != false else { return .done(.missed) }
      made = hasDelivered == nil ? 0 : made + 1
      if made > 0, made.isMultiple(of: Self.deliveriesPerTimeCheck), !hasTime() { return .hold }
      let next = world.passes.after(seen).first { PassReading($0, in: world).isShown }
      found = next.map { Found($0, in: world) }
      seen = max(seen, world.passes.total)
    } else if let earlier = found, earlier.records != world.trace.total {
      found = Found(earlier.entry, in: world)
    }
    guard let found else { return mayDeliver ? .deliverUntold : .done(.missed) }
    let awaitsWrite = found.pass.awaitsWrite && timeline.now - found.entry.at < Self.writeTime
    if awaitsWrite, mayDeliver { return .deliverUntold }
    player.stepping.open(found.pass, at: timeline)
    return .done(.opened(found.pass))
  }
}
