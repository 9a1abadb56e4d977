import Basics
import Engine
import SimulationKernel

/// A part of a timeline, run again on a copy, one delivery at a time. It may go on beyond the present.
///
/// The world is deterministic, so this observes what happened without any tracing in the live run.
package struct Rerun: Sendable {
  package var world: World {
    unsafeAddress { boxedWorld.address }
    unsafeMutableAddress { boxedWorld.mutableAddress() }
  }
  private var boxedWorld: Shared<World>
  /// The inputs that it has yet to be given, at their places in the branch.
  private var inputs: ArraySlice<Timeline.Recorded>

  /// How many of the branch's inputs the world has had.
  package var given: Int { inputs.startIndex }

  /// Nil once it has had them all.
  package var nextInput: Timeline.Recorded? { inputs.first }

  package init(_ world: World, inputs: ArraySlice<Timeline.Recorded>) {
    boxedWorld = Shared(wrappedValue: world)
    self.inputs = inputs
  }

  /// Starts at a time, or at the timeline's own start if that is later.
  package init(_ timeline: Timeline, from time: Tick) {
    let state = timeline.branchLog.state(at: max(time, timeline.start))
    self.init(state.world, inputs: timeline.inputs[state.seen..<max(timeline.seen, state.seen)])
  }

  /// Starts just before one of the timeline's inputs.
  package init(_ timeline: Timeline, beforeInput index: Int) {
    let keyframes = timeline.branchLog.keyframes
    let keyframe = keyframes.last { $0.inputs <= index } ?? keyframes[0]
    self.init(
      keyframe.world, inputs: timeline.inputs[keyframe.inputs..<max(timeline.seen, index + 1)])
    while given < index { giveInput() }
    world.advance(to: inputs[index])
  }

  /// Starts by giving one of the timeline's inputs. Returns the number of its request too.
  static func giving(input index: Int, of timeline: Timeline) -> (rerun: Rerun, request: UInt64)? {
    var rerun = Rerun(timeline, beforeInput: index)
    return rerun.giveInput().map { (rerun, $0) }
  }

  /// Takes the inputs that the same branch has had since.
  package mutating func follow(_ timeline: Timeline) {
    inputs = timeline.inputs[given..<max(timeline.seen, given)]
  }

  /// Goes on to the next input, and gives it. Returns the number of its request, if it is one.
  @discardableResult
  private mutating func giveInput() -> UInt64? {
    world.advance(to: inputs[given])
    return giveInputNow()
  }

  /// Gives the next input where the world stands, for a caller that moves the clock itself.
  ///
  /// - Parameter change: returns what is given in its place, if anything is.
  @discardableResult
  package mutating func giveInputNow(as change: (Input) -> Input? = { $0 }) -> UInt64? {
    guard let input = change(inputs.removeFirst().input) else { return nil }
    // An input that this world refuses has had no effect before either.
    return try? world.applyAtomically(input)
  }

  /// Gives the inputs up to a time, and stays at the last. Returns whether `stops` has ended it.
  @discardableResult
  package mutating func giveInputs(
    through time: Tick, until stops: (Input) -> Bool = { _ in false }
  ) -> Bool {
    while let next = inputs.first, next.at <= time {
      giveInput()
      if stops(next.input) { return true }
    }
    return false
  }

  /// Gives the inputs that are due, and takes the next delivery. The caller must deliver it.
  package mutating func next(through deadline: Tick) -> Delivery? {
    while let input = inputs.first, input.events <= world.events, input.at <= deadline {
      giveInput()
    }
    return world.takeDelivery(through: deadline)
  }

  /// The message of a delivery, if its process is there to receive it.
  package func message(in delivery: Delivery) -> (content: World.Message.Content, to: Process)? {
    let target = world.processes[ProcessID(delivery.target)]
    guard target.isRunning, delivery.isFor(target.incarnation),
      case .message(let message) = delivery.payload
    else { return nil }
    return (message.content, target)
  }
}

extension Timeline {
  /// The world of this branch after so many inputs, at a time, and after so many deliveries.
  package func world(afterInputs count: Int, at time: Tick, events: UInt64) -> World {
    let keyframes = branchLog.keyframes
    let nearest = keyframes.last {
      $0.inputs <= count && $0.usableFrom <= time && $0.world.events <= events
    }
    let keyframe = nearest ?? keyframes[0]
    var rerun = Rerun(keyframe.world, inputs: inputs[keyframe.inputs..<count])
    rerun.giveInputs(through: .distantFuture)
    rerun.world.reach(time, events: events)
    return rerun.world
  }
}
