import Basics
import Branching
import Engine
import Lessons
import SessionInterface
import StoryPlayback

/// Makes the values that a front end draws from.
extension ClusterSession {
  package var status: SessionStatus {
    SessionStatus(
      clock: clockStatus, opening: openingStatus, story: storyStatus, history: historyStatus,
      commands: commandsStatus, shell: podShell.map(status(of:)),
      activity: activityStatus, progress: lessonProgress, clients: gateway == nil ? nil : clients)
  }

  package var view: SessionView {
    var scene: SessionView.ShownScene?
    if activity.lesson?.isOnDetour == false {
      scene = .init(beat: beat?.panel, beatsSoFar: panelsSoFar, counterpart: counterpart)
    }
    var view = SessionView(
      timeline: timeline, track: history.track, lesson: lesson, scene: scene, drill: drill)
    view.speakersCall = activity.lesson?.beats.speakersCall?.call
    return view
  }

  private var clockStatus: ClockStatus {
    ClockStatus(
      isRunning: isRunning, isSeeking: seek != nil, isBusy: isBusy, speed: speed,
      reachedSpeed: story.isGuided ? nil : clock.meter.shortfall(of: speed))
  }

  private var openingStatus: OpeningStatus {
    OpeningStatus(
      stage: opening.setup?.stage ?? .done, isBooting: isBooting, setupEnd: opening.setupEnd,
      openedAt: openedAt, scenarioStep: guide?.text,
      unsent: timeline.now >= opening.setupEnd ?? .zero ? opening.unsent : [])
  }

  private var historyStatus: HistoryStatus {
    HistoryStatus(
      bookmarks: bookmarks, bookmarksHere: bookmarksHere, canUndo: canUndo,
      startsAtPowerOn: !isLessonCluster)
  }

  private var commandsStatus: CommandsStatus {
    let jobs = jobs
    let waiting = jobs.waiting.map(\.number)
    var status = CommandsStatus()
    status.all = jobs.all.map { run in
      var state = CommandState(run, at: timeline.now)
      if run.number != jobs.foreground?.number {
        state.place = run.number == jobs.stream?.number ? .stream : .background
      }
      state.hasStatusRow = waiting.contains(run.number)
      return state
    }
    status.queue.lines = jobs.queuedLines
    status.queue.hasOpenDocument = jobs.hasOpenDocument
    status.queue.hasLineReady = jobs.hasLineReady
    status.namespace = defaultNamespace
    let login = timeline.loginSettings
    status.folder = login.directory
    status.ownCommands = login.names
    status.download = download
    status.hasUnfinishedWork = hasUnfinishedWork
    return status
  }

  private func status(of shell: PodShell) -> ShellStatus {
    let machine: ShellStatus.Place = shell.isOnWorkstation ? .workstation : .node(shell.pod)
    return ShellStatus(
      shell.isOnNode ? machine : .pod(shell.pod),
      isDownloading && shell.ending == nil ? .busy : shell.phase(in: timeline),
      scrollback: shell.scrollback)
  }

  private var activityStatus: ActivityStatus {
    switch activity {
    case .free: .free
    case .inDrill(let drill) where drill.isOnCall: .drill(.onCall)
    case .inDrill(let drill): .drill(drill.isReplaying ? .replay : .debrief)
    case .inLesson(let lesson):
      .lesson(
        LessonStatus(
          play: play(of: lesson), hasBeatsAhead: lesson.hasBeatsAhead,
          isShowingEffects: lesson.isShowingEffects, endings: sceneEndings,
          hasOwnClusterWaiting: lesson.suspended != nil,
          hasTerminal: !lesson.isOnDetour && lesson.player.hasTerminal,
          handInAdvice: lesson.player.phase == .summary
            ? savedWork.lessons?.handInAdvice(for: lesson.player.lesson) : nil))
    }
  }

  private func play(of lesson: LessonPlayback) -> LessonStatus.Play {
    if lesson.isOnDetour { return .detour(stageOfDetour) }
    if let beat { return .beat(number: beat.number, count: beat.count) }
    if lesson.isPlayingScene { return .scene }
    return isPlayingTask ? .task : .standing
  }
}

extension CommandState {
  fileprivate init(_ run: CommandRun, at now: Tick) {
    self.init(number: run.number, title: run.title, startedAt: run.startedAt)
    progress = Progress(of: run)
    let candidates: [(Traits, Bool)] = [
      (.reads, run.isReading), (.goesOnChanging, run.isForeseeable && !run.isRewound),
      (.redirected, run.isRedirected), (.etcdStream, run.isEtcdStream), (.onNode, run.isOnNode),
      (.opensTerminal, run.opensTerminal), (.printsProgress, run.printsProgress),
      (.waitsForCluster, run.waitsForCluster),
    ]
    for (trait, applies) in candidates where applies { traits.insert(trait) }
    if !isFinished { wait = run.awaited(at: now).map(Wait.cluster) ?? run.server.map(Wait.answer) }
    output = run.pieces.map { Output(text: $0.text, isError: $0.isError) }
    ending = run.ending
  }
}

extension CommandState.Progress {
  fileprivate init(of run: CommandRun) {
    if let code = run.exitCode {
      self = run.isInterrupted ? .interrupted : .exited(code: code)
    } else if run.isEndless {
      self = .watching
    } else if run.isEditing {
      self = .editing
    } else {
      self = run.isRewound ? .rewound : .running
    }
  }
}
