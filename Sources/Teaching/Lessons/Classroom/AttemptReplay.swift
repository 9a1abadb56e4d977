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
    let (start, events) = (world.now, world.events)
    for (index, action) in attempt.actions.enumerated() {
      world.reach(start + action.at, events: events + action.events)
      give(action.input)
      if case .files? = attempt.actions.dropFirst(index + 1).first?.input { continue }
      denyWithheldFiles()
    }
    world.reach(start + attempt.duration, events: attempt.events.map { events + $0 })
  }

  /// An input that this world refuses has had no effect before either.
  private mutating func give(_ input: Input) {
    do { _ = try world.applyAtomically(input) } catch { return }
    inputs.append(Timeline.Recorded(at: world.now, events: world.events, input: input, command: nil))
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
