/// The real kubectl's flags for a verb, including those that are not simulated.
struct KubectlFlags {
  /// The command name, such as `rollout status`; empty for a bare `kubectl`.
  let command: String
  private let verb: String
  let taken: [Substring]
  private let others: [Substring]

  init(of command: String) {
    self.command = command
    let verb = String(command.prefix { $0 != " " })
    self.verb = verb
    let row = Self.table.last { (command + " ").hasPrefix($0.command + " ") }
    (taken, others) = (row?.taken ?? [], row?.others ?? [])
  }

  /// Whether `-o` is that of `ObjectPrinter`. The other verbs have formats of their own.
  var printsObjects: Bool {
    taken.contains("output")
      && !["api-resources", "config", "delete", "get", "version"].contains(verb)
  }

  /// The error if the flag is not accepted, or nil.
  func refusal(of name: String, written: String) -> KubectlProblem? {
    if Self.everywhere.contains(name) || taken.contains(name[...]) { return nil }
    if printsObjects, ["show-managed-fields", "template"].contains(name) { return nil }
    guard others.contains(name[...]) || Self.otherwise.contains(name) else {
      return problem("unknown \(written)")
    }
    let words = command.isEmpty ? "" : " " + command
    return .unsimulated("kubectl\(words) --\(name)", "`kubectl help\(words)` tells what is")
  }

  /// A flag error, followed by a pointer to the command's help (`templater.FlagErrorFunc`).
  func problem(_ message: String) -> KubectlProblem {
    let words = command.isEmpty ? "" : " " + command
    return KubectlProblem(message: "error: \(message)\nSee 'kubectl\(words) --help' for usage.")
  }

  /// The long name of a short flag.
  func name(of letter: Character) -> String? {
    switch letter {
    // `-l` sets labels for `expose` and `run`, and is a selector for other verbs.
    case "l": verb == "expose" || verb == "run" ? "labels" : "selector"
    case "i": verb == "delete" ? "interactive" : "stdin"
    case "c" where ["attach", "cp", "debug", "exec", "logs"].contains(verb): "container"
    case "f" where verb == "logs": "follow"
    case "p" where verb == "logs": "previous"
    case "e": command == "set env" ? "env" : nil
    // `-r` means `--replicas` only for `create`.
    case "r" where verb != "create": nil
    default: Self.letters.first { $0.letter == letter }?.name
    }
  }

  /// The implied value of a flag given without one; nil if a value is required.
  func impliedValue(of name: String) -> String? {
    switch name {
    case "dry-run": DryRun.unchanged
    case "cascade": "background"
    case "validate": "strict"
    default: isSwitch(name) ? "true" : nil
    }
  }

  private func isSwitch(_ name: String) -> Bool {
    // `--raw` is a boolean for `config view`, and takes a path for other verbs.
    if name == "raw" { return verb == "config" }
    if Self.ownSwitches[verb]?.contains(name) == true { return true }
    return Self.switches.contains(name) || Self.globalSwitches.contains(name)
  }

  /// Whether the next word is this flag's value. Before the verb, only global flags are recognized
  /// (`cobra.stripFlags`).
  func takesNextWord(_ word: String) -> Bool {
    guard !word.contains("=") else { return false }
    let isLong = word.hasPrefix("--")
    guard isLong || word.count == 2, let letter = word.last else { return false }
    guard let name = isLong ? String(word.dropFirst(2)) : name(of: letter) else { return true }
    return verb.isEmpty ? !Self.globalSwitches.contains(name) : impliedValue(of: name) == nil
  }

  var isCreateCommand: Bool { verb == "create" }

  /// A flag as pflag names it: `-w, --watch`.
  func shown(_ name: String) -> String {
    let letter = Self.letters.first { $0.name == name && self.name(of: $0.letter) == name }?.letter
    return (letter.map { "-\($0), " } ?? "") + "--" + name
  }

  private static let letters: [(letter: Character, name: String)] = [
    ("A", "all-namespaces"), ("L", "label-columns"), ("R", "recursive"), ("c", "containers"),
    ("f", "filename"),
    ("h", "help"), ("k", "kustomize"), ("n", "namespace"), ("o", "output"), ("p", "patch"),
    ("q", "quiet"), ("r", "replicas"), ("s", "server"), ("t", "tty"), ("v", "v"), ("w", "watch"),
  ]

  private static let switches = [
    "all", "all-namespaces", "client", "command", "current", "delete-emptydir-data",
    "disable-eviction", "expose", "flatten", "force", "force-conflicts", "help",
    "global-default", "ignore-daemonsets",
    "ignore-not-found", "list", "minify", "namespaced", "no-headers", "now", "output-patch",
    "overwrite", "quiet",
    "raw", "record", "recursive", "save-config", "server-side", "show-events", "show-kind",
    "show-labels",
    "show-managed-fields", "show-secrets", "wait", "watch", "watch-only",
  ]

  /// Flags that are boolean only for one verb.
  private static let ownSwitches: [String: [String]] = [
    "attach": ["stdin", "tty"], "config": ["embed-certs"],
    "debug": ["attach", "share-processes", "stdin", "tty"],
    "run": ["attach", "privileged", "rm", "stdin", "tty"], "exec": ["stdin", "tty"],
    "top": ["containers"],
    "logs": ["all-containers", "all-pods", "follow", "prefix", "previous", "timestamps"],
  ]

  /// The global boolean flags.
  private static let globalSwitches = [
    "disable-compression", "insecure-skip-tls-verify", "match-server-version", "warnings-as-errors",
  ]

  /// The accepted global flags. Some, such as `--cache-dir`, have no effect here.
  private static let everywhere = [
    "help", "namespace", "context", "as", "as-group", "as-uid", "token", "cache-dir",
    "disable-compression", "insecure-skip-tls-verify",
    "log-flush-frequency", "request-timeout", "server", "v", "vmodule",
  ]

  /// Common flags that are not simulated: mostly connection, authentication and output options.
  private static let otherwise = [
    "allow-missing-template-keys", "as-user-extra",
    "certificate-authority", "client-certificate", "client-key", "cluster", "kubeconfig", "kuberc",
    "match-server-version",
    "password", "profile", "profile-output", "show-managed-fields", "template",
    "tls-server-name", "user", "username", "warnings-as-errors",
  ]
}
