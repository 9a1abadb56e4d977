import Engine
import Inspection
import Lessons
import Screens
import SessionInterface
import TerminalCore
import Widgets

extension AppState {
  /// The key hints that apply now, with titles adapted to the selection.
  func hints(_ glyphs: Glyphs) -> [HintLine.Hint] {
    hints(glyphs, own: ownHints(ScreenContext(self)), layerContext)
  }

  /// The numbers of the keys that may get a hint. The others appear only in the help.
  private static let hintedKeys: [Int] = {
    let occasional: Set<String> = [
      "open-slow-motion", "role", "quiz", "load-up", "load-down", "pod-shell", "tour", "lessons",
      "guided-pace", "scale-up", "describe", "logs", "edit", "next-reconcile", "step-back",
      "back", "help", "why", "prompt", "quit",
    ]
    return KeyMap.entries.indices.filter {
      KeyMap.entries[$0].priority > 0 || occasional.contains(KeyMap.entries[$0].id)
    }
  }()

  /// The footer begins with these.
  private static let mostUsed: [Intent] = [.toggleRun, .failOrHeal, .faultMenu, .undo]

  /// The open view's own hints, each with the number of its key.
  private func ownHints(_ view: ScreenContext) -> [(number: Int, hint: ScreenHint)] {
    guard context == .main else { return [] }
    var own: [(number: Int, hint: ScreenHint)] = []
    for case (let intent, let hint?) in openScreen.hints(view) {
      for number in KeyTable.numbersOfIntent[intent] ?? [] { own.append((number, hint)) }
    }
    return own
  }

  private func hints(
    _ glyphs: Glyphs, own: [(number: Int, hint: ScreenHint)], _ layers: LayerContext
  ) -> [HintLine.Hint] {
    let context = context
    let hidesKeys = isBlind || isOnCall
    let added = own.map(\.number).filter { !Self.hintedKeys.contains($0) }
    let numbers = added.isEmpty ? Self.hintedKeys : (Self.hintedKeys + added).sorted()
    let wording = HintWording(state: self, layers: layers)
    var hints: [HintLine.Hint] = []
    for number in numbers {
      let entry = keys.entries[number]
      guard entry.contexts.contains(context), let key = entry.keys.first else { continue }
      if hidesKeys, layers.isHidden(entry.intent) { continue }
      let ownHint = own.first { $0.number == number }?.hint
      guard let words = wording.words(for: entry, own: ownHint), words.priority > 0 else {
        continue
      }
      hints.append(
        HintLine.Hint(key.label(glyphs), words.title, priority: words.priority, number: number))
    }
    return hints
  }

  /// The few hints that the footer has: the most useful of all views, and the open one's own.
  /// They depend on the view, the selection and the pace, and never on what has just happened.
  func footerHints(_ glyphs: Glyphs, view: ScreenContext, layers: LayerContext) -> [HintLine.Hint] {
    let own = ownHints(view)
    let all = hints(glyphs, own: own, layers)
    guard context == .main, !isInSlowMotion else { return all }
    let shown = mostUseful(of: all, own: own.map(\.number), layers)
    let leading = Self.mostUsed.compactMap { intent in
      shown.first { keys.entries[$0.number].intent == intent }
    }
    let others = shown.filter { !Self.mostUsed.contains(keys.entries[$0.number].intent) }
    return (leading + others).map { hint in
      hintWhileGuided(replacing: hint, glyphs) ?? steadied(hint, layers)
    }
  }

  /// - Parameter own: the numbers of the open view's keys.
  private func mostUseful(of all: [HintLine.Hint], own: [Int], _ layers: LayerContext)
    -> [HintLine.Hint]
  {
    let (mostUnderPicture, mostElsewhere, leastRoomForOwn) = (11, 10, 2)
    let usualMost = layers.showsPicture ? mostUnderPicture : mostElsewhere
    // A table of objects names as many of its keys as fit.
    let mostShared = layers.listSettings == nil ? usualMost : all.count
    let quit = KeyTable.numbersOfIntent[.quit]?.first
    let candidates = all.filter { $0.priority >= HintPriority.usual || own.contains($0.number) }
    let ranked =
      candidates
      .map { (rank: $0.number == quit ? .max : $0.priority, number: $0.number) }
      .sorted { ($1.rank, $0.number) < ($0.rank, $1.number) }
      .map(\.number)
    let shared = ranked.filter { !own.contains($0) }.prefix(mostShared)
    let roomForOwn = mostShared - shared.count + leastRoomForOwn
    let kept = shared + ranked.filter(own.contains).prefix(roomForOwn)
    return all.filter { kept.contains($0.number) }
  }

  /// Keeps a hint in its place as titles change and the screen narrows.
  private func steadied(_ hint: HintLine.Hint, _ layers: LayerContext) -> HintLine.Hint {
    let widthForPromptUnderPicture = 90
    var hint = hint
    switch keys.entries[hint.number].intent {
    // A title that alternates keeps the room of its longest form, so that no other key moves.
    case .toggleRun: hint.title = padded(hint.title, "Pause".count)
    case .failOrHeal: hint.title = padded(hint.title, "Cut power".count)
    case .prompt where layers.showsPicture && screenSize.width < widthForPromptUnderPicture: break
    // These are the last to leave a narrow screen.
    case .why, .prompt: hint.priority = max(hint.priority, HintPriority.high)
    case .help, .quit: hint.priority = HintPriority.highest
    default: break
    }
    return hint
  }

  /// While the guided pace runs, the keys for the pauses give their places to those that speed it up.
  private func hintWhileGuided(replacing hint: HintLine.Hint, _ glyphs: Glyphs) -> HintLine.Hint? {
    guard status.clock.isRunning, status.story.guided != nil else { return nil }
    let other: (intent: Intent, title: String)
    switch keys.entries[hint.number].intent {
    case .nextReconcile: other = (.faster, "Faster")
    case .nextMoment where isStoryPlaying && lesson == nil && !status.activity.isDrill:
      other = (.skipToEnding, "Skip")
    default: return nil
    }
    guard let number = KeyTable.numbersOfIntent[other.intent]?.first,
      let key = keys.entries[number].keys.first
    else { return nil }
    let title = padded(other.title, hint.title.count)
    return HintLine.Hint(key.label(glyphs), title, priority: hint.priority, number: number)
  }

  /// Until the first key of a user who has neither opened a lesson nor changed a key's binding.
  var offersTour: Bool {
    isNew && !isInBrowser && !keys.isChanged && status.progress == LessonProgress()
  }

  func failTitle(_ target: Fault.Target) -> String {
    let isBroken = observation.isBroken(target)
    switch target {
    case .host(let name) where isBroken:
      let isPowered = timeline.world.host(named: name)?.isPowered == true
      return isPowered ? "Heal" : "Power on"
    case .host: return "Cut power"
    case .process: return isBroken ? "Start it" : "Stop it"
    case .loop: return isBroken ? "Release" : "Hold"
    case .container: return isBroken ? "Heal" : "Crash it"
    case .link, .disk, .clock, .zone, .cloud: return isBroken ? "Heal" : "Fail"
    }
  }
}
