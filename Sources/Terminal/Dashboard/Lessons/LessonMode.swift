import Engine
import Lessons
import Screens
import SessionInterface
import TerminalCore

/// A lesson's keys, and how its text and its scene are shown.
struct LessonMode: Mode {
  static let name: String = "lesson"

  var isHidden: Bool = false
  /// The current page, if the text is longer than the banner.
  var page: Int = 0
  /// How many pages there are, if the banner that is being drawn knows that already.
  var knownPages: Int?
  /// The view in which the scene's focus is lit.
  var view: ScreenID?
  /// The user's layout of the overview, while a scene has its own.
  var ownLayout: OverviewLayout?
  /// Nil once the scene's focus is in sight, or cannot be.
  var focusSearch: FocusSearch?
  /// The user has moved the selection, so even a stage shows it.
  var showsSelection: Bool = false

  /// When the answer to the scene's question appeared, in real microseconds, and whether that was only just now.
  private var answer: (since: UInt64, isFresh: Bool)?

  private var strayTyping: StrayTyping = StrayTyping()

  /// A PgDn within this time was meant to skip the run, which has ended meanwhile.
  private static let reactionTime: UInt64 = 700_000

  /// The loop must keep turning meanwhile, or the answer would still be fresh at the next key.
  var hasFreshAnswer: Bool { answer?.isFresh == true }

  mutating func follow(_ lesson: LessonPlayer?, at now: UInt64) {
    strayTyping.follow(at: now)
    // A scene with beats never ends by itself under a clicker.
    guard let lesson, lesson.phase == .result, lesson.scene.prediction?.answer != nil,
      !lesson.scene.hasBeats, !lesson.lesson.isPresented
    else { return answer = nil }
    let known = answer ?? (now, true)
    answer = (known.since, known.isFresh && now < known.since + Self.reactionTime)
  }

  /// The scene's stage, unless the user has asked for the whole dashboard or for another view.
  func stage(of lesson: LessonPlayer, on screen: ScreenID, isUnderBanner: Bool) -> Scene.Stage? {
    let endsOnStage = !lesson.scene.summary.isEmpty || lesson.lesson.isStepped
    let isOver = lesson.phase == .summary && !endsOnStage
    guard !isOver, screen == view, !isHidden || isUnderBanner else { return nil }
    return lesson.scene.stage
  }

  func isActive(in context: LayerContext) -> Bool { context.status.activity.lesson != nil }

  mutating func handle(_ key: Key, in context: LayerContext) -> [LayerAction]? {
    if strayTyping.drops(key) { return [Self.ignoring(in: context)] }
    // Turning the page puts the notes away.
    let turnsPage = key == .pageDown || key == .pageUp
    guard turnsPage, context.overlays.last is NotesSheet else { return lookUp(key, in: context) }
    return [.closeTopOverlay, .press(key)]
  }

  func keys(in context: LayerContext) -> [LayerKey<Self>] {
    guard let lesson = context.lesson else { return detourKeys(in: context) }
    let pages = knownPages ?? LessonBanner(context)?.pages.count
    let hasMore = page + 1 < pages ?? 0
    return [
      answers(lesson, context, hasHint: !hasMore), forward(lesson, context, hasMore: hasMore),
    ]
      + help(lesson, hasHint: !hasMore) + backward(lesson, context) + extras(lesson, context)
      + arrows(lesson, context) + [blankButton(context), strayLetters(lesson, context)]
  }

  /// Some clickers send these in place of PgDn and PgUp.
  private func arrows(_ lesson: LessonPlayer, _ context: LayerContext) -> [LayerKey<Self>] {
    let isOnScene = !isHidden && context.homeScreen == view
    let isOn =
      isOnScene && lesson.lesson.isStepped && context.overlays.isEmpty
      && (context.screen != .slowMotion || context.sessionView.scene?.beat?.motion != nil)
    return [
      LayerKey(.spare([.right]), "Go on", if: isOn, .press(.pageDown)),
      LayerKey(.spare([.left]), "Go back", if: isOn, .press(.pageUp)),
    ].filter(\.isOn)
  }

  /// A clicker's other buttons send these, to blank the screen or to start a slide show.
  private func blankButton(_ context: LayerContext) -> LayerKey<Self> {
    let isOn = context.sessionView.lesson?.lesson.isStepped == true && context.overlays.isEmpty
    return LayerKey(.reserved([.char("."), .char("b"), .function(5)]), "", if: isOn) { _, _ in [] }
  }

  // MARK: Moving on and back

