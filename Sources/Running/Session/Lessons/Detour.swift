import Basics
import Branching
import Engine
import Lessons

/// Whether the cluster is still the one that a scene's words are about.
enum ScriptCourse: Sendable {
  /// The scene has planned the first inputs of this branch, or they have changed nothing.
  case planned(branch: BranchID, inputs: Int)
  /// The user has made a change of their own, with this input.
  case detour(branch: BranchID, input: Int)
}

// Leaves a scene's script, and returns to it. The player stands still meanwhile, so no mark changes.

extension ClusterSession {
  package var isOnDetour: Bool {
    if case .detour? = lessonPlayback?.course { true } else { false }
  }

  /// The lesson, unless the user has left its script.
  package var shownLesson: LessonPlayer? { isOnDetour ? nil : lesson }

  /// Takes all inputs so far for the scene's own.
  mutating func acceptInputs() {
    let course = ScriptCourse.planned(branch: timeline.branchID, inputs: timeline.inputs.count)
    lessonPlayback?.course = course
  }

  /// Runs a little more of the script. Returns false at the limit, or if the script has been left.
  @discardableResult
  mutating func stepScript(through limit: Tick? = nil) -> Bool {
    noticeDetour()
    guard isPlayingScene else { return false }
    defer { acceptInputs() }
    return lessonPlayback?.player.step(on: &timeline, through: limit) == true
  }

  mutating func noticeDetour() {
    guard case .planned(let branch, let planned)? = lessonPlayback?.course else { return }
    // A new branch ends with the input that has started it.
    let known = branch == timeline.branchID ? planned : max(timeline.inputs.count - 1, 0)
    let new = timeline.inputs.indices.dropFirst(known).filter {
      timeline.inputs[$0].input.completesChange
    }
    guard lesson?.expectsChanges == false else { return acceptInputs() }
    if branch != timeline.branchID { lessonPlayback?.shellLines = ShellLines() }
    for index in new where timeline.inputs[index].input.isShellLine {
      lessonPlayback?.shellLines.add(index)
    }
    let change =
      new.first { !timeline.inputs[$0].input.isShellLine }
      ?? lessonPlayback?.shellLines.firstToChangeCluster(in: timeline)
    guard let change else { return acceptInputs() }
    beginDetour(atInput: change, of: timeline.branchID)
  }

  mutating func beginDetour(atInput input: Int, of branch: BranchID) {
    lessonPlayback?.course = .detour(branch: branch, input: input)
    lessonPlayback?.shellLines = ShellLines()
    guidedPace = GuidedPace(timeline)
    emit(.leftScript)
  }

  /// Opens the scene again, with the same choice.
  mutating func reopenScene() {
    let choice = lesson?.choice
    act(inLesson: .reset)
    if let choice { act(inLesson: .choose(choice)) }
  }

  /// A beat or a result comes back as it was. Any other scene that had not ended opens again.
  mutating func returnToScene() {
    guard case .detour(let branch, let input)? = lessonPlayback?.course, let player = lesson else {
      return
    }
    if let shown = lessonPlayback?.beats.shown { return show(beat: shown) }
    var past = timeline
    guard player.phase == .result, past.switch(to: branch), past.inputs.indices.contains(input)
    else { return reopenScene() }
    past.rewind(toBeforeInput: input)
    let earlier = earlierInputs
    load(
      Timeline(
        from: past.branchLog.keyframes[0].world, inputs: Array(past.inputs[..<input]),
        to: past.world))
    earlierInputs = earlier
    emit(.sceneFinished)
  }
}

extension LessonPlayer {
  /// Whether the user's own changes belong to the lesson, or nothing is said that they could make untrue.
  fileprivate var expectsChanges: Bool {
    isSolving || isChecking || canRetry || hidesCluster || phase == .summary
  }
}
