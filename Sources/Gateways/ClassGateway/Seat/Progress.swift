import Dashboard
import Lessons
import Session

extension ClusterSession {
  var scene: QuestionID? {
    lesson.map { QuestionID(lesson: $0.lesson.nameInClass, scene: $0.index) }
  }

  /// The scene's question, if it has one.
  var question: QuestionID? {
    lesson?.scene.prediction == nil || lesson?.phase == .summary ? nil : scene
  }

  /// Where a lesson for a clicker stands in a scene that has left its opening.
  var beatIndex: Int? {
    guard let lesson, lesson.lesson.isStepped, lesson.scene.hasBeats, lesson.phase != .intro,
      !isOnDetour
    else { return nil }
    return beat.map { $0.number - 1 } ?? .max
  }

  /// Changes with everything that must be saved at once: a scene, a vote or a result.
  var shape: [Int] {
    let scene = lesson.map {
      [
        $0.index, $0.phase.hashValue, $0.choice ?? -1, $0.hintsShown, $0.solved.count,
        $0.progress?.marks.count ?? 0,
      ]
    }
    let drill = drill.map { [$0.index, $0.results.count, $0.hintsShown] }
    return (scene ?? drill ?? []) + [beat?.number ?? 0, timeline.branchCount, setup == nil ? 0 : 1]
  }
}

extension SeatStatus {
  init(_ session: ClusterSession) {
    self.init(place: "own cluster")
    (scene, choice, isInExam) = (session.scene, session.lesson?.choice, session.isInExam)
    if let player = session.lesson {
      describe(player, in: session)
    } else if let player = session.drill {
      let id = player.drills[player.index].id
      place = player.isExam ? "exam \(player.index + 1)/\(player.drills.count)" : "drill \(id)"
      (isWorking, hints) = (session.isOnCall, player.hintsShown)
      checkpoints = player.judge.verdicts.filter { !$0.isGuard || !$0.holds }.map(\.holds)
      let solved = player.results.count { $0.outcome == .solved }
      if player.isExam, let left = player.secondsLeft {
        let isOver = !session.isOnCall && !player.hasNext
        activity = "\(solved) solved, " + (isOver ? "finished" : "\((left + 59) / 60)m left")
      } else if let result = player.debrief?.result {
        activity = result.outcome.rawValue + ", " + DrillResult.clock(result.seconds)
      }
    }
  }

  private mutating func describe(_ player: LessonPlayer, in session: ClusterSession) {
    place = "\(player.lesson.name) \(player.index + 1)/\(player.lesson.scenes.count)"
    (isWorking, hints) = (
      player.isSolving && !player.solved.contains(player.index), player.hintsShown
    )
    if player.isSolving || player.scene.hasSteps {
      checkpoints = player.checkpoints(on: session.timeline).map { $0?.holds }
    } else if player.scene.task != nil, player.phase == .result {
      checkpoints = player.run?.checkpoints.map(\.holds) ?? []
    }
    // A task stays solved in the marks, whatever becomes of the cluster.
    if player.solved.contains(player.index) { checkpoints = checkpoints.map { _ in true } }
    activity =
      switch player.phase {
      case .summary: "finished"
      case .running: "playing"
      case _ where player.solved.contains(player.index): "solved"
      case .result: player.showsSolution ? "saw the solution" : "played"
      case .intro: isWorking ? "" : "reading"
      }
    if let question = session.question { votes[question] = player.choice }
    for (scene, option) in player.answers.predictions {
      let question = QuestionID(lesson: player.lesson.nameInClass, scene: scene)
      votes[question] = option
      played.insert(question)
    }
  }
}
