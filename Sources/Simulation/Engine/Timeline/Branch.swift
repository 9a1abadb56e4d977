import Basics

public typealias BranchID = Int

/// One future of a timeline.
public struct Branch: Sendable, Identifiable {
  public let id: BranchID
  public let name: String
  /// The branch it began on; nil for the first one, and where that is forgotten.
  public let parent: BranchID?
  /// When it parted from its parent; the beginning of time for the first one.
  public let forkedAt: Tick
  public let end: Tick
  public let isCurrent: Bool
  /// The inputs of its world from the beginning. What asks for a name has no use for them: they are
  /// sorted out only for who does.
  private let allInputs: [Timeline.Recorded]

  /// What was done on it since it parted.
  public var inputs: [Timeline.Recorded] {
    parent == nil ? allInputs : allInputs.filter { $0.at >= forkedAt }
  }

  fileprivate init(_ branchLog: BranchLog, isCurrent: Bool) {
    id = branchLog.id
    name = branchLog.name
    parent = branchLog.parent
    forkedAt = branchLog.forkedAt
    end = branchLog.end
    self.isCurrent = isCurrent
    allInputs = branchLog.inputs
  }
}

/// A copy of the world to go back to; immutable, shared between branches.
package final class Keyframe: Sendable {
  package let world: World
  /// How many of the branch's inputs it has seen.
  package let inputs: Int
  let footprint: HistoryBudget.Footprint

  package init(world: World, inputs: Int) {
    footprint = HistoryBudget.Footprint(world)
    self.world = world
    self.inputs = inputs
  }
}

/// A branch as the timeline keeps it.
package struct BranchLog: Sendable {
  package let id: BranchID
  var name: String
  package let parent: BranchID?
  package let forkedAt: Tick
  package var end: Tick
  package var inputs: [Timeline.Recorded]
  package var keyframes: [Keyframe]

  init(id: BranchID, name: String, parent: BranchID?, forkedAt: Tick, from world: World) {
    self.init(
      id: id, name: name, parent: parent, forkedAt: forkedAt, inputs: [],
      keyframes: [Keyframe(world: world, inputs: 0)])
  }

  init(
    id: BranchID, name: String, parent: BranchID?, forkedAt: Tick, inputs: [Timeline.Recorded],
    keyframes: [Keyframe]
  ) {
    self.id = id
    self.name = name
    self.parent = parent
    self.forkedAt = forkedAt
    self.inputs = inputs
    self.keyframes = keyframes
    end = forkedAt
  }

  /// The world at `tick`, inputs of that tick included, and how many inputs it has seen.
  package func state(at tick: Tick) -> (world: World, seen: Int) {
    let place = keyframes.lastIndex { $0.world.now <= tick } ?? 0
    return state(from: keyframes[place], at: tick)
  }

  package func state(from keyframe: Keyframe, at tick: Tick) -> (world: World, seen: Int) {
    var world = keyframe.world
    var seen = keyframe.inputs
    while seen < inputs.count, inputs[seen].at <= tick {
      world.advance(to: inputs[seen])
      _ = try? world.applyAtomically(inputs[seen].input)
      seen += 1
    }
    world.advance(to: tick)
    return (world, seen)
  }
}

extension Timeline {
  /// All futures, in the order in which they began.
  public var branches: [Branch] {
    branchLogs.enumerated().map { Branch($1, isCurrent: $0 == current) }
  }

  /// How many futures there are.
  public var branchCount: Int { branchLogs.count }

  /// Which branch is shown; cheap enough to be asked at every delivery.
  public var branchID: BranchID { branchLog.id }

  /// The branch that is shown.
  public var branch: Branch { Branch(branchLogs[current], isCurrent: true) }

  /// The world of a branch as it was at `tick`, or at the branch's end if that comes first; nil
  /// where there is no such branch. Costs a replay from the nearest keyframe.
  public func world(of id: BranchID, at tick: Tick) -> World? {
    guard let branchLog = branchLogs.first(where: { $0.id == id }) else { return nil }
    return branchLog.state(at: min(max(tick, branchLog.keyframes[0].world.now), branchLog.end))
      .world
  }
}

extension Timeline {
  /// Moments of this branch that cost most to go back to: those just before a keyframe, spread
  /// evenly over the branch, at most `limit`.
  public func worstMoments(_ limit: Int) -> [Tick] {
    let keyframes = branchLogs[current].keyframes
    let stride = max(1, keyframes.count / max(1, limit))
    return (0..<keyframes.count).filter { $0 % stride == 0 }.map { place in
      let next = place + 1 < keyframes.count ? keyframes[place + 1].world.now : end
      return max(keyframes[place].world.now, next - .microseconds(1))
    }
  }
}
