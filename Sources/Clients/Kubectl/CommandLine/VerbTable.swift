import Basics
import KubeAPI
import Manifests

/// The flags that act in the same way for every verb.
struct CommonOptions: Sendable {
  /// Whether `--record` is among them.
  var isRecorded: Bool = false
  var verbosity: Int = 0
  var credentials: Credentials?
  var fieldManager: String?
  /// `--server`, as a URL.
  var server: String?
  /// `--request-timeout`; nil for no limit.
  var requestTimeout: Span?
  var printer: ObjectPrinter = ObjectPrinter()
}

extension KubectlInvocation {
  /// All verbs, in the order of `kubectl help`.
  public static let verbs = table.map(\.name)

  public static let rolloutSubcommands = [
    "history", "pause", "restart", "resume", "status", "undo",
  ]

  private struct Entry {
    let name: String
    let summary: String
    typealias Maker = @Sendable (KubectlArguments) throws(KubectlProblem) -> any KubectlVerb
    let make: Maker

    /// The output of `kubectl VERB -h`.
    func help(of command: String) -> String {
      let flags = KubectlFlags(of: command).taken.sorted().map { "--" + $0 }
      return "kubectl \(name): \(summary)\n"
        + (flags.isEmpty ? "" : "Flags: \(flags.joined(separator: " "))\n")
        + "The rest of kubectl's help is not simulated.\n"
    }

    init(_ name: String, _ summary: String, _ make: @escaping Maker) {
      self.name = name
      self.summary = summary
      self.make = make
    }
  }

  private static let table: [Entry] = [
    Entry(
      "create",
      "-f FILE, or deployment, namespace, serviceaccount, configmap NAME, secret generic NAME, "
        + "service clusterip NAME --tcp=80",
      CreateVerb.init),
    Entry(
      "expose", "a Service for a deployment: expose deployment NAME --port=80", ExposeVerb.init),
    Entry("run", "a pod: run NAME --image=nginx; -it and --rm attach to it", AttachVerb.run),
    Entry(
      "set",
      "image deployment/NAME CONTAINER=IMAGE, env deployment/NAME KEY=VALUE, resources "
        + "deployment/NAME --limits=cpu=1, selector service/NAME KEY=VALUE, serviceaccount "
        + "deployment/NAME ACCOUNT", SetVerb.parse),
    Entry(
      "explain", "the fields of a resource: pod.spec.containers, --recursive", ExplainVerb.init),
    Entry(
      "get", "objects; -o wide, yaml, json, name, jsonpath=..., go-template=...; -w follows",
      GetVerb.init),
    Entry("edit", "TYPE NAME, in $KUBE_EDITOR, $EDITOR or vi", EditVerb.init),
    Entry(
      "delete", "TYPE NAME, -l SELECTOR, --all, or -f FILE; waits until they are gone",
      DeleteVerb.init),
    Entry(
      "rollout", "status, history, undo, restart, pause, resume deployment/NAME", RolloutVerb.parse),
    Entry("scale", "deployment NAME --replicas=3, or --all, -l SELECTOR", ScaleVerb.init),
    Entry("autoscale", "deployment NAME --min=1 --max=10 --cpu=50%", AutoscaleVerb.init),
    Entry(
      "config", "contexts, clusters and users: set-context --current --namespace=NAME",
      ConfigVerb.parse),
    Entry("auth", "can-i VERB TYPE, can-i --list, whoami; each with --as USER", AuthVerb.init),
    Entry("cluster-info", "the address of the control plane") {
      (a) throws(KubectlProblem) in try DiscoveryVerb(a, .clusterInfo)
    },
    Entry("top", "node or pod: CPU and memory usage; --containers, --sort-by", TopVerb.init),
    Entry("cordon", "marks a node unschedulable") { (a) throws(KubectlProblem) in
      try CordonVerb(a, isCordon: true)
    },
    Entry("uncordon", "marks it schedulable") { (a) throws(KubectlProblem) in
      try CordonVerb(a, isCordon: false)
    },
    Entry("drain", "empties a node, for maintenance", DrainVerb.init),
    Entry("taint", "nodes NAME KEY=VALUE:EFFECT, or KEY:EFFECT-", TaintVerb.init),
    Entry("describe", "an object with its events, in detail", DescribeVerb.init),
    Entry("logs", "POD, TYPE/NAME or -l SELECTOR; -c, -f, --previous, --tail", LogsVerb.init),
    Entry("exec", "POD -- COMMAND: runs a command in a container", ExecVerb.init),
    Entry("attach", "POD -it: connects to a running container", AttachVerb.attach),
    Entry(
      "debug", "POD or node/NAME -it --image=busybox; --target, --copy-to, --set-image",
      DebugVerb.init),
    Entry("cp", "FILE POD:PATH, or POD:PATH FILE", CopyVerb.init),
    Entry("port-forward", "POD or TYPE/NAME LOCAL:REMOTE", PortForwardVerb.init),
    Entry("certificate", "approve or deny a CertificateSigningRequest", CertificateVerb.init),
    Entry(
      "events", "events by time; --for TYPE/NAME, --types Warning; -w follows",
      EventsVerb.init),
    Entry("diff", "-f FILE or FOLDER: what applying it would change", DiffVerb.init),
    Entry(
      "apply", "-f FILE or FOLDER: creates or updates the objects; --server-side", ApplyVerb.parse),
    Entry("patch", "TYPE NAME -p PATCH [--type merge|strategic|json]", PatchVerb.init),
    Entry(
      "replace", "-f FILE: replaces existing objects; --force deletes and recreates them",
      ReplaceVerb.init),
    Entry(
      "wait", "TYPE NAME --for=condition=Ready, delete, create or jsonpath=...; --timeout=30s",
      WaitVerb.init),
    Entry("label", "TYPE NAME KEY=VALUE, or KEY-") { (a) throws(KubectlProblem) in
      try LabelVerb(a, .label)
    },
    Entry("annotate", "TYPE NAME KEY=VALUE, or KEY-") { (a) throws(KubectlProblem) in
      try LabelVerb(a, .annotation)
    },
    Entry("api-resources", "the resource types, with their short names") {
      (a) throws(KubectlProblem) in try DiscoveryVerb(a, .resources)
    },
    Entry("api-versions", "the API groups and versions") {
      (a) throws(KubectlProblem) in try DiscoveryVerb(a, .versions)
    },
    Entry("version", "the client and server versions; -o yaml, json", VersionVerb.init),
  ]

