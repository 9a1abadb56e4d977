import Branching
import Lessons
import Manifests
import SessionInterface

// Keeps what a learner did in a scene when they leave it or start it again, and brings it back.
extension ClusterSession {
  /// Why a visit ends.
  enum Departure {
    case toAnotherScene, outOfLesson, restart, solution
  }

  /// The visit that is on the screen, without its journal.
  var outlineOfVisit: SceneVisit? {
    guard let player = lesson, var outline = outlineOfScene else { return nil }
    // A beat is found again by playing the scene.
    if player.scene.hasBeats, player.phase != .intro, !isOnDetour {
      outline.cluster = SavedCluster()
    }
    let isOpen = player.scene.hasSteps ? player.phase == .intro : !player.isGraded
    let isOwnTask = player.scene.task != nil && !player.showsSolution && player.phase != .summary
    return SceneVisit(
      lesson: player.lesson.keyOfWork, number: savedWork.visits.current, state: .last,
      hasOpenTask: isOwnTask && isOpen && hasWorkInScene, isOver: player.isOver, outline: outline)
  }

  private var hasWorkInScene: Bool {
    guard let player = lesson else { return false }
    return player.phase != .intro || player.hasActed(on: timeline) || hasBranches
      || timeline.inputs.contains(where: \.input.isChange)
  }

  /// What is worth keeping of the visit that is on the screen. Nil if nothing is.
  func visit(endedBy departure: Departure) -> SceneVisit? {
    guard var visit = outlineOfVisit else { return nil }
    switch departure {
    case .outOfLesson: visit.state = .last
    case .toAnotherScene where visit.hasOpenTask: visit.state = .unfinished
    case .restart where hasWorkInScene, .solution: visit.state = .setAside
    case .toAnotherScene, .restart: return nil
    }
    guard !visit.outline.cluster.branches.isEmpty else { return visit }
    var journal = Journal()
    journal.catchUp(with: timeline, after: savedWork.earlierInputs)
    visit.journal = String(decoding: journal.bytes, as: UTF8.self)
    return visit
  }

  mutating func keepVisit(endedBy departure: Departure) {
    if let visit = visit(endedBy: departure) { savedWork.visits.keep(visit) }
  }

  /// Call it once a scene has been opened in place of the one that `earlier` shows.
  mutating func beginVisit(after earlier: ClusterSession, endedBy departure: Departure) {
    let ended = earlier.visit(endedBy: departure)
    if let left = earlier.lesson, left.isGraded, left.index != lesson?.index {
      savedWork.visits.forget(allOf: left)
    }
    if let ended { savedWork.visits.keep(ended) }
    guard departure != .toAnotherScene else { return continueOpenTask() }
    savedWork.visits.begin()
    guard departure == .restart, ended != nil, lesson?.isSolving == true else { return }
    say("The scene starts again. :undo brings your work back")
  }

  /// Call it in a scene that has just been opened. It goes on with what the learner has left half done.
  mutating func continueOpenTask() {
    guard let player = lesson else { return }
    savedWork.visits.forgetPlace(in: player.lesson.keyOfWork)
    continueScene(from: savedWork.visits.all(of: player).last { $0.state == .unfinished })
  }

  /// Answers that were continued on another machine are ahead of any visit here, so they come first.
  mutating func continueScene(from visit: SceneVisit?) {
    guard let player = lesson else { return }
    savedWork.visits.setAside(allOf: player)
    savedWork.visits.begin()
    func hasUnknownSteps() -> Bool {
      guard let marks = player.openStepsInAnswers else { return false }
      return !savedWork.visits.all(of: player).contains { $0.has(marks) }
    }
    if let visit, !hasUnknownSteps(), reopen(visit) { return }
    guard hasUnknownSteps(), let timeline = activity.lesson?.continueAnswers() else { return }
    load(timeline)
    activity.lesson?.followUp(playhead.timeline)
    guideScene()
  }

  /// Returns false if it cannot be read. The scene must just have been opened.
  private mutating func reopen(_ visit: SceneVisit) -> Bool {
    if let player = lesson, visit.outline.identity?.fits(player) != false {
      savedWork.visits.take(visit)
    }
    do { try repeatWork(of: visit.scene) } catch {
      say("Your work in this scene could not be opened: \(error)", .error)
      return false
    }
    for loss in savedWork.takeLosses() { say(loss.text, .error) }
    emit(.worldChanged)
    return true
  }

  // MARK: Undo and redo

  /// Those that undo and redo can reach, oldest first.
  private var visitsSetAside: [SceneVisit] {
    guard let player = shownLesson else { return [] }
    return savedWork.visits.all(of: player).filter { $0.outline.identity?.fits(player) != false }
  }

  private var visitBefore: SceneVisit? {
    visitsSetAside.last { $0.number < savedWork.visits.current }
  }

  /// Returns false unless the last thing done was to start the scene again, or to play its solution.
  mutating func undoRestart() -> Bool {
    guard let player = shownLesson, let visit = visitBefore else { return false }
    guard player.showsSolution || player.phase == .intro && timeline.ownActions.isEmpty else {
      return false
    }
    let undone = player.showsSolution ? "playing the solution" : "starting the scene again"
    return turn(to: visit, saying: "Undone: " + undone)
  }

  /// Returns false if no work has been set aside that could come back.
  mutating func redoVisit() -> Bool {
    let later = visitsSetAside.first { $0.number > savedWork.visits.current }
    guard let visit = later ?? (hasWorkInScene ? nil : visitBefore) else { return false }
    return turn(to: visit, saying: "Your work is back")
  }

  private mutating func turn(to visit: SceneVisit, saying notice: String) -> Bool {
    concludeTask()
    let ended = self.visit(endedBy: .restart)
    do throws(ManifestProblem) { try turnScene(.openScene(visit.outline.index)) } catch {
      emit(.refused(error.description))
      return true
    }
    // Keeping one more may drop the oldest, which is therefore taken first.
    let isOpen = reopen(visit)
    if let ended { savedWork.visits.keep(ended) }
    if isOpen { say(notice, .changed) } else { savedWork.visits.begin() }
    return true
  }
}
