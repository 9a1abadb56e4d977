import Engine
import Inspection
import KubeAPI
import Lessons
import Screens
import SessionInterface
import StoryPlayback

/// Where room is short, the hints with the lowest priority are left out.
enum HintPriority {
  static let lowest: Int = 2
  static let inSlowMotion: Int = 4
  static let low: Int = 5
  /// Keys below this, such as the one that heals everything, apply only now and then.
  static let usual: Int = 7
  static let raised: Int = 8
  static let high: Int = 9
  static let highest: Int = 10
  /// For handing back a role, for which the cluster waits.
  static let urgent: Int = 12
}

/// Fits the title and the priority of a key's hint to the view, the selection and the pace.
struct HintWording {
  struct Words {
    let title: String
    let priority: Int

    func with(_ title: String? = nil, priority: Int? = nil) -> Words {
      Words(title: title ?? self.title, priority: priority ?? self.priority)
    }
  }

  private let state: AppState
  private let layers: LayerContext
  private let context: KeyMapEntry.Context
  private let commands: ObjectCommands
  private let isNarrow: Bool
  private let isInList: Bool
  private let isInSlowMotion: Bool

  private static let widthForLongTitles: Int = 100

  init(state: AppState, layers: LayerContext) {
    self.state = state
    self.layers = layers
    context = state.context
    commands = ObjectCommands(context: layers)
    isNarrow = state.screenSize.width < Self.widthForLongTitles
    isInList = context == .main && layers.listSettings != nil
    isInSlowMotion = context == .main && state.isInSlowMotion
  }

  /// Nil if the key gets no hint now.
  ///
  /// - Parameter own: what the open view says about the key.
  func words(for entry: KeyMapEntry, own: ScreenHint?) -> Words? {
    let plain = Words(title: entry.title, priority: entry.priority)
    if isInSlowMotion, own == nil {
      let worksThere = [.prompt, .help, .quit].contains(entry.intent)
      return worksThere ? plain.with(priority: HintPriority.inSlowMotion) : nil
    }
    // These go before the view's own words.
    switch entry.intent {
    case .slowMotion: return slowMotion
    case .role where !state.timeline.world.playedRoles.isEmpty:
      return Words(title: "Hand back", priority: HintPriority.urgent)
    case .role where isRoleSelected: return Words(title: "Take over", priority: HintPriority.high)
    case .quiz where layers.showsPicture: return Words(title: "Quiz", priority: HintPriority.low)
    default: break
    }
    if let own { return plain.with(own.title, priority: own.priority) }
    return words(for: entry.intent, plain)
  }

  private func words(for intent: Intent, _ plain: Words) -> Words? {
    switch intent {
    // These keys mean something only where a screen says so.
    case .arrange, .fold, .columns, .screenKey: nil
    case .describe, .logs, .edit, .scale: isInList ? listKey(intent, plain) : plain
    case .filter: filter(plain)
    case .toggleRun, .nextReconcile, .nextMoment, .faster, .guidedPace, .changeBefore, .undo:
      timeKey(intent, plain)
    case .failOrHeal, .faultMenu, .healAll, .broken, .turnLoad: faultKey(intent, plain)
    case .podShell: shell(plain)
    case .lesson(let name): lesson(named: name, plain)
    case .branches: state.timeline.hasNamedBranches ? plain : nil
    case .doStep: state.status.opening.scenarioStep == nil ? nil : plain
    case .open: canOpen ? plain : nil
    case .back: back(plain)
    case .help where context == .popup: plain.with(priority: HintPriority.lowest)
    case .why where context == .popup: state.overlays.last is DetailsSheet ? plain : nil
    default: plain
    }
  }

  private func listKey(_ intent: Intent, _ plain: Words) -> Words {
    switch intent {
    case .describe where commands.object != nil: plain.with(priority: HintPriority.usual)
    case .logs where commands.hasLogs: Words(title: "Logs", priority: HintPriority.usual)
    case .edit where commands.object != nil: Words(title: "Edit", priority: HintPriority.usual)
    case .scale where isScalableSelected: Words(title: "Scale up", priority: HintPriority.raised)
    default: plain
    }
  }

