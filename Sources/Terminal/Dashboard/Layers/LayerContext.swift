import Basics
import Engine
import Inspection
import KubeAPI
import Lessons
import Screens
import SessionInterface
import TerminalCore

/// What a mode or an overlay may read. Like `ScreenContext`, it lasts for one frame or key: while it
/// lives, a change to the session would have to copy it.
final class LayerContext {
  private let boxedStatus: Shared<SessionStatus>
  private let boxedView: Shared<SessionView>
  private let boxedModes: Shared<Modes>
  private let screens: [ScreenID: any Screen]

  // The view below the layers.
  let screen: ScreenID
  /// The open view, or the one that slow motion was opened from.
  let homeScreen: ScreenID
  let focus: Pane
  let rows: PaneRows
  let isFiltered: Bool
  let showsPicture: Bool
  let sceneStage: Scene.Stage?
  /// Where the last frame drew things.
  let geometry: ScreenGeometry

  // The terminal.
  let screenSize: (width: Int, height: Int)
  let isBig: Bool
  let isUnderBanner: Bool
  let isInClass: Bool
  let isInBrowser: Bool
  let keys: KeyTable
  let themeName: String
  let themeNames: [String]

  // What else is open.
  let overlays: [any Overlay]
  let hasTerminal: Bool
  let isInTerminal: Bool
  let keepsTerminal: Bool
  let showsTerminal: Bool
  let printsInTerminal: Bool
  let isShellOpening: Bool
  let hasWarning: Bool
  let whatIf: WhatIfState?

  // The user's commands.
  let history: [String]
  let commandLog: CommandLog
  let hasLineReady: Bool

  init(_ state: AppState) {
    boxedStatus = state.boxedStatus
    boxedView = state.lentView
    boxedModes = state.boxedModes
    screens = state.screens
    screen = state.screen
    homeScreen = state.homeScreen
    focus = state.focus
    rows = state.rows
    isFiltered = !state.filter.isEmpty
    showsPicture = state.showsPicture
    sceneStage = state.sceneStage
    geometry = state.geometry
    screenSize = state.screenSize
    isBig = state.isBig
    isUnderBanner = state.framing.isAbove
    isInClass = state.classCommands != nil
    isInBrowser = state.isInBrowser
    keys = state.keys
    themeName = state.themeName
    themeNames = state.themeNames
    overlays = state.overlays
    hasTerminal = state.hasTerminal
    isInTerminal = state.isInTerminal
    keepsTerminal = state.keepsTerminal
    showsTerminal = state.showsTerminal
    printsInTerminal = state.printsInTerminal
    isShellOpening = state.isShellOpening
    hasWarning = state.notice?.role == .warn
    whatIf = state.whatIf
    history = state.history
    commandLog = state.commandLog
    hasLineReady = state.hasLineReady
  }

  var leastWidth: Int { ScreenLayout.leastWidth(ofPicture: showsPicture) }

  // MARK: The cluster

  var status: SessionStatus { unsafeAddress { boxedStatus.address } }
  var sessionView: SessionView { unsafeAddress { boxedView.address } }
  // Swift 6.3's optimiser crashes on a `_read` that goes through the addressor of a class.
  fileprivate var statusAddress: UnsafePointer<SessionStatus> { boxedStatus.address }
  private var viewAddress: UnsafePointer<SessionView> { boxedView.address }
  var timeline: WorldTimeline { _read { yield viewAddress.pointee.timeline } }
  var snapshot: Snapshot { _read { yield rows.snapshot } }
  var observation: Observation { _read { yield rows.snapshot.observation } }
  var lesson: LessonPlayer? { sessionView.shownLesson }
  var isBlind: Bool { status.hidesCluster(in: sessionView) }

  // MARK: The layers

  var modes: Modes { unsafeAddress { boxedModes.address } }
  var keyContext: KeyMapEntry.Context { overlays.keyContext }
  var playedRole: PlayedRole? { RoleMode.playedRole(in: self) }

  /// Why the intent is off: it would show what a drill, a blind scene or a question hides.
  func refusal(of intent: Intent) -> String? {
    if isHidden(intent) { return status.activity.isOnCall ? OnCall.refusal : BlindScreen.refusal }
    let isAsking = lesson?.isAsking == true || modes.quiz.quiz != nil
    return isAsking && intent.looksAhead
      ? "That would give the answer away. Answer the question first." : nil
  }

  func isHidden(_ intent: Intent) -> Bool {
    guard !status.activity.isOnCall else { return OnCall(context: self).refuses(intent) }
    return isBlind && BlindScreen.hides(intent, in: self)
  }

  /// The label of a Ctrl key that browsers keep for themselves. The page takes Alt for it.
  func label(ofReserved letter: String) -> String { (isInBrowser ? "Alt-" : "^") + letter }

  // MARK: The selection

  var selectedRow: RowID? { rows.cursors[focus].id ?? rows.selected(in: focus) }

  /// The row that keys act on: what the open sheet is about, or else the selected one.
  var subject: RowID? {
    guard let sheet = overlays.lastSheet else { return selectedRow }
    return sheet.subject
  }

  /// The API object for a row, or nil if it has none.
  func reference(of row: RowID?) -> ObjectReference? {
    switch row {
    case .node(let name): return ObjectReference(.node, ObjectKey(name: name))
    case .pod(let uid):
      return observation.pods[uid].map { ObjectReference(.pod, $0.key) }
    case .object(let kind, let key): return ObjectReference(kind, key)
    case .action(let id): return timeline.world.trace[id]?.record.note.subject
    case .pending: return row.flatMap { screens[screen]?.subject(of: $0) }
    // Strip the revision from a key such as `/registry/pods/default/web-1@812`.
    case .key(let key):
      return timeline.world.registry.reference(storedAs: String(key.prefix { $0 != "@" }))
    case .member, .control, .group, .controller, .loop, .host, nil: return nil
    }
  }

  var overviewLayout: OverviewLayout { settings(of: OverviewScreen.self).layout }

  /// Nil unless the open view is a table of objects.
  var listSettings: ListSettings? { (screens[screen] as? any ListScreen)?.settings }

  func settings<Kind: Screen>(of kind: Kind.Type) -> Kind { screens[Kind.id] as? Kind ?? Kind() }
}

/// Words something about the cluster: the lines of a sheet, the items of a menu, or a command's answer.
protocol ContextReader {
  var context: LayerContext { get }
}

extension ContextReader {
  var status: SessionStatus { _read { yield context.statusAddress.pointee } }
  var timeline: WorldTimeline { _read { yield context.timeline } }
  var snapshot: Snapshot { _read { yield context.snapshot } }
  var observation: Observation { _read { yield context.observation } }
}

extension SessionStatus {
  /// Whether a drill or a blind scene keeps the views from the learner.
  func hidesCluster(in view: SessionView) -> Bool {
    guard case .lesson = activity else { return activity.isOnCall }
    return view.lesson?.hidesCluster == true
  }
}

extension Intent {
  /// Whether it shows what the cluster is going to do.
  fileprivate var looksAhead: Bool {
    [.whyCluster, .why, .whatIf, .view(.next), .slowMotion].contains(self)
  }
}