  private func forward(_ lesson: LessonPlayer, _ context: LayerContext, hasMore: Bool) -> LayerKey<
    Self
  > {
    let isUntouched = lesson.isSolving && !lesson.hasActed(on: context.timeline)
    let isStuck = isUntouched && !lesson.solved.contains(lesson.index) && !lesson.scene.hasSteps
    let isPresented = lesson.lesson.isPresented
    let title: String? =
      switch lesson.phase {
      case _ where hasMore: "More"
      case .summary: isPresented ? nil : lesson.lesson.next.map { _ in "Next lesson" }
      case .intro where isPresented && lesson.isSolving: lesson.hasHintsLeft ? "Hint" : "Solution"
      case .running: lesson.scene.hasBeats ? "Next" : "Skip ahead"
      case .intro where lesson.scene.hasSteps:
        isUntouched && lesson.solved.contains(lesson.index) ? "Next" : "Skip a wait"
      case .intro where isStuck: nil
      case .intro where lesson.isSolving && !isUntouched:
        lesson.solved.contains(lesson.index) ? "Go on" : "Check my work"
      case .intro where !lesson.isSolving && !lesson.scene.steps.isEmpty: "Play"
      case .intro, .result: "Next"
      }
    return LayerKey(
      .reserved([.pageDown]), "Go on", if: context.overlays.isEmpty,
      hint: isHidden || context.modes.terminal.scroll > 0 ? nil : title.map { ModeHint($0) }
    ) { mode, _ in
      if mode.isHidden { return mode.toggleText() }
      if hasMore {
        mode.page += 1
        return []
      }
      if mode.answer?.isFresh == true {
        mode.answer?.isFresh = false
        return [.say("Here is the answer. Press PgDn again to go on.")]
      }
      if isPresented, lesson.isSolving {
        mode.page = 0
        return lesson.hasHintsLeft ? [.send(.lesson(.showHint))] : mode.proceed(.showSolution)
      }
      if lesson.phase == .summary, !isPresented, let next = lesson.lesson.next {
        return mode.proceed(.start(next.name))
      }
      // A command that is still under way is what the learner waits for.
      if lesson.isSolving, lesson.scene.hasSteps { return [.send(.lesson(.forward))] }
      guard isStuck, !context.status.commands.hasUnfinishedWork else {
        return mode.proceed(.forward)
      }
      let advice = context.playedRole == nil ? "Type a command" : "Choose a move, and press Enter"
      let help = lesson.hasHintsLeft ? "Ctrl-G gives a hint" : "Ctrl-X plays the solution"
      return [.say("You have changed nothing yet. \(advice). \(help).")]
    }
  }

  private func backward(_ lesson: LessonPlayer, _ context: LayerContext) -> [LayerKey<Self>] {
    let hasBack = !isHidden && (lesson.phase != .running || lesson.scene.hasBeats)
    let scrollsTerminal =
      context.isInTerminal && !context.modes.terminal.session.transcript.lines.isEmpty
    let back = ModeHint("Back", priority: lesson.isSolving ? 7 : 11)
    let reset = ModeHint(
      "Reset", priority: lesson.isSolving ? 11 : 7, label: context.label(ofReserved: "R"))
    return [
      LayerKey(
        .reserved([.pageUp]), "Go back", if: context.overlays.isEmpty,
        hint: hasBack && !scrollsTerminal ? back : nil
      ) {
        mode, _ in
        guard mode.page > 0 else { return [.send(.lesson(.back))] }
        mode.page -= 1
        return []
      },
      LayerKey(
        .reserved([.ctrl("r")]), "Start the scene again", if: !context.isInTerminal,
        hint: hasBack && lesson.phase != .summary ? reset : nil, .send(.lesson(.reset))),
    ]
  }

  private func detourKeys(in context: LayerContext) -> [LayerKey<Self>] {
    guard context.status.activity.lesson?.isOnDetour == true else { return [] }
    let hint = ModeHint("Return to the scene", priority: 20)
    return [
      LayerKey(
        .reserved([.pageDown, .pageUp]), "Return to the scene", if: context.overlays.isEmpty,
        hint: hint
      ) {
        mode, _ in
        mode.isHidden = false
        return mode.proceed(.back)
      },
      LayerKey(.reserved([.ctrl("r")]), "Start the scene again", .send(.lesson(.reset))),
      LayerKey(
        .reserved([.ctrl("t")]), "Show the whole dashboard, or the scene's picture",
        if: context.status.activity.lesson?.stageOfDetour != nil
      ) { mode, _ in mode.toggleText() },
      blankButton(context),
    ]
  }

  private mutating func proceed(_ action: LessonAction) -> [LayerAction] {
    page = 0
    return [
      .closeOverlays, .hideCommandLog, .send(.closeCommand), .send(.closeStream),
      .send(.lesson(action)),
    ]
  }

  private mutating func toggleText() -> [LayerAction] {
    isHidden.toggle()
    return [.readRows]
  }

  // MARK: Questions and tasks

