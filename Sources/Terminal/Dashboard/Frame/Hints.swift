import Engine
import Inspection
import KubeAPI
import Lessons
import Screens
import Session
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

  private static let keysOfIntent: [Intent: [Int]] = Dictionary(grouping: KeyMap.entries.indices) {
    KeyMap.entries[$0].intent
  }

  /// The footer begins with these.
  private static let mostUsed: [Intent] = [.toggleRun, .failOrHeal, .faultMenu, .undo]

  /// The open view's own hints, each with the number of its key.
  private func ownHints(_ view: ScreenContext) -> [(number: Int, hint: ScreenHint)] {
    guard context == .main else { return [] }
    var own: [(number: Int, hint: ScreenHint)] = []
    for case (let intent, let hint?) in openScreen.hints(view) {
      for number in Self.keysOfIntent[intent] ?? [] { own.append((number, hint)) }
    }
    return own
  }

  private func hints(
    _ glyphs: Glyphs, own: [(number: Int, hint: ScreenHint)], _ layers: LayerContext
  ) -> [HintLine.Hint] {
    let context = context
    let isNarrow = screenSize.width < 100
    let hidesKeys = isBlind || isOnCall
    let showsOwnKeys = screen != .overview && screen != .topology
    let isInSlowMotion = isInSlowMotion && context == .main
    let added = own.map(\.number).filter { !Self.hintedKeys.contains($0) }
    let isInList = context == .main && layers.listSettings != nil
    let commands = ObjectCommands(context: layers)
    var hints: [HintLine.Hint] = []
    for index in added.isEmpty ? Self.hintedKeys : (Self.hintedKeys + added).sorted() {
      let entry = keys.entries[index]
      guard entry.contexts.contains(context), let key = entry.keys.first,
        !(hidesKeys && layers.isHidden(entry.intent))
      else { continue }
      let ownHint = own.first { $0.number == index }?.hint
      var title = entry.title
      var priority = entry.priority
      switch entry.intent {
      case _ where isInSlowMotion && ownHint == nil:
        guard [.prompt, .help, .quit].contains(entry.intent) else { continue }
        priority = 4
      case .slowMotion:
        let isWelcome = guidedPace != nil && (layers.showsPicture || screen == .topology)
        guard isWelcome || selectedService != nil else { continue }
        title = isNarrow ? "Slow-mo" : "Slow motion"
        priority = 8
      case .role where !timeline.world.playedRoles.isEmpty: (title, priority) = ("Hand back", 12)
      case .role where isRoleSelected: (title, priority) = ("Take over", 9)
      case .quiz where layers.showsPicture: (title, priority) = ("Quiz", 5)
      case _ where ownHint != nil:
        title = ownHint?.title ?? title
        priority = ownHint?.priority ?? priority
      // These keys mean something only where a screen says so.
      case .arrange, .fold, .columns, .screenKey: continue
      case .describe where isInList && commands.object != nil: priority = 7
      case .logs where isInList && commands.hasLogs: (title, priority) = ("Logs", 7)
      case .edit where isInList && commands.object != nil: (title, priority) = ("Edit", 7)
      case .filter where isInList: (title, priority) = ("Filter", 8)
      case .filter: title = context == .main ? "Filter" : "Search"
      case .scale
      where isInList && ListIntent.scalableKinds.contains { $0 == commands.object?.kind }:
        (title, priority) = ("Scale up", 8)
      case .toggleRun where seek != nil: title = "Stop"
      case .toggleRun: title = isRunning ? "Pause" : "Run"
      case .failOrHeal:
        // A pod cannot crash before it runs, but the key keeps its place meanwhile.
        if let target = FaultActions(context: layers).target {
          title = failTitle(target)
        } else if case .pod? = selectedRow, context == .main {
          title = "Crash it"
        } else {
          continue
        }
      case .turnLoad(isUp: true) where timeline.world.usesLoad,
        .turnLoad(isUp: false) where !timeline.world.loads.isEmpty:
        priority = 8
      case .podShell where isShellOpen: (title, priority) = ("Shell", 9)
      case .podShell:
        guard let shellTarget = ShellTarget(layers) else { continue }
        title = if case .pod = shellTarget { "Shell" } else { "ssh" }
        if isInList { priority = commands.object?.kind == .pod ? 9 : 7 }
      case .lesson("tour") where offersTour: (title, priority) = ("Tour", 10)
      case .lesson("") where session.hasOwnClusterWaiting || lesson?.lesson.isStepped == true:
        priority = 9
      case .lesson("") where isNew && !offersTour: priority = 9
      case .undo where isNew || lesson != nil: continue
      case .undo where isInList: priority = 7
      case .undo where !layers.showsPicture: priority = 8
      case .nextReconcile where layers.showsPicture && lesson == nil:
        title = "Reconcile"
        priority = 8
      case .faster where guidedPace != nil && !layers.showsPicture: priority = 8
      case .nextMoment where layers.overlays.lastSheet?.sheet.search != nil: continue
      case .nextMoment where isInList: (title, priority) = (isNarrow ? "Next" : title, 8)
      case .nextMoment where isNarrow: title = "Next"
      case .guidedPace where guidedPace != nil: title = "Steady"
      case .guidedPace where lesson != nil || (isNew && isNarrow): continue
      case .guidedPace: (title, priority) = ("Guided", showsOwnKeys ? 7 : 8)
      case .changeBefore where guidedPace != nil:
        priority = 7
      case .healAll where observation.faults.isEmpty: continue
      case .broken where observation.faults.isEmpty && exits.isEmpty: continue
      case .branches where !timeline.hasNamedBranches: continue
      case .faultMenu where FaultMenu(context: layers).subject == nil: continue
      case .faultMenu where layers.subject?.isOtherObject == true:
        (title, priority) = ("Actions", isInList ? 9 : priority)
      case .faultMenu: title = "Faults"
      case .doStep where guide?.current == nil: continue
      case .open where context == .main && selectedRow == nil: continue
      case .open where focus.followsNewest || context == .popup: continue
      case .back where context == .main && isShellOpen && !isZoomed:
        (title, priority) = ("Close", 8)
      case .back:
        guard context != .main || isZoomed else { continue }
        priority = isZoomed ? 10 : 9
      case .help where context == .popup: priority = 2
      case .why where context == .popup && !isInDetails: continue
      default: break
      }
      guard priority > 0 else { continue }
      hints.append(HintLine.Hint(key.label(glyphs), title, priority: priority, number: index))
    }
    return hints
  }

  /// The few hints that the footer has: the most useful of all views, and the open one's own.
  /// They depend on the view, the selection and the pace, and never on what has just happened.
  func footerHints(_ glyphs: Glyphs, view: ScreenContext, layers: LayerContext) -> [HintLine.Hint] {
    let own = ownHints(view)
    let all = hints(glyphs, own: own, layers)
    guard context == .main, !isInSlowMotion else { return all }
    // A table of objects names as many of its keys as fit.
    let mostShared = layers.listSettings != nil ? all.count : layers.showsPicture ? 11 : 10
    let mostInAll = mostShared + 2
    // Keys below this, such as the one that heals everything, apply only now and then.
    let leastPriority = 7
    let quit = Self.keysOfIntent[.quit]?.first
    func isOwn(_ number: Int) -> Bool { own.contains { $0.number == number } }
    let ranked = all.filter { $0.priority >= leastPriority || isOwn($0.number) }
      .map { (rank: $0.number == quit ? .max : $0.priority, number: $0.number) }
      .sorted { ($1.rank, $0.number) < ($0.rank, $1.number) }.map(\.number)
    let shared = ranked.filter { !isOwn($0) }.prefix(mostShared)
    let kept = shared + ranked.filter(isOwn).prefix(mostInAll - shared.count)
    let shown = all.filter { kept.contains($0.number) }
    let leading = Self.mostUsed.compactMap { intent in
      shown.first { keys.entries[$0.number].intent == intent }
    }
    let others = shown.filter { !Self.mostUsed.contains(keys.entries[$0.number].intent) }
    return (leading + others).map { hint in
      var hint = hint
      if let other = hintWhileGuided(replacing: hint, glyphs) { return other }
      // A title that alternates keeps the room of its longest form, so that no other key moves.
      switch keys.entries[hint.number].intent {
      case .toggleRun: hint.title = padded(hint.title, "Pause".count)
      case .failOrHeal: hint.title = padded(hint.title, "Cut power".count)
      case .prompt where layers.showsPicture && screenSize.width < 90: break
      // These are the last to leave a narrow screen.
      case .why, .prompt: hint.priority = max(hint.priority, 9)
      case .help, .quit: hint.priority = 10
      default: break
      }
      return hint
    }
  }

  /// While the guided pace runs, the keys for the pauses give their places to those that speed it up.
  private func hintWhileGuided(replacing hint: HintLine.Hint, _ glyphs: Glyphs) -> HintLine.Hint? {
    guard isRunning, guidedPace != nil else { return nil }
    let other: (intent: Intent, title: String)
    switch keys.entries[hint.number].intent {
    case .nextReconcile: other = (.faster, "Faster")
    case .nextMoment where isStoryPlaying && lesson == nil && session.drill == nil:
      other = (.skipToEnding, "Skip")
    default: return nil
    }
    guard let number = Self.keysOfIntent[other.intent]?.first,
      let key = keys.entries[number].keys.first
    else { return nil }
    let title = padded(other.title, hint.title.count)
    return HintLine.Hint(key.label(glyphs), title, priority: hint.priority, number: number)
  }

  /// Until the first key of a user who has neither opened a lesson nor changed a key's binding.
  var offersTour: Bool {
    isNew && !isInBrowser && !keys.isChanged && session.lessonProgress == LessonProgress()
  }

  private var selectedService: ObjectKey? {
    if case .object(.service, let key)? = selectedRow { key } else { nil }
  }

  private var isRoleSelected: Bool {
    guard case .control(let role, _)? = selectedRow else { return false }
    return role == .scheduler || role == .controllerManager
  }

  private var isInDetails: Bool {
    overlays.last is DetailsSheet
  }

  func failTitle(_ target: Fault.Target) -> String {
    switch target {
    case .host(let name)
    where observation.isBroken(target) && timeline.world.host(named: name)?.isPowered == true:
      "Heal"
    case .host: observation.isBroken(target) ? "Power on" : "Cut power"
    case .process: observation.isBroken(target) ? "Start it" : "Stop it"
    case .container: observation.isBroken(target) ? "Heal" : "Crash it"
    default: observation.isBroken(target) ? "Heal" : "Fail"
    }
  }
}

extension RowID {
  /// An API object that is neither a node nor a pod.
  fileprivate var isOtherObject: Bool { if case .object = self { true } else { false } }
}
