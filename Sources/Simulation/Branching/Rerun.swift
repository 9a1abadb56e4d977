import Basics
import Engine
import SimulationKernel

/// A part of a timeline, run again on a copy, one delivery at a time. It may go on beyond the present.
///
/// The world is deterministic, so this observes what happened without any tracing in the live run.
package struct Rerun: Sendable {
  package var world: World
  /// The inputs that it has yet to be given.
  private var inputs: ArraySlice<Timeline.Recorded>

  /// Starts at a time, or at the timeline's own start if that is later.
  package init(_ timeline: Timeline, from time: Tick) {
    let state = timeline.branchLog.state(at: max(time, timeline.start))
    world = state.world
    inputs = timeline.inputs[..<max(timeline.seen, state.seen)].dropFirst(state.seen)
  }

  /// Starts by giving one of the timeline's inputs. Returns the number of its request too.
  static func giving(input index: Int, of timeline: Timeline) -> (rerun: Rerun, request: UInt64)? {
    guard let keyframe = timeline.branchLog.keyframes.last(where: { $0.inputs <= index }) else {
      return nil
    }
    var world = keyframe.world
    var request: UInt64?
    for input in timeline.inputs[keyframe.inputs...index] {
      world.advance(to: input)
      request = try? world.apply(input.input)
    }
    let rest = timeline.inputs[..<timeline.seen].dropFirst(index + 1)
    return request.map { (Rerun(world: world, inputs: rest), $0) }
  }

  private init(world: World, inputs: ArraySlice<Timeline.Recorded>) {
    self.world = world
    self.inputs = inputs
  }

  /// Gives the inputs that are due, and takes the next delivery. The caller must deliver it.
  package mutating func next(through deadline: Tick) -> Delivery? {
    while let input = inputs.first, input.events <= world.events, input.at <= deadline {
      world.advance(to: input)
      _ = try? world.apply(input.input)
      inputs.removeFirst()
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
