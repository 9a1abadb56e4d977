import Engine
import KubeAPI
import Screens
import Session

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
    settings.previous = screen == .resources ? self[ResourcesScreen.self].settings.previous : screen
    while !overlays.isEmpty, !session.jobs.hasQueuedLines { back() }
    self[ResourcesScreen.self].settings = settings
    cursors[.resources] = PaneCursor()
    show(.resources)
    filter = ""
    return true
  }
}