  private func timeKey(_ intent: Intent, _ plain: Words) -> Words? {
    let isGuided = state.status.story.guided != nil
    switch intent {
    case .toggleRun where state.status.clock.isSeeking: return plain.with("Stop")
    case .toggleRun: return plain.with(state.status.clock.isRunning ? "Pause" : "Run")
    case .nextReconcile where layers.showsPicture && state.lesson == nil:
      return Words(title: "Reconcile", priority: HintPriority.raised)
    case .nextMoment where layers.overlays.lastSheet?.sheet.search != nil: return nil
    case .nextMoment:
      let titled = isNarrow ? plain.with("Next") : plain
      return isInList ? titled.with(priority: HintPriority.raised) : titled
    case .faster where isGuided && !layers.showsPicture:
      return plain.with(priority: HintPriority.raised)
    case .guidedPace: return isGuided ? plain.with("Steady") : offerOfGuidedPace
    case .changeBefore where isGuided: return plain.with(priority: HintPriority.usual)
    case .undo where state.isNew || state.lesson != nil: return nil
    case .undo where isInList: return plain.with(priority: HintPriority.usual)
    case .undo where !layers.showsPicture: return plain.with(priority: HintPriority.raised)
    default: return plain
    }
  }

  private func faultKey(_ intent: Intent, _ plain: Words) -> Words? {
    switch intent {
    case .failOrHeal: failOrHeal(plain)
    case .faultMenu where FaultMenu(context: layers).subject == nil: nil
    case .faultMenu where layers.subject?.isOtherObject == true:
      plain.with("Actions", priority: isInList ? HintPriority.high : nil)
    case .faultMenu: plain.with("Faults")
    case .healAll where state.observation.faults.isEmpty: nil
    case .broken where state.observation.faults.isEmpty && state.exits.isEmpty: nil
    case .turnLoad(isUp: true) where state.timeline.world.usesLoad,
      .turnLoad(isUp: false) where !state.timeline.world.loads.isEmpty:
      plain.with(priority: HintPriority.raised)
    default: plain
    }
  }

  private var slowMotion: Words? {
    let showsMachines = layers.showsPicture || state.screen == .topology
    let isWelcome = state.status.story.guided != nil && showsMachines
    guard isWelcome || isServiceSelected else { return nil }
    return Words(title: isNarrow ? "Slow-mo" : "Slow motion", priority: HintPriority.raised)
  }

  private var offerOfGuidedPace: Words? {
    let isFirstAndNarrow = state.isNew && isNarrow
    guard state.lesson == nil, !isFirstAndNarrow else { return nil }
    let showsOwnKeys = state.screen != .overview && state.screen != .topology
    return Words(title: "Guided", priority: showsOwnKeys ? HintPriority.usual : HintPriority.raised)
  }

  private func filter(_ plain: Words) -> Words {
    if isInList { return Words(title: "Filter", priority: HintPriority.raised) }
    return plain.with(context == .main ? "Filter" : "Search")
  }

  private func failOrHeal(_ plain: Words) -> Words? {
    if let target = FaultActions(context: layers).target {
      return plain.with(state.failTitle(target))
    }
    // A pod cannot crash before it runs, but the key keeps its place meanwhile.
    guard case .pod? = state.selectedRow, context == .main else { return nil }
    return plain.with("Crash it")
  }

  private func shell(_ plain: Words) -> Words? {
    if state.status.isShellOpen { return Words(title: "Shell", priority: HintPriority.high) }
    guard let target = ShellTarget(layers) else { return nil }
    let title = if case .pod = target { "Shell" } else { "ssh" }
    guard isInList else { return plain.with(title) }
    let isListOfPods = commands.object?.kind == .pod
    return Words(title: title, priority: isListOfPods ? HintPriority.high : HintPriority.usual)
  }

  /// - Parameter name: empty for the menu of lessons.
  private func lesson(named name: String, _ plain: Words) -> Words {
    if name == "tour", state.offersTour {
      return Words(title: "Tour", priority: HintPriority.highest)
    }
    guard name.isEmpty else { return plain }
    let leadsBack =
      state.status.activity.lesson?.hasOwnClusterWaiting == true
      || state.lesson?.lesson.isStepped == true
    let replacesTour = state.isNew && !state.offersTour
    return leadsBack || replacesTour ? plain.with(priority: HintPriority.high) : plain
  }

  private func back(_ plain: Words) -> Words? {
    if state.isZoomed { return plain.with(priority: HintPriority.highest) }
    if context != .main { return plain.with(priority: HintPriority.high) }
    return state.showsTerminal && !state.hasTerminal
      ? Words(title: "Close", priority: HintPriority.raised) : nil
  }

  private var canOpen: Bool {
    if context == .main, state.selectedRow == nil { return false }
    return !state.focus.followsNewest && context != .popup
  }

  private var isServiceSelected: Bool {
    if case .object(.service, _)? = state.selectedRow { true } else { false }
  }

  private var isRoleSelected: Bool {
    guard case .control(let role, _)? = state.selectedRow else { return false }
    return role == .scheduler || role == .controllerManager
  }

  private var isScalableSelected: Bool {
    ListIntent.scalableKinds.contains { $0 == commands.object?.kind }
  }
}

extension RowID {
  /// An API object that is neither a node nor a pod.
  fileprivate var isOtherObject: Bool { if case .object = self { true } else { false } }
}
