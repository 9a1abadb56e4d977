import Inspection
import KubeAPI
import Session

struct ResourceSettings: Sendable {
  var kind: ResourceKind = .deployment
  var namespace: String = "default"
  var showsAllNamespaces: Bool = false
  var isWide: Bool = false
  var skippedColumns: Int = 0
  /// Where Esc returns to.
  var previous: Screen = .overview

  var title: String {
    kind.isNamespaced
      ? "\(kind.plural) in \(showsAllNamespaces ? "all namespaces" : namespace)" : kind.plural
  }

  /// The kubectl command that prints the same list.
  var command: String { "get \(kind.plural) " + (showsAllNamespaces ? "-A" : "-n " + namespace) }

  var columnCount: Int { ResourceTable(kind, [], isWide: isWide, now: .powerOn).headings.count }
}

struct ResourcesPresenter: ScreenPresenter {
  func read(_ state: inout AppState) -> any ViewModel {
    ResourceList(state.timeline.world, state.views.resources, RowFilter(state.filter))
  }

  func handle(_ intent: Intent, _ state: inout AppState) -> Bool {
    let settings: ResourceSettings = state.views.resources
    switch intent {
    case .arrange: state.views.resources.showsAllNamespaces.toggle()
    case .columns:
      state.views.resources.isWide.toggle()
      state.views.resources.skippedColumns = 0
    case .move:
      guard let step: Int = intent.horizontalStep else { return false }
      state.views.resources.skippedColumns = max(
        min(settings.skippedColumns + step, settings.columnCount - 2), 0)
    case .back where state.filter.isEmpty && !state.commandLog.isVisible && state.seek == nil:
      state.show(settings.previous)
    default: return false
    }
    state.readModel()
    return true
  }

  func hint(for intent: Intent, _ state: AppState) -> String? {
    let settings: ResourceSettings = state.views.resources
    switch intent {
    case .arrange where settings.kind.isNamespaced:
      return settings.showsAllNamespaces ? "One namespace" : "All namespaces"
    case .columns: return settings.isWide ? "Narrow" : "Wide"
    default: return nil
    }
  }

  func render(_ canvas: inout Canvas, layout: ScreenLayout) {
    guard let list = canvas.state.model as? ResourceList else { return }
    ResourcesScreen(list: list, settings: canvas.state.views.resources).render(
      &canvas, in: layout.main)
  }
}

extension AppState {
  /// `:deploy`, `:svc kube-system`, `:pods -A`. Returns false if the first word is not a kind.
  mutating func openResourceList(_ words: [String]) -> Bool {
    guard let name: String = words.first, !CommandVocabulary.kubectlVerbs.contains(name),
      let kind: ResourceKind = timeline.world.registry.kind(commandLineName: name)
    else { return false }
    // Kinds that cannot be watched have no live list, so run `get` once.
    guard kind.definition.verbs.contains("watch") else {
      send(.run("get " + name))
      return true
    }
    var settings: ResourceSettings = ResourceSettings(
      kind: kind.storedVersion ?? kind, namespace: session.defaultNamespace)
    let scope: [String] = Array(words.dropFirst().drop { $0 == "-n" || $0 == "--namespace" })
    switch scope {
    case []: break
    case ["-A"], ["--all-namespaces"], ["all"]: settings.showsAllNamespaces = true
    case _ where scope.count == 1 && kind.isNamespaced && !scope[0].hasPrefix("-"):
      settings.namespace = scope[0]
    default:
      say(
        "usage: \(name)\(kind.isNamespaced ? " [NAMESPACE | -A]" : ""), or get \(name) ARGUMENTS",
        .warn)
      return true
    }
    settings.previous = screen == .resources ? views.resources.previous : screen
    while !overlays.isEmpty, queuedLines.isEmpty { back() }
    views.resources = settings
    cursors[Pane.resources.rawValue] = PaneCursor()
    show(.resources)
    filter = ""
    return true
  }
}
