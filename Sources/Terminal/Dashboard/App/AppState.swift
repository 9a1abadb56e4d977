import Basics
import Engine
import Explain
import Inspection
import KubeAPI
import Screens
import SessionInterface
import TerminalCore
import Widgets

/// The dashboard's state: what the session has last said, and the state of the views.
///
/// `reduce` turns a key into view changes and session commands, `receive` takes what the session has
/// made of those, and `MainScreen.render` draws the result.
public struct AppState: Sendable {

  package struct Notice: Sendable, Hashable {
    package var text: String
    package var role: Role
    /// When the notice appeared, in real microseconds.
    var since: UInt64
    /// Whether the notice describes a single step (one message, timer or reconcile). These are long
    /// because they include full names.
    var isSmallStep = false
  }

  package var status: SessionStatus { unsafeAddress { boxedStatus.address } }
  var boxedStatus: Shared<SessionStatus>
  package var sessionView: SessionView { unsafeAddress { lentView.address } }
  /// Nil while the session changes.
  var boxedView: Shared<SessionView>?
  /// False in plain mode.
  package var hasScreen: Bool = true
  /// The session commands that the reducer has queued so far.
  var commands: [SessionCommand] = []
  package var snapshot: Snapshot {
    unsafeAddress { boxedSnapshot.address }
    unsafeMutableAddress {
      edition += 1
      return boxedSnapshot.mutableAddress()
    }
  }
  private var boxedSnapshot: Shared<Snapshot>
  /// Whether the last key rewound to the end of the cluster setup and showed a notice about it.
  /// Pressing the same key again rewinds into the setup.
  var didReachSetup = false
  /// True until the first key press. The footer shows a greeting during that time.
  var isNew = true

  /// The view that is open.
  package internal(set) var screen: ScreenID = .overview
  package internal(set) var focus = Pane.nodes
  var screens: [ScreenID: any Screen] = AppState.freshScreens {
    didSet { edition += 1 }
  }
  /// The pane that had the focus when each screen closed.
  var lastFocus: [ScreenID: Pane] = [:]
  /// Each screen's filter text; see `RowFilter`.
  var filters: [ScreenID: String] = [:]
  var isZoomed = false
  var cursors: PaneCursors = PaneCursors()
  /// From the bottom.
  var overlays: [any Overlay] = []
  var modes: Modes {
    unsafeAddress { boxedModes.address }
    unsafeMutableAddress { boxedModes.mutableAddress() }
  }
  private(set) var boxedModes: Shared<Modes> = Shared(wrappedValue: Modes())
  var commandLog: CommandLog
  /// A question to ask as soon as a jump arrives at its time.
  var pendingWhy: (row: RowID, at: Tick)?
  var whatIf: WhatIfState?
  /// The key bindings in effect.
  var keys = KeyTable()
  /// Side effects for the main loop to perform, in order.
  package var effects: [Effect] = []
  /// Whether projector mode is on.
  public package(set) var isBig = false
  package internal(set) var history: [String] = []
  /// The commands for the class that have been typed. Nil outside a class.
  var classCommands: [String]?
  var isInBrowser: Bool = false
  package var notice: Notice? {
    didSet { if notice != oldValue { edition += 1 } }
  }
  /// The last line about the running download.
  var downloadNotice: String?
  /// The last attempt to save the run failed.
  package var isUnsaved: Bool = false
  var framing: Framing = Framing()
  var travel: StepTravel = StepTravel()
  public internal(set) var themeName: String
  let themeNames: [String]
  /// The positions from the last frame, used for paging and mouse clicks.
  package var geometry = ScreenGeometry()
  /// Whether the last click was on the timeline. If so, dragging the mouse moves through time.

  /// The size drawn last, in cells.
  package var screenSize = (width: 0, height: 0)
  /// Real microseconds at the last `advance`.
  package var realNow: UInt64 = 0
  var lastRefresh: UInt64 = 0
  /// Counts the session's events, and the changes to the snapshot, the screens and the notice.
  var edition: UInt64 = 0
  var lastSheetUpdate: UInt64 = 0

  /// The dashboard's startup options.
  public struct Options: Sendable {
    public var themeName = "dark"
    public var themeNames: [String] = []
    public var keys = KeyTable()
    public var isBig = false
    /// Whether a mark travels along the way of each step.
    public var hasMotion: Bool = false
    package var overview: OverviewLayout = .picture
    /// The initial command history.
    public var history: [String] = []
    public init() {}
  }

  package init(_ options: Options, status: SessionStatus, view: SessionView) {
    boxedStatus = Shared(wrappedValue: status)
    boxedView = Shared(wrappedValue: view)
    boxedSnapshot = Shared(wrappedValue: Snapshot(view.timeline))
    themeName = options.themeName
    themeNames = options.themeNames
    keys = options.keys
    isBig = options.isBig
    travel.isOn = options.hasMotion
    history = options.history
    commandLog = CommandLog(status, view.timeline)
    self[OverviewScreen.self].layout = options.overview
    if options.overview == .application { focus = .pods }
    // Select the first worker, because the first suggestion is to fail a worker.
    let worker = snapshot.observation.nodes.first { $0.isWorker }
    if let worker { cursors[.nodes].id = .node(worker.name) }
    readRows()
    settleCursors()
  }

  var lentView: Shared<SessionView> {
    guard let boxedView else { preconditionFailure("the session has its view back") }
    return boxedView
  }

  // Swift 6.3's optimiser crashes on a `_read` that goes through an addressor.
  private var viewAddress: UnsafePointer<SessionView> { lentView.address }
  package var timeline: WorldTimeline { _read { yield viewAddress.pointee.timeline } }

  /// Whether the dashboard or the session has work to do without a key.
  package var isBusy: Bool { status.clock.isBusy || hasLineReady || hasHeldInputReady }

  var prompt: TextInput? {
    get { modes.prompt.input }
    set { modes.prompt.input = newValue }
  }

  var leastWidth: Int { ScreenLayout.leastWidth(ofPicture: showsPicture) }
  package var observation: Observation { snapshot.observation }
  package var health: ClusterHealth { snapshot.health }

  package mutating func say(_ text: String, _ role: Role = .info) {
    notice = Notice(text: keys.naming(text), role: role, since: realNow)
  }

  /// Tells the user that the action must wait until the cluster has booted.
  mutating func sayBooting() { say(SessionEvent.bootingNotice) }

  /// Opens a warning or error in a popup if it is too long for the notice line. The next key closes
  /// it.
  package mutating func openLongNotice() {
    guard let notice, notice.role == .error || notice.role == .warn, screenSize.width > 2,
      !hasTerminal,
      TextWidth.of(notice.text) > screenSize.width - 2
    else { return }
    overlays.append(MessageSheet(notice.text, notice.role))
  }
}
