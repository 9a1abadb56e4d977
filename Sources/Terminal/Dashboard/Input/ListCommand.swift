import Engine
import KubeAPI
import Screens
import SessionInterface

/// A kind alone on the command line, as k9s has it: `:deploy`, `:svc kube-system`, `:pods -A`,
/// `:po /web` or `:po app=web`.
struct ListCommand {
  private(set) var settings: ListSettings
  private(set) var selector: String?
  private var words: String = ""

  var filter: String { selector.map { "-l " + $0 } ?? words }

  /// k9s's names for kinds, where kubectl has none as short.
  private static let kindAliases: [String: String] = [
    "dp": "deployments", "sec": "secrets", "jo": "jobs", "cr": "clusterroles",
    "crb": "clusterrolebindings", "ro": "roles", "rb": "rolebindings", "np": "networkpolicies",
  ]

  static func kind(named word: String, in registry: ResourceRegistry) -> ResourceKind? {
    guard !CommandVocabulary.kubectlVerbs.contains(word) else { return nil }
    return registry.kind(commandLineName: word)
      ?? kindAliases[word].flatMap(registry.kind(commandLineName:))
  }

  static func usage(of word: String, _ kind: ResourceKind) -> String {
    let scope = kind.isNamespaced ? " [NAMESPACE | -A]" : ""
    return "usage: \(word)\(scope) [/FILTER | LABEL=VALUE], or get \(kind.plural) ARGUMENTS"
  }

  /// Nil if the arguments make no sense.
  init?(_ kind: ResourceKind, arguments: [String], usualNamespace: String) {
    settings = ListSettings(kind.storedVersion ?? kind, namespace: usualNamespace)
    var rest = arguments[...]
    var hasNamespace = false
    while let word = rest.popFirst() {
      switch word {
      case "-n" where !rest.isEmpty, "--namespace" where !rest.isEmpty: continue
      case "-A", "--all-namespaces", "all": settings.showsOthers = true
      case "-l", "--selector":
        guard let labels = rest.popFirst() else { return nil }
        selector = labels
      case _ where word.hasPrefix("/"):
        selector = nil
        words = ([String(word.dropFirst())] + rest).joined(separator: " ")
        rest = []
      case _ where word.hasPrefix("-"): return nil
      case _ where word.contains("="): selector = word
      case _ where kind.isNamespaced && !hasNamespace:
        settings.namespace = word
        hasNamespace = true
      default: return nil
      }
    }
  }
}

extension AppState {
  /// Opens a live list. Returns false if the first word is not a kind.
  mutating func submitList(_ words: [String]) -> Bool {
    guard isOnCall || !isBlind, let word = words.first,
      let kind = ListCommand.kind(named: word, in: timeline.world.registry)
    else { return false }
    let command = ListCommand(
      kind, arguments: Array(words.dropFirst()), usualNamespace: status.commands.namespace)
    // The list reads etcd directly, so during a drill it must go dark when kubectl does.
    let isDark = isOnCall && !OnCall(context: layerContext).isAPIAnswering
    if !kind.definition.verbs.contains("watch") {
      send(.run("get " + kind.plural))
    } else if let command, isDark {
      let selector = command.selector.map { " -l '\($0)'" } ?? ""
      show(.overview)
      send(.run(command.settings.command + selector))
    } else if let command {
      while !overlays.isEmpty, status.commands.queue.lines.isEmpty { back() }
      openList(command.settings, filter: command.filter, isDeeper: false)
      if showsTerminal, !hasTerminal { modes.terminal.isFocused = false }
    } else {
      say(ListCommand.usage(of: word, kind), .warn)
    }
    return true
  }

  mutating func openList(_ settings: ListSettings, filter: String = "", isDeeper: Bool) {
    var settings = settings
    settings.isPrinted = isOnCall
    var list = self[ResourcesScreen.self]
    list.open(settings, isDeeper: isDeeper, from: ScreenContext(self))
    self[ResourcesScreen.self] = list
    cursors[.resources] = PaneCursor()
    show(.resources)
    self.filter = filter
    selectOpeningRow()
  }
}