  private func answers(_ lesson: LessonPlayer, _ context: LayerContext, hasHint: Bool) -> LayerKey<
    Self
  > {
    let isOpen =
      lesson.phase == .intro && !isHidden && (lesson.choice == nil || !context.isInTerminal)
    let prediction = isOpen ? lesson.scene.prediction : nil
    let hint = prediction.map { prediction in
      let (verb, done) = prediction.answer == nil ? ("Vote", "Voted") : ("Predict", "Predicted")
      let title = lesson.choice.map { "\(done): \(prediction.letter(of: $0))" } ?? verb
      return ModeHint(title, label: "a-\(Prediction.letters[prediction.options.count - 1])")
    }
    return LayerKey(
      .reserved(Prediction.letters.compactMap { Key(name: $0) }), "Answer the question",
      if: prediction != nil, hint: hasHint ? hint : nil
    ) { _, key in prediction?.option(lettered: key.text).map { [.send(.lesson(.choose($0)))] } ?? []
    }
  }

  private func help(_ lesson: LessonPlayer, hasHint: Bool) -> [LayerKey<Self>] {
    let isShown = hasHint && !isHidden
    let hasNoMore = lesson.isSolving && !lesson.hasHintsLeft
    return [
      LayerKey(
        .reserved([.ctrl("g"), .ctrl("x")]), "Show a hint", if: lesson.hasHintsLeft,
        hint: isShown ? ModeHint("Hint") : nil
      ) { mode, _ in
        mode.isHidden = false
        mode.page = 0
        return [.send(.lesson(.showHint))]
      },
      LayerKey(
        .reserved([.ctrl("g")]), "", if: hasNoMore,
        .say("No more hints. Ctrl-X plays the solution.")),
      LayerKey(
        .reserved([.ctrl("x")]), "Play the solution", if: hasNoMore,
        hint: isShown ? ModeHint("Solution") : nil
      ) { mode, _ in
        guard lesson.lesson.isPresented else { return [.confirm(Self.solutionQuestion(lesson))] }
        return mode.proceed(.showSolution)
      },
    ]
  }

  private static func solutionQuestion(_ lesson: LessonPlayer) -> Question {
    let mark = lesson.isGraded ? "" : " Your answers will say that you saw it."
    return Question(
      title: "Play the solution?", text: "Undo brings your own work back." + mark,
      refusal: "the solution was not played", command: .lesson(.showSolution))
  }

  private func strayLetters(_ lesson: LessonPlayer, _ context: LayerContext) -> LayerKey<Self> {
    let isPlaying = lesson.isChecking || lesson.phase == .running && context.status.clock.isRunning
    let isOn = isPlaying && !isHidden && context.overlays.isEmpty && context.screen != .slowMotion
    let letters = isOn ? Key.lowercaseLetters.filter { $0 != .char("q") } : []
    return LayerKey(.spare(letters), "", if: isOn) { mode, _ in
      mode.strayTyping.begin()
      return [Self.ignoring(in: context)]
    }
  }

  private static func ignoring(in context: LayerContext) -> LayerAction {
    guard let lesson = context.lesson, lesson.phase == .running else {
      return .say("That line was ignored. Press Enter, and type it again.", .warn)
    }
    let onward = lesson.scene.hasBeats ? "Space pauses it." : "PgDn skips ahead."
    let state = lesson.isChecking ? "your work is checked" : "the scene plays"
    return .say("Letters do nothing while \(state). \(onward)", .warn)
  }

  // MARK: Beside the lesson

  private func extras(_ lesson: LessonPlayer, _ context: LayerContext) -> [LayerKey<Self>] {
    let isStaged = context.sceneStage != nil
    let hasNotes = !lesson.scene.notes.isEmpty && !context.isInBrowser && !isHidden
    let shownTitle = isStaged ? "Dashboard" : "Hide"
    let isTyping = context.isInTerminal
    let text = ModeHint(
      isHidden ? "Lesson" : shownTitle, priority: isHidden ? 20 : 6,
      label: context.label(ofReserved: "T"))
    let notes = ModeHint("Notes", priority: 4, label: context.label(ofReserved: "N"))
    return [
      LayerKey(
        .spare([.char("?")]), "", if: isStaged && context.overlays.isEmpty && !isTyping,
        hint: ModeHint("Words", priority: 13), .apply(.words)),
      LayerKey(.reserved([.ctrl("t")]), "Hide or show the text", hint: isTyping ? nil : text) {
        mode, _ in
        mode.toggleText()
      },
      LayerKey(.spare([.ctrl("n")]), "Speaker's notes", hint: hasNotes && !isTyping ? notes : nil) {
        _, _ in
        [NotesSheet.toggle(in: context)]
      },
    ]
  }