  static func parse(
    _ line: [String], isInteractive: Bool, context: KubectlContext, options: inout CommonOptions
  ) throws(KubectlProblem) -> any KubectlVerb {
    guard let first = line.first, !["--help", "-h"].contains(first) else { return HelpVerb(help) }
    let command = CommandPath(line)
    guard !command.name.isEmpty else {
      // Flags without a command can still be invalid, as in `kubectl --version`.
      _ = try KubectlArguments(line, of: "", in: context)
      return HelpVerb(help)
    }
    let verb = command.words[0]
    if verb == "help" {
      let topic = command.words.dropFirst().first { !$0.hasPrefix("-") }
      guard let topic else { return HelpVerb(help) }
      return HelpVerb(try entry(topic).help(of: CommandPath(Array(command.words.dropFirst())).name))
    }
    if verb == "kustomize" { throw KubectlArguments.kustomization(command.words.dropFirst().first) }
    let entry = try entry(verb, behind: first)
    // Reject unsimulated commands before parsing their flags, which are unknown here.
    if let refusal = Unsimulated.refusal(of: command.words) {
      throw refusal
    }
    var arguments = try KubectlArguments(
      Array(command.words.dropFirst()), of: command.name, in: context)
    arguments.isInteractive = isInteractive
    if arguments.resolvePaths(in: context.files).contains("-"), isInteractive,
      !context.files.hasInput
    {
      throw KubectlProblem(message: "error: standard input is the keyboard here; name a file")
    }
    options.isRecorded = arguments["record"] != nil
    options.fieldManager = arguments.nonEmpty("field-manager")
    options.server = arguments.server
    options.requestTimeout = arguments.requestTimeout
    options.verbosity = arguments["v"].flatMap { Int($0) } ?? 0
    if !arguments.isSet("help"), let raw: RawVerb = try RawVerb(arguments) { return raw }
    options.credentials = try arguments.credentials()
    if arguments.isSet("help") { return HelpVerb(entry.help(of: command.name)) }
    if KubectlFlags(of: command.name).printsObjects {
      options.printer = try ObjectPrinter(arguments)
    }
    if command.name == "create job", let source: String = arguments.nonEmpty("from") {
      return try JobFromCronJobVerb(from: source, arguments)
    }
    return command.name == "create token"
      ? try CreateTokenVerb(arguments) : try entry.make(arguments)
  }

  /// - Parameter first: the first word of the command line.
  private static func entry(
    _ verb: String, behind first: String = ""
  ) throws(KubectlProblem) -> Entry {
    if let entry = table.first(where: { $0.name == verb }) { return entry }
    if let refusal = Unsimulated.refusal(ofVerb: verb) { throw refusal }
    // kubectl assumes that an unknown verb is a plugin.
    guard !first.hasPrefix("-") else {
      throw KubectlProblem(message: "Error: flags cannot be placed before plugin name: \(first)")
    }
    throw KubectlProblem(
      message: "error: unknown command \"\(verb)\" for \"kubectl\"" + suggestions(for: verb))
  }

  /// Whether kubectl has something to say about the word, other than that it is unknown.
  package static func mayBeVerb(_ word: String) -> Bool {
    word.hasPrefix("-") || Unsimulated.refusal(ofVerb: word) != nil
      || !suggestions(for: word).isEmpty
  }

  /// Suggests verbs that resemble an unknown one (`cobra.Command.SuggestionsFor`).
  private static func suggestions(for word: String) -> String {
    let typed = word.lowercased()
    let meant = verbs.filter { verb in
      verb.hasPrefix(typed) || typed.editDistance(to: verb) <= 2
        || otherNames.contains { $0.verb == verb && $0.names.contains(typed) }
    }
    guard !meant.isEmpty else { return "" }
    return "\n\nDid you mean this?\n" + meant.map { "\t" + $0 }.joined(separator: "\n")
  }

  /// Other tools' names for each verb, used for suggestions.
  private static let otherNames: [(verb: String, names: [String])] = [
    ("get", ["list", "ls"]), ("delete", ["remove", "rm"]), ("describe", ["inspect"]),
    ("top", ["stats"]),
  ]

  private static var help: String {
    let lines = table.map { "  \($0.name)\t\($0.summary)\n" }.joined()
    return "kubectl controls the simulated cluster. Commands:\n" + TabText.aligned(lines)
      + "\nCommon flags: -n NAMESPACE, -A (all namespaces), -l SELECTOR, -o FORMAT\n"
  }
}

extension APIObject {
  /// The object's name in kubectl's success messages: `deployment.apps/web`.
  var printedName: String { kind.printed(metadata.name) }
}

extension ResourceKind {
  /// How kubectl names an object of this kind.
  func printed(_ name: String) -> String {
    (group.isEmpty ? singular : singular + "." + group) + "/" + name
  }
}
