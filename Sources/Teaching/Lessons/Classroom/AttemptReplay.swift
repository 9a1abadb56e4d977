import Basics
import Branching
import ContainerModel
import Engine
import Scenarios

/// Plays stored attempts, or parts of one, on a world, and keeps the inputs that it gives.
struct AttemptReplay {
  private(set) var world: World
  private(set) var inputs: [Timeline.Recorded] = []

  /// Far more files than one line asks for, one after another.
  private static let mostDenials: Int = 1000

  init(from start: World) { world = start }

  mutating func play(_ attempt: AnswerSheet.Attempt) {
    guard attempt.engineRevision == Recording.engineRevision else {
      var runner = ScenarioRunner(attempt.recording(from: world), world: world)
      // Recorded steps report what fails, and never throw.
      try? runner.run()
      world = runner.world
      inputs += runner.inputs
      return
    }
    let inputs = attempt.actions.map {
      Timeline.Recorded(
        at: world.now + $0.at, events: world.events + $0.events, input: $0.input, command: nil)
    }
    play(
      inputs, until: world.now + attempt.duration, events: attempt.events.map { world.events + $0 })
  }

  mutating func play(_ inputs: [Timeline.Recorded], until end: Tick, events: UInt64?) {
    for (index, recorded) in inputs.enumerated() {
      world.advance(to: recorded)
      give(recorded.input, like: recorded)
      if case .files? = inputs.dropFirst(index + 1).first?.input { continue }
      denyWithheldFiles()
    }
    world.reach(end, events: events)
  }

  /// An input that this world refuses has had no effect before either.
  private mutating func give(_ input: Input, like original: Timeline.Recorded? = nil) {
    do { _ = try world.applyAtomically(input) } catch { return }
    var given = Timeline.Recorded(
      at: world.now, events: world.events, input: input, command: original?.command)
    given.action = original?.action
    inputs.append(given)
  }

  /// A command would wait for ever for a file that the answers leave out, and hold up the next.
  private mutating func denyWithheldFiles() {
    for _ in 0..<Self.mostDenials {
      let requests = world[filesOf: world.workstation].requests
      guard let denial = FileDelivery(denying: requests) else { return }
      give(.files(denial))
    }
  }

  /// For a learner who goes on from here, and can undo what they had done.
  func timeline(from start: World) -> Timeline {
    var named = inputs
    named.nameActions()
    for (index, given) in named.enumerated() where given.action == nil && given.command == nil {
      guard case .request = given.input, given.input.isChange else { continue }
      named[index].action = given.input.actionName
    }
    return Timeline(from: start, inputs: named, to: world)
  }
}