  func hint(for intent: Intent, in context: LayerContext) -> ModeHint.Change {
    let isInSlowMotion =
      context.screen == .slowMotion && context.sessionView.scene?.beat?.motion == nil
    guard let lesson = context.lesson, !isHidden, !isInSlowMotion else { return .keep }
    let isStaged = context.sceneStage != nil
    let isPlaying = lesson.phase == .running
    return switch intent {
    case .toggleRun where context.status.clock.isRunning: .show("Pause", priority: 12)
    case .toggleRun where context.status.activity.lesson?.hasBeatsAhead == true:
      .show("Play through", priority: 3)
    case .nextMoment where context.status.activity.lesson?.isAtBeat == true: .drop
    case .toggleRun where isPlaying: .show("Resume", priority: 12)
    case .failOrHeal where context.sceneStage?.has(.selection) == true: .raise(to: 14)
    case .toggleRun where isStaged && !lesson.isSolving: .drop
    case .toggleRun: .show("Let time pass", priority: lesson.isSolving ? 10 : 3)
    case .undo where context.hasTerminal, .quit where context.hasTerminal: .raise(to: 15)
    case .prompt where context.hasTerminal: .drop
    case .prompt where lesson.isSolving: .show("Command", priority: 12)
    case .nextMoment where isStaged && isPlaying: .show("Next step", priority: 10)
    case .quit where isStaged: .raise(to: 5)
    case .lesson where lesson.lesson.isStepped: .show("Scenes", priority: 12)
    case .lesson where context.status.activity.lesson?.hasOwnClusterWaiting == true:
      .show("Leave", priority: 10)
    case _ where isStaged: .drop
    case .lesson: .show("Lessons", priority: 10)
    case .guidedPace where lesson.phase == .intro: .drop
    // "N Next" would stand beside "PgDn Next".
    case .nextMoment: .show("Next step", priority: isPlaying ? 10 : 1)
    default: .keep
    }
  }

  // MARK: `:lesson`

  /// With nothing, an ID, a file, the number of a scene, `notes` or `off`.
  static func command(_ argument: String, in context: LayerContext) -> LayerAction {
    if argument.isEmpty { return .openMenu(.lessons) }
    if argument == "off" { return .send(.lesson(.leave)) }
    if context.lesson != nil, argument == "notes" { return NotesSheet.toggle(in: context) }
    if context.status.activity.lesson != nil, let number = Int(argument), number > 0 {
      return .send(.lesson(.openScene(number - 1)))
    }
    return .send(.lesson(.start(argument)))
  }

  static func menuItems(in context: LayerContext) -> [MenuItem] {
    func item(_ title: String, _ detail: String, _ argument: String) -> MenuItem {
      MenuItem(nil, title, detail, .intent(.lesson(argument)))
    }
    let library = builtInLessons.map {
      let progress = context.status.progress.summary(of: $0)
      let length = $0.minutes.map { "\($0) min" } ?? ""
      return item("\($0.name) \($0.title)", progress.isEmpty ? length : progress, $0.name)
    }
    guard let lesson = context.sessionView.lesson else { return library }
    let scenes = lesson.lesson.scenes.enumerated().map {
      item("\($0 + 1). \($1.title)", $1.isOptional ? "can be left out" : "", String($0 + 1))
    }
    let leave = [
      item(
        "Leave the lesson",
        context.status.activity.lesson?.hasOwnClusterWaiting == true
          ? "back to your own cluster" : "",
        "off")
    ]
    return leave + (lesson.phase == .summary ? library : scenes + library)
  }

  fileprivate static let builtInLessons: [Lesson] = LessonLibrary.listed.compactMap {
    try? LessonLibrary.load($0)
  }
}

extension LessonPlayer {
  var hasHintsLeft: Bool { isSolving && hintsShown < hintCount }
}

extension Lesson {
  /// A room gets no mark, and nor does a learner who has predicted nothing.
  func score(of player: LessonPlayer) -> String {
    guard !isPresented else { return "" }
    return score(
      predictions: player.answers.hasPredictions ? player.answers.rightPredictions(in: self) : nil,
      tasks: player.solved.count)
  }

  /// The one that follows it in the course; nil for the last, and for a teacher's own.
  var next: Lesson? {
    let course = LessonMode.builtInLessons
    // One click too many must not take a lecture's summary off the screen.
    let endsOnSummary = scenes.last?.summary.isEmpty == false
    guard isBuiltIn, !endsOnSummary, id != LessonLibrary.lab,
      let place = course.firstIndex(where: { $0.name == name })
    else { return nil }
    return course.dropFirst(place + 1).first
  }
}

extension LayerContext {
  /// Whether a stage is shown to a room.
  var isBeforeRoom: Bool { sceneStage != nil && sessionView.lesson?.lesson.isStepped == true }
}
