/// One screen's model, keys and drawing. Its settings are a field of `ViewState`.
protocol ScreenPresenter: Sendable {
  /// Called before the screen opens, while the previous screen's selection is still current.
  func willOpen(_ state: inout AppState)
  /// Reads the screen's rows from the world.
  func read(_ state: inout AppState) -> any ViewModel
  /// Returns false to leave the intent to the shared reducer.
  func handle(_ intent: Intent, _ state: inout AppState) -> Bool
  /// The footer's label for one of the screen's own keys, or nil if the key does nothing now.
  func hint(for intent: Intent, _ state: AppState) -> String?
  func render(_ canvas: inout Canvas, layout: ScreenLayout)
}

extension ScreenPresenter {
  func willOpen(_ state: inout AppState) {}
  func handle(_ intent: Intent, _ state: inout AppState) -> Bool { false }
  func hint(for intent: Intent, _ state: AppState) -> String? { nil }
}

extension Screen {
  var presenter: any ScreenPresenter {
    switch self {
    case .overview: OverviewPresenter()
    case .topology: TopologyPresenter()
    case .nodes: NodesPresenter()
    case .pods: PodsPresenter()
    case .etcd: EtcdPresenter()
    case .control: ControlPresenter()
    case .network: NetworkPresenter()
    case .trace: TracePresenter()
    case .next: NextPresenter()
    case .beliefs: BeliefsPresenter()
    case .resources: ResourcesPresenter()
    }
  }
}

extension Intent {
  /// -1 for a move to the left, 1 for a move to the right.
  var horizontalStep: Int? {
    switch self {
    case .move(.left): -1
    case .move(.right): 1
    default: nil
    }
  }
}
