import Basics
import Engine
import Inspection
import KubeAPI
import Session
import TerminalCore
import Widgets

/// Everything the dashboard knows: the world on its timeline, and what a person sees of it.
///
/// `reduce` turns a key into view changes and session commands, `handle` also runs those commands,
/// and `MainScreen.render` draws the result.
public struct AppState: Sendable {

  struct Notice: Sendable, Hashable {
    var text: String
    var role: Role
    /// Real microseconds.
    var since: UInt64
    /// It tells of one message, timer or reconcile, with all the names in it.
    var isSmallStep = false
  }

  var session: ClusterSession
  /// What the reducer has asked of the session so far.
  var commands: [SessionCommand] = []
  var snapshot: Snapshot
  /// The last key led to where the program's own set-up ends, and what lies before was told: the
  /// same key again insists.
  var wasToldOfSetup = false
  /// Nobody has pressed a key yet: it is said what this is.
  var isNew = true

  /// The view that is open.
  public internal(set) var screen = Screen.overview
  public internal(set) var focus = Pane.nodes
  /// How the views' lists are arranged.
  var views = ViewState()
  /// What the open view reads off the world.
  var model: any ViewModel = PlainModel()
  /// The revision that an object's others are compared with.
  var diffBase: DiffBase?
  var isZoomed = false
  var cursors: [PaneCursor] = Array(repeating: PaneCursor(), count: Pane.allCases.count)
  var overlays: [Overlay] = []
  var prompt: TextInput?
  var promptKind = PromptKind.command
  /// All that stands in the line at the bottom is selected: what is typed next replaces it.
  var isPromptSelected = false
  /// What the path on the command line may become, where a file is wanted.
  var fileChoices: [String] = []
  /// The completions that Tab and the arrow keys are stepping through.
  var completionCycle: CompletionCycle?
  /// Pasted commands that wait for Enter.
  var pastedLines: [String] = []
  /// Submitted commands that wait for the one before.
  var queuedLines: [String] = []
  var commandLog: CommandLog = CommandLog()
  /// What counts as which key.
  var keys = KeyTable()
  /// What the program is to do outside, in order.
  var effects: [Effect] = []
  /// Drawn for people far away.
  public internal(set) var isBig = false
  /// Where the help was asked for, and what narrows it.
  var helpContext = KeyMap.Context.main
  var helpFilter = ""
  var history: [String] = []
  var notice: Notice?
  var narration: NarrationState = NarrationState()
  public internal(set) var themeName: String
  let themeNames: [String]
  /// Where things were drawn last; for pages and clicks.
  var geometry = ScreenGeometry()
  /// The mouse was pressed on the timeline: what it does until it is pressed again moves time.
  var isScrubbing = false

  /// The size drawn last, in cells.
  var screenSize = (width: 0, height: 0)
  /// Real microseconds at the last `advance`.
  var realNow: UInt64 = 0
  var lastRefresh: UInt64 = 0
  var lastSheetUpdate: UInt64 = 0

  /// How the dashboard begins.
  @dynamicMemberLookup
  public struct Options: Sendable {
    public var session: ClusterSession.Options = ClusterSession.Options()
    public var themeName = "dark"
    public var themeNames: [String] = []
    public var keys = KeyTable()
    public var isBig = false
    /// Lines typed before.
    public var history: [String] = []
    public init() {}

    public subscript<Value>(dynamicMember path: WritableKeyPath<ClusterSession.Options, Value>)
      -> Value
    {
      get { session[keyPath: path] }
      set { session[keyPath: path] = newValue }
    }
  }

  public init(_ options: Options) {
    session = ClusterSession(options.session)
    snapshot = Snapshot(session.timeline.world)
    themeName = options.themeName
    themeNames = options.themeNames
    keys = options.keys
    isBig = options.isBig
    history = options.history
    // The first worker is what the first suggestion is about.
    let worker = snapshot.observation.nodes.first { $0.isWorker }
    if let worker { cursors[Pane.nodes.rawValue].id = .node(worker.name) }
    settleCursors()
  }

  var observation: Observation { snapshot.observation }
  /// The lines typed on the command line, the oldest first.
  public var commandHistory: [String] { history }

  mutating func say(_ text: String, _ role: Role = .info) {
    notice = Notice(text: text, role: role, since: realNow)
  }

  /// What takes a cluster has to wait for one.
  mutating func sayBooting() { say(ClusterSession.bootingNotice) }

  /// A refusal that is longer than its line, opened in full; the next key closes it.
  mutating func openLongNotice() {
    guard let notice, notice.role == .error || notice.role == .warn, screenSize.width > 2,
      TextWidth.of(notice.text) > screenSize.width - 2
    else { return }
    openSheet(.message, "Message", [SheetLine(notice.text, notice.role)])
  }
}
