import Basics
import Engine

public typealias BranchID = Int

/// One branch of a timeline.
public struct Branch: Sendable, Identifiable {
  public let id: BranchID
  public let name: String
  /// The branch that it forked from; nil for the first branch, or if the parent was deleted.
  public let parent: BranchID?
  /// When it forked from its parent; time zero for the first branch.
  public let forkedAt: Tick
  public let end: Tick
  public let isCurrent: Bool
  /// All inputs since the start, including the parent's. `inputs` filters them on demand, because
  /// many callers need only the branch's name.
  private let allInputs: [Timeline.Recorded]

  /// The inputs applied since the fork.
  public var inputs: [Timeline.Recorded] {
    parent == nil ? allInputs : allInputs.filter { $0.at >= forkedAt }
  }

  /// What the name of a branch begins with, if it holds what the user has undone.
  package static let undonePrefix: String = "undone: "

  package var isUndone: Bool { name.hasPrefix(Self.undonePrefix) }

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

/// An immutable copy of the world to rewind to, shared between branches.
package final class Keyframe: Sendable {
  package let world: World
  /// How many of the branch's inputs have been applied to it.
  package let inputs: Int
  let footprint: HistoryBudget.Footprint

  package init(world: World, inputs: Int) {
    footprint = HistoryBudget.Footprint(world)
    self.world = world
    self.inputs = inputs
  }
}

/// The timeline's internal record of a branch.
package struct BranchLog: Sendable {
  package let id: BranchID
  var name: String
  package let parent: BranchID?
  package let forkedAt: Tick
  package var end: Tick
  package var inputs: [Timeline.Recorded]
  package var keyframes: [Keyframe]

  var isUndone: Bool { name.hasPrefix(Branch.undonePrefix) }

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

  /// The world at `tick`, including that tick's inputs, and the number of inputs applied to it.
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
  /// All branches, in creation order.
  public var branches: [Branch] {
    branchLogs.enumerated().map { Branch($1, isCurrent: $0 == current) }
  }

  public var branchCount: Int { branchLogs.count }

  /// Whether a branch has been started in another way than by undo, or an undone one is shown.
  package var hasNamedBranches: Bool {
    branchLog.isUndone || branchLogs.count { !$0.isUndone } > 1
  }

  /// The ID of the current branch. Cheap enough to read at every delivery.
  public var branchID: BranchID { branchLog.id }

  /// The branch that is shown.
  public var branch: Branch { Branch(branchLogs[current], isCurrent: true) }

  /// A branch's world at `tick`, or at the branch's end if that is earlier; nil if there is no such
  /// branch. Replays from the nearest keyframe.
  public func world(of id: BranchID, at tick: Tick) -> World? {
    guard let branchLog = branchLogs.first(where: { $0.id == id }) else { return nil }
    return branchLog.state(at: min(max(tick, branchLog.keyframes[0].world.now), branchLog.end))
      .world
  }
}

extension Timeline {
  /// Up to `limit` times that are the slowest to rewind to: those just before a keyframe, spread
  /// evenly over the branch.
  public func worstMoments(_ limit: Int) -> [Tick] {
    let keyframes = branchLogs[current].keyframes
    let stride = max(1, keyframes.count / max(1, limit))
    return (0..<keyframes.count).filter { $0 % stride == 0 }.map { place in
      let next = place + 1 < keyframes.count ? keyframes[place + 1].world.now : end
      return max(keyframes[place].world.now, next - .microseconds(1))
    }
  }
}
