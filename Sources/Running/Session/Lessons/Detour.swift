import Basics
import Branching
import Engine
import Lessons
import SessionInterface
import StoryPlayback

/// Whether the cluster is still the one that a scene's words are about.
enum ScriptCourse: Sendable {
  /// The scene has planned the first inputs of this branch, or they have changed nothing.
  case planned(branch: BranchID, inputs: Int)
  /// The user has made a change of their own, with this input.
  case detour(branch: BranchID, input: Int)
}

// Leaves a scene's script, and returns to it. The player stands still meanwhile, so no mark changes.

extension ClusterSession {
  package var isOnDetour: Bool { activity.lesson?.isOnDetour == true }

  /// The lesson, unless the user has left its script.
  package var shownLesson: LessonPlayer? { isOnDetour ? nil : lesson }

  /// The scene's stage while the user is off its script, if that can show what they have changed.
  package var stageOfDetour: Scene.Stage? {
    guard case .detour(_, let first)? = activity.lesson?.course, let player = lesson,
      player.lesson.isStepped
    else { return nil }
    let changes = timeline.inputs[..<timeline.seen].dropFirst(first).map(\.input)
    return player.scene.stage(showing: changes, in: timeline.world)
  }

  /// Runs a little more of the script. Returns false at the limit, or if the script has been left.
  @discardableResult
  mutating func stepScript(through limit: Tick? = nil, isTold: Bool = false) -> Bool {
    noticeDetour()
    guard isPlayingScene else { return false }
    return Playhead.move(.script(through: limit), isTold: isTold, in: &self)
  }

  mutating func noticeDetour() {
    guard let change = activity.lesson?.findUnplannedChange(on: playhead.timeline) else { return }
    beginDetour(atInput: change, of: timeline.branchID)
  }

  mutating func beginDetour(atInput input: Int, of branch: BranchID) {
    activity.lesson?.beginDetour(atInput: input, of: branch)
    story.startGuidedPace(at: playhead.timeline)
    emit(.leftScript)
  }

  /// Opens the scene again, with the same choice.
  mutating func reopenScene() {
    let choice = lesson?.choice
    act(inLesson: .openScene(lesson?.index ?? 0))
    if let choice { act(inLesson: .choose(choice)) }
  }

  /// A beat or a result comes back as it was. Any other scene that had not ended opens again.
  mutating func returnToScene() {
    guard case .detour(let branch, let input)? = activity.lesson?.course, let player = lesson else {
      return
    }
    if let shown = activity.lesson?.beats.shown { return show(beat: shown) }
    var past = timeline
    guard player.phase == .result, past.switch(to: branch), past.inputs.indices.contains(input)
    else { return reopenScene() }
    past.rewind(toBeforeInput: input)
    let earlier = savedWork.earlierInputs
    load(
      Timeline(
        from: past.branchLog.keyframes[0].world, inputs: Array(past.inputs[..<input]),
        to: past.world))
    savedWork.setEarlierInputs(earlier)
    emit(.sceneFinished)
  }
}
