import Basics
import Branching
import ContainerModel
import Engine
import Etcdctl
import Inspection
import Lessons
import SessionInterface
import StoryPlayback

extension ClusterSession {
  /// - Parameter isPartOfAction: whether the same key or line has sent an input already.
  /// - Returns: whether it has begun an action.
  @discardableResult
  package mutating func perform(_ request: SessionCommand, isPartOfAction: Bool = false) -> Bool {
    if case .runUnlessMisspelt(let line, let names) = request {
      guard let meant = correction(of: line, among: names) else {
        return perform(.run(line), isPartOfAction: isPartOfAction)
      }
      emit(.misspelt(line, meant: meant))
      return false
    }
    guard !request.isOnlyBookkeeping else {
      carryOut(request)
      return false
    }
    // The command may delete a Secret, or go back to before it.
    knownSecrets.sources.add(playhead.timeline.world)
    endOpening(for: request)
    // Before the command, so that its own records become steps, and after it for the caption.
    story.observe(playhead.timeline, after: .untoldMove)
    defer { Playhead.rest(in: &self) }
    extendTrail(for: request)
    guard !isPartOfAction, let name = request.actionName(in: self) else {
      carryOut(request)
      return false
    }
    let started = jobs.count
    playhead.action = name
    carryOut(request)
    let hasBegun = playhead.action.take() == nil
    if hasBegun, jobs.count == started { emit(.acted(name)) }
    return hasBegun
  }

  private mutating func carryOut(_ request: SessionCommand) {
    switch request {
    case .nextWrite where clock.isSearching, .nextReconcile where clock.isSearching,
      .nextStep where clock.isSearching:
      break
    case _ where needsRealCommands && request.isSimulatorsOwn:
      say(RealCommandsRule.explanation, .warn)
    case .toggleRun where hasBeatsAhead: togglePlayingBeats()
    case .toggleRun: toggleRun()
    case .pause: clock.pause()
    case .setSpeed(let speed): setSpeed(speed)
    case .toggleGuidedPace: toggleGuidedPace()
    case .step(let span): stepTime(span)
    case .nextEvent: stepEvent()
    case .nextWrite: startSeek(.write(Search(from: self)))
    case .nextReconcile: startPass()
    case .changePace(let change): changePace(by: change)
    case .finishSetup: finishSetup()
    case .nextStep where isAtBeat: perform(lesson: .forward)
    case .nextStep where isPlayingScene && story.isGuided: seekSceneStep()
    case .nextStep: startStep()
    case .skipToEnding: skipToEnding()
    case .rewind(let span): rewind(span)
    case .forward(let span): startSeek(.time(destination + span))
    case .jump(let tick): jump(to: tick)
    case .previousChange where isAtBeat: perform(lesson: .back)
    case .previousChange(let entersSetup):
      let firstStep = (appliedAt ?? openedAt) ?? .zero
      guard !reach(.lastStop), !reach(.previousStep(notBefore: firstStep)) else { return }
      jumpToChange(isForward: false, entersSetup: entersSetup)
    case .nextChange: jumpToChange(isForward: true)
    case .mark(let name): mark(name)
    case .jumpInBranch(let branch, let tick): jump(to: tick, in: branch)
    case .switchBranch(let branch): switchBranch(branch)
    case .renameBranch(let name): renameBranch(name)
    case .compareBranches(let first, let second): compareBranches(first, second)
    case .lesson(let action): perform(lesson: action)
    case .drill(let action): perform(drill: action)
    case .changeTopology
    where isLessonCluster || savedWork.origin(of: timeline.branchID, in: timeline) != nil:
      say("The topology of a lesson's cluster is fixed", .warn)
    case .changeTopology(let name): changeTopology(name)
    case .apply(let input, let notice): give(input, said: notice)
    case .applyAll(let inputs, let name): for input in inputs { give(input, said: name) }
    case .makeMove(let move, let isMistake): make(move, isMistake: isMistake)
    case .undo: undo()
    case .redo: redo()
    case .startOver: startOver()
    case .doScenarioStep: doStep()
    case .noteMoment(let turningPoints):
      history.add(turningPoints: turningPoints)
      followGuide()
    case .enter(let lines, let mayStart): enter(lines, mayStartAtOnce: mayStart)
    case .runInTerminal(let line, let lastExitCode):
      commands.note(line: line)
      start(inTerminal: line, after: lastExitCode)
    case .listNames(let prefix, let machine, let folder):
      emit(.listedNames(names(beginning: prefix, on: machine, in: folder)))
    case .run(let line), .runUnlessMisspelt(let line, _):
      commands.note(line: line)
      start(line)
    case .restore(let line, let notice):
      start(line, isConfirmed: true)
      say(notice, .changed)
    case .interrupt: interrupt()
    case .cancelScript: commands.cancelScript()
    case .closeCommand: commands.closeForeground(on: &playhead, telling: &frontEnd)
    case .closeStream: commands.dropStream(on: &playhead)
    case .finishEdit(let text, let file): takeEdited(text, in: file)
    case .cancelEdit(let problem): dropDraft(problem)
    case .typeInShell(let bytes): typeInShell(bytes)
    case .closeShell: shells.close(on: &playhead)
    case .finishNodeEdit(let text): finishNodeEdit(text)
    case .listFiles(let prefix):
      let folder = prefix.lastIndex(of: "/").map { String(prefix[...$0]) } ?? ""
      let own = workstationFiles.files(
        in: UserMachine.path(of: folder, in: timeline.loginSettings.directory)
      )
      .map(\.baseName).filter { $0.first != "." }.map { folder + $0 }.filter {
        $0.hasPrefix(prefix)
      }
      let others = user?.manifests(beginning: prefix, in: timeline.loginSettings.directory) ?? []
      emit(.listedFiles(Set(own + others).sorted()))
    }
  }
}

extension SessionCommand {
  /// Whether it touches neither the cluster nor the story.
  fileprivate var isOnlyBookkeeping: Bool {
    switch self {
    case .noteMoment, .enter, .listNames: true
    default: false
    }
  }

  fileprivate var isSimulatorsOwn: Bool {
    switch self {
    case .apply(let input, _): RealCommandsRule.refuses(input)
    case .applyAll(let inputs, _): inputs.contains(where: RealCommandsRule.refuses)
    default: false
    }
  }

  /// Nil unless it is an action of the user's, or the start of one.
  fileprivate func actionName(in session: ClusterSession) -> String? {
    let text: String? =
      switch self {
      case .apply(let input, _): input.actionName
      case .applyAll(_, let name): name
      case .makeMove(let move, _): "your move, " + (move.requestLine ?? move.label)
      case .run(let line), .runInTerminal(let line, _), .restore(let line, _): line
      case .doScenarioStep: session.guide.map { "step \($0.next + 1) of the scenario" }
      default: nil
      }
    return text.map(UserAction.name)
  }
}
