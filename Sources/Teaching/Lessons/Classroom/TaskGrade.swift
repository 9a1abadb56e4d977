import Basics
import Branching
import Engine
import KubeAPI
import Scenarios

/// What a stored attempt at a task earns.
///
/// Up to 0.8.0, an attempt ended when the learner asked for the check, even in the middle of a
/// command. Requests that were on their way are let arrive. What the command would have sent next is
/// not in the file, so an attempt that still fails then is incomplete, and not wrong.
struct TaskGrade {
  enum Outcome: Equatable {
    case solved, notSolved
    case incomplete(passesIfDrainGoesOn: Bool)
  }

  private(set) var outcome: Outcome
  private(set) var checkpoints: [ScriptRun.Checkpoint]
  /// What the replay says, if a stored verdict overrules it.
  private(set) var difference: String?

  /// How long the commands of a cut attempt may go on.
  private static let longestCommand: Span = .minutes(2)
  /// On another engine revision, the same actions may take effect a moment later.
  private static let tolerance: Span = .seconds(1)
  /// How often `kubectl drain` asks again for an eviction.
  private static let drainInterval: Span = .seconds(5)

  /// - Parameter check: runs the scene's steps on a cluster.
  init(_ attempt: AnswerSheet.Attempt, from start: World, check: (World) -> ScriptRun) {
    var world = attempt.replay(from: start)
    let run = check(world)
    checkpoints = run.checkpoints
    outcome = run.passed ? .solved : .notSolved
    guard !run.passed else { return }

    let mayBeCut = attempt.events == nil
    let evictions = mayBeCut ? attempt.evictionsToRetry(in: world, every: Self.drainInterval) : []
    let isCut = mayBeCut && (attempt.hasCommandRunning(in: world) || !evictions.isEmpty)
    guard isCut || attempt.engineRevision != Recording.engineRevision else { return }

    let limit = world.now + Self.longestCommand
    repeat {
      world.advance(to: world.now + Self.tolerance)
    } while isCut && attempt.isAwaitingAnswer(in: world) && world.now < limit
    let later = check(world)
    if later.passed {
      checkpoints = later.checkpoints
      outcome = .solved
    } else if isCut {
      let passes = !evictions.isEmpty && check(Self.draining(world, with: evictions)).passed
      outcome = .incomplete(passesIfDrainGoesOn: passes)
    }
  }

  init(_ progress: StepProgress) {
    checkpoints = progress.checkpoints
    outcome = progress.isComplete ? .solved : .notSolved
  }

  mutating func keep(isSolved: Bool) {
    guard isSolved != (outcome == .solved) else { return }
    difference = "as when it was answered, although a replay on this version gives " + outcome.text
    outcome = isSolved ? .solved : .notSolved
  }

  private static func draining(_ start: World, with evictions: [APIRequest]) -> World {
    var world = start
    var left = evictions
    while !left.isEmpty, world.now < start.now + longestCommand {
      for eviction in left { _ = try? world.applyAtomically(.request(eviction)) }
      world.advance(to: world.now + drainInterval)
      left.removeAll { world.object(.pod, $0.key) == nil }
    }
    return world
  }
}

extension AnswerSheet.Attempt {
  func replay(from start: World) -> World {
    var replay = AttemptReplay(from: start)
    replay.play(self)
    return replay.world
  }

  fileprivate func hasCommandRunning(in world: World) -> Bool {
    if case .etcdRequest? = actions.last?.input, actions.last?.at == duration { return true }
    return isAwaitingAnswer(in: world)
  }

  fileprivate func isAwaitingAnswer(in world: World) -> Bool {
    actions.contains { action in
      switch action.input {
      case .request(let request):
        request.verb != .watch && world.isWaiting(command: request.options.command)
      case .ssh(let login):
        world.terminalState(login.terminal).end == nil && !world.isAtPrompt(login.terminal)
      default: false
      }
    }
  }

  /// The evictions that a drain was still repeating, or waiting for, at the end.
  fileprivate func evictionsToRetry(in world: World, every interval: Span) -> [APIRequest] {
    let requests = actions.compactMap { action -> (request: APIRequest, at: Span)? in
      if case .request(let request) = action.input { (request, action.at) } else { nil }
    }
    let recent = requests.filter { duration - $0.at <= interval + .seconds(1) }
    let active = Set(recent.map(\.request.options.command))
    var evictions: [APIRequest] = []
    for (request, _) in requests where request.subresource == .eviction {
      let isNew = !evictions.contains { $0.key == request.key }
      let isLeft = world.object(.pod, request.key) != nil
      if isNew, isLeft, active.contains(request.options.command) { evictions.append(request) }
    }
    return evictions
  }
}

extension TaskGrade.Outcome {
  /// For the report.
  var text: String {
    switch self {
    case .solved: "solved"
    case .notSolved: "not solved"
    case .incomplete(passesIfDrainGoesOn: false):
      "incomplete (it was saved in the middle of a command)"
    case .incomplete(passesIfDrainGoesOn: true):
      "incomplete (it was saved in the middle of a drain, and passes if that goes on)"
    }
  }

  /// For the table.
  var cell: String {
    switch self {
    case .solved: "yes"
    case .notSolved: "no"
    case .incomplete: "incomplete"
    }
  }
}
