import Basics
import Explain
import Inspection
import KubeAPI
import Lessons
import Story
import TerminalCore

/// What a screen may read. The dashboard fills it in, and like `ClusterView` it lasts for one frame or
/// key.
package final class ScreenContext {
  package let cluster: ClusterView
  /// All that this context draws shares one reading.
  package private(set) lazy var facts: ClusterFacts = cluster.facts
  package let rows: PaneRows
  package let screen: ScreenID
  package let focus: Pane
  package var filter: String = ""
  package var isZoomed: Bool = false
  package var isBig: Bool = false
  package var hasOverlay: Bool = false
  /// The rows that the command log takes from the view.
  package var dockRows: Int = 0
  /// The user's command, if the actions pane shows it. One that waits keeps to about so many rows.
  package var commandRows: (_ rows: Int, Glyphs) -> [TextRun] = { _, _ in [] }
  /// Whether the overview is a picture. Other screens with two layouts open in the same one.
  package var prefersPictures: Bool = false
  /// Whether time is stopped or slow enough to follow single messages.
  package var isSlow: Bool = false
  /// Whether Esc has something to close or stop before it leaves a screen.
  package var hasSomethingToClose: Bool = false
  /// The step of the guided pace that is lit, and the first one that has not been shown yet.
  package var step: Step?
  package var firstUnshownStep: TraceID?
  /// What the last command in a task's terminal did. It stays lit while no other step is.
  package var keptStep: Step?
  /// The pass that the user has just run.
  @Shared package var pass: OpenedPass? = nil
  /// How far the lit step's message, or the hop's, has travelled, in thousandths.
  package var stepProgress: Int = 1000
  /// Whether the overview's picture has the users' bar.
  package var hasRoomForUsers: Bool = false
  /// Nil while it would give away the answer to a question.
  package var next: NextWords?
  /// The user's command, while it goes on changing the cluster.
  package var runningCommand: String?
  package var rules: ViewRules = ViewRules()
  package var parts: PictureParts = .overview
  /// When the lesson last saved a snapshot before the scene's timeline began.
  package var earlierSnapshot: Tick?
  /// The latest story's samples, whether or not it has cost anything.
  package var storyChart: () -> Chart? = { nil }
  /// The same if it has cost something, and whether that story is over.
  @Shared package var chart: Chart? = nil
  package var hasEnded: Bool = false
  /// The key that opens it.
  package var chartKey: Key?
  /// Whether a step is held on the screen.
  package var isReadingStep: Bool = false
  /// What a lesson's scene has cost, once it has played.
  package var sceneEndings: [SceneEnding] = []
  /// What a stage's close-up needs beside the present.
  package var closeUp: () -> CloseUpFacts = { CloseUpFacts() }
  package var isBooting: Bool = false
  package var track: TimeTrack = TimeTrack()
  /// The machines whose loss takes something down, according to what-if.
  package var criticalMachines: Set<String> = []
  /// When the setup ended.
  package var openedAt: Tick?
  /// The connected external clients, from the longest form to the shortest.
  package var clientLabels: [String] = []
  package var hasClients: Bool = false
  /// The parts of a scene's focus, while they are being brought into sight.
  package var soughtFocus: [SceneFocus] = []
  /// Where the last frame drew things.
  package var geometry: ScreenGeometry = ScreenGeometry()
  /// The object that the selected row is about.
  package var selectedObject: () -> ObjectReference? = { nil }
  /// The title and lines of a pod's details.
  package var podDetails: (UID) -> (title: String, lines: [SheetLine]) = { _ in ("", []) }

  /// The hop that slow motion shows, and the Service that its request goes to.
  package var hop: SlowMotion.Hop?
  package var calledService: ObjectReference?
  /// The same screen, about another cluster.
  package let showing: (OtherCluster) -> ScreenContext

  package init(
    _ cluster: ClusterView, rows: PaneRows, screen: ScreenID, focus: Pane,
    showing: @escaping (OtherCluster) -> ScreenContext
  ) {
    self.cluster = cluster
    self.rows = rows
    self.screen = screen
    self.focus = focus
    self.showing = showing
  }

  package var snapshot: Snapshot { _read { yield rows.snapshot } }
  func isUnderstood(_ text: String) -> Bool {
    Glossary.terms(in: text, among: rules.unknownTerms).isEmpty
  }

  package var observation: Observation { _read { yield rows.snapshot.observation } }
  /// When the snapshot was read. Countdowns go by it, so that a frame stays the same until the next.
  package var now: Tick { observation.now }
  var masters: [String] { rows.snapshot.masters }
  var selectedRow: RowID? { rows.selected(in: focus) }
  /// The machine that is selected, or that runs the selected component.
  var selectedMachine: String? {
    switch selectedRow {
    case .node(let name)?, .control(_, let name)?: name
    default: nil
    }
  }

  func selectedRow(in pane: Pane) -> RowID? { rows.selected(in: pane) }
  func picture(after last: ClusterPicture?) -> ClusterPicture {
    ClusterPicture(
      facts, observation, waits: next != nil && parts.has(.nodeStatus) ? snapshot.health.waits : [],
      after: last)
  }

  func cursor(_ pane: Pane) -> PaneCursor { rows.cursors[pane] }
}
