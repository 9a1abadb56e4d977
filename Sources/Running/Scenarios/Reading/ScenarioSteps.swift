import FileAccess
import Basics
import ContainerModel
import Engine
import KubeAPI
import Kubectl
import Manifests

/// Parses a scenario's `timeline:` section. Each step is a verb with optional sibling fields.
extension ScenarioParser {
  /// The key that identifies a step's type.
  private enum Verb: String, CaseIterable {
    case apply, kubectl, ssh, fail, heal, kill, wait, until, expect, why
    /// These verbs are used by recordings.
    case reach, fault, request, message, client, terminal, login, files
    case etcdClients, etcdctl, etcdutl, etcd
    case addNode, removeNode, load, hangUp, takeOver, handBack

    static var names: String { allCases.map(\.rawValue).joined(separator: ", ") }

    /// The sibling fields allowed with this verb, in addition to `at` and `events`.
    var siblingKeys: [String] {
      switch self {
      case .apply, .kubectl: ["exitCode", "output"] + ScenarioParser.timeWords
      case .etcdctl, .etcdutl, .etcd:
        ["exitCode", "output", "input"] + ScenarioParser.timeWords
      case .ssh: ["run", "exitCode", "output"] + ScenarioParser.timeWords
      case .fail: ["how", "count"] + Fault.Effect.namesWithArgument
      case .until, .expect: ScenarioParser.timeWords
      case .why: ["says", "neverSays"]
      case .reach: ["digest"]
      case .load: ["rate"]
      case .etcdClients: ["seed"]
      case .heal, .kill, .fault, .request, .hangUp, .client, .terminal, .login, .files: ["command"]
      case .wait, .message, .addNode, .removeNode, .takeOver, .handBack: []
      }
    }
  }

  func step(_ tree: YAMLTree) throws(ManifestProblem) -> ScenarioStep {
    guard case .object = tree.json, let first = tree.fields.first else {
      throw problem(tree, "expected a step: one of \(Verb.names)")
    }
    guard let verb = Verb(rawValue: first.key) else {
      throw problem(first.place, "unknown step \"\(first.key)\"; expected \(Verb.names)")
    }
    try checkCompanions(of: verb, in: tree)
    var step = ScenarioStep(try action(verb, first.tree, beside: tree), source: source(tree))
    step.at = try optional(verb == .reach ? first.tree : tree["at"], span).map { .zero + $0 }
    if let events = tree["events"] { step.events = UInt64(try integer(events, 0...Int.max)) }
    if let command: YAMLTree = tree["command"] {
      step.command = try recorded(command) { json throws(RecordingProblem) in
        try tables.commands.decode(json)
      }
    }
    step.begins = try optional(tree["action"], text)
    if let failed = tree["failed"] {
      step.failed = (failed.json.arrayValue ?? []).compactMap(\.integerValue).map(
        Int.init(clamping:))
    }
    step.files = files
    step.expectedOutput = try optional(tree["output"], text)
    step.timeout = try limit(tree, first.tree)
    if let count = tree["count"] { step.count = try integer(count, 1...1_000_000) }
    return step
  }

  private func whyCheck(_ value: YAMLTree, beside step: YAMLTree) throws(ManifestProblem)
    -> ScenarioStep.WhyCheck
  {
    let parts = try text(value).split(separator: "/").map(String.init)
    guard parts == ["cluster"] || (2...3).contains(parts.count) else {
      throw problem(value, "expected cluster, KIND/NAME or KIND/NAMESPACE/NAME")
    }
    var check = ScenarioStep.WhyCheck()
    if parts.count > 1 {
      check.object = (
        parts[0],
        ObjectKey(namespace: parts.count == 3 ? parts[1] : "default", name: parts[parts.count - 1])
      )
    }
    for (key, list) in [("says", \ScenarioStep.WhyCheck.says), ("neverSays", \.neverSays)] {
      guard let tree = step[key] else { continue }
      for item in tree.json.arrayValue == nil ? [tree] : tree.items {
        check[keyPath: list].append(try text(item))
      }
    }
    guard !check.says.isEmpty || !check.neverSays.isEmpty else {
      throw problem(step, "a why step needs says or neverSays: words of the answer")
    }
    return check
  }

  private func checkCompanions(of verb: Verb, in step: YAMLTree) throws(ManifestProblem) {
    let known = verb.siblingKeys
    for field in step.fields.dropFirst()
    where !known.contains(field.key) && !["at", "events", "action", "failed"].contains(field.key) {
      throw problem(
        field.place,
        "unknown field \"\(field.key)\" beside \(verb.rawValue)"
          + (known.isEmpty ? "" : "; expected \(known.joined(separator: ", "))"))
    }
  }

  /// - Parameter value: the value under the verb's key.
  /// - Parameter step: the whole step, including the verb's sibling fields.
  private func action(
    _ verb: Verb, _ value: YAMLTree, beside step: YAMLTree
  ) throws(ManifestProblem) -> ScenarioStep.Action {
    switch verb {
    case .apply: return .apply(try manifests(value), exitCode: try exitCode(step))
    case .kubectl:
      let line = try text(value)
      if let why = KubectlInvocation.shellProblem(in: line) { throw problem(value, why) }
      return .kubectl(ShellWords.split(ofStep: line), exitCode: try exitCode(step))
    case .etcdctl, .etcdutl, .etcd:
      let words = [verb.rawValue] + ShellWords.split(ofStep: try text(value))
      let code = try exitCode(step)
      return .etcdctl(words, input: try optional(step["input"], text), exitCode: code)
    case .ssh:
      guard let command = try optional(step["run"], text), !command.isEmpty else {
        throw problem(step, "an ssh step needs run: a shell command")
      }
      return .ssh(host: try text(value), command: command, exitCode: try exitCode(step))
    case .login:
      try check(
        value, ["host", "terminal", "command", "tty", "editor", "reads", "files", "shares"])
      return .input(.ssh(NodeLogin(recorded: value.json)))
    case .files:
      try check(value, ["updates", "downloads", "searches", "settles", "home", "forgetsSearches"])
      return .input(.files(FileDelivery(recorded: value.json)))
    case .fail: return .fail(try fault(value, beside: step))
    case .heal: return try text(value) == "all" ? .healAll : .heal(try target(value))
    case .kill:
      guard case .process(let host, let name) = try target(value) else {
        throw problem(value, "expected process/HOST/NAME")
      }
      return .kill(host: host, process: name)
    case .addNode: return .input(.addMachine(try addedMachine(value)))
    case .removeNode: return .input(.removeMachine(name: try text(value)))
    case .load: return .input(.load(try load(value, beside: step)))
    case .takeOver, .handBack:
      guard let role = PlayedRole(rawValue: try text(value)) else {
        let names = PlayedRole.allCases.map(\.rawValue).joined(separator: ", ")
        throw problem(value, "expected one of " + names)
      }
      return .input(.role(role, isTaken: verb == .takeOver))
    case .wait: return .wait(try span(value))
    case .until:
      let timeout = try limit(step, value) ?? ScenarioStep.defaultTimeout
      return .until(try predicate(value), timeout: timeout)
    case .expect:
      let within = try limit(step, value) ?? .zero
      return .expect(try predicate(value), within: within)
    case .why: return .why(try whyCheck(value, beside: step))
    case .etcdClients: return .etcdClients(try etcdClients(value, beside: step))
    case .reach: return .reach(digest: try optional(step["digest"], text))
    case .fault: return .fail(try recordedFault(value))
    case .request: return .request(try recorded(value, RequestCoding.decode))
    case .hangUp: return .input(.hangUp(command: UInt64(try integer(value, 0...Int.max))))
    case .message: return .input(try message(value))
    case .terminal:
      return .input(
        try recorded(value) { json throws(RecordingProblem) in
          .terminal(
            UInt64(clamping: (json.arrayValue ?? []).first?.integerValue ?? 0),
            try TerminalInput(recorded: Array((json.arrayValue ?? []).dropFirst())))
        })
    case .client:
      return .input(
        try recorded(value) { json throws(RecordingProblem) in
          try EtcdCoding.decode(json, snapshots: &tables.snapshots)
        })
    }
  }

  // MARK: Parts of steps

  /// The exit code expected of a command: 0 by default, nil for `any`.
  private func exitCode(_ step: YAMLTree) throws(ManifestProblem) -> Int32? {
    guard let field = step["exitCode"] else { return 0 }
    if field.json == .string("any") { return nil }
    return Int32(try integer(field, 0...255))
  }

  /// A step's time limit, read from the step itself or else from its predicate.
  private func limit(_ step: YAMLTree, _ value: YAMLTree) throws(ManifestProblem) -> Span? {
    for tree in [step, value] {
      for word in Self.timeWords {
        if let field = tree[word] { return try span(field) }
      }
    }
    return nil
  }

  private func load(_ tree: YAMLTree, beside step: YAMLTree) throws(ManifestProblem) -> Load {
    guard let field: YAMLTree = step["rate"] else {
      throw problem(step, "a load step needs rate: requests per second")
    }
    let name: String = try text(tree)
    let rate: Int = try integer(field, Load.rates)
    do throws(FaultProblem) { return Load(try Load.target(name), rate: rate) } catch {
      throw problem(tree, error.message)
    }
  }

  private func etcdClients(
    _ tree: YAMLTree, beside step: YAMLTree
  ) throws(ManifestProblem) -> ScenarioStep.EtcdClientsStep {
    switch try text(tree) {
    case "start": return .start(seed: try optional(step["seed"], seed) ?? 1)
    case "stop": return .stop
    case "judge": return .judge
    default: throw problem(tree, "expected start, stop or judge")
    }
  }

  /// Decodes a value that a recording stores as JSON.
  private func recorded<T>(
    _ tree: YAMLTree, _ decode: (JSONValue) throws(RecordingProblem) -> T
  ) throws(ManifestProblem) -> T {
    do throws(RecordingProblem) { return try decode(tree.json) } catch {
      throw problem(tree, error.message)
    }
  }

  /// Parses a fault in the syntax of the dashboard's `fail` command.
  private func recordedFault(_ tree: YAMLTree) throws(ManifestProblem) -> Fault {
    let words: [String] = ShellWords.split(ofStep: try text(tree))
    do throws(FaultProblem) { return try Fault(words: words) } catch {
      throw problem(tree, error.message)
    }
  }

  /// `[deliver | hold | drop, due in microseconds, order, process]`.
  private func message(_ tree: YAMLTree) throws(ManifestProblem) -> Input {
    guard tree.items.count == 4 else {
      throw problem(tree, "expected [deliver, due, order, process]")
    }
    let id = DeliveryID(
      due: Tick(microseconds: UInt64(try integer(tree.items[1], 0...Int.max))),
      order: try integer(tree.items[2], 0...Int.max),
      process: try integer(tree.items[3], 0...Int.max))
    switch try text(tree.items[0]) {
    case "deliver": return .deliver(id)
    case "hold": return .hold(id)
    case "drop": return .drop(id)
    default: throw problem(tree.items[0], "expected deliver, hold or drop")
    }
  }

  /// Reads a path relative to this file, an inline object, or a list of objects.
  private func manifests(_ tree: YAMLTree) throws(ManifestProblem) -> [ManifestDocument] {
    var documents: [ManifestDocument] = []
    switch tree.json {
    case .string(let path):
      documents = try ManifestReader.read(
        path: Paths.join(Paths.folder(of: file), path), registry: tables.registry, in: files)
    case .array: for item in tree.items { documents += try manifests(item) }
    default: documents = try ManifestReader.objects(in: tree, file: file, registry: tables.registry)
    }
    tables.registry.register(documents)
    return documents
  }

  private func target(_ tree: YAMLTree) throws(ManifestProblem) -> Fault.Target {
    let text = try text(tree)
    let choosing: Fault.Target?
    do throws(SelectorProblem) { choosing = try Fault.Target.choosing(text) } catch {
      throw problem(tree, error.message)
    }
    guard let target = choosing ?? Fault.Target(text) else {
      throw problem(tree, "\(Fault.Target.forms), not \"\(text)\"")
    }
    return target
  }

  private func fault(_ tree: YAMLTree, beside step: YAMLTree) throws(ManifestProblem) -> Fault {
    var fault = Fault(try target(tree))
    if let count = step["count"], fault.target.choice == nil {
      throw problem(
        count, "count is of pods chosen by their labels, as container/default/app=shop")
    }
    func set(_ words: [String], _ place: YAMLTree) throws(ManifestProblem) {
      do throws(FaultProblem) { fault.effect = try Fault.Effect(words: words) } catch {
        throw problem(place, error.message)
      }
    }
    if let how = step["how"] {
      let word = try text(how)
      guard !Fault.Effect.namesWithArgument.contains(word) else {
        throw problem(how, "\"\(word)\" needs a figure: write \(word): … instead of how")
      }
      try set([word], how)
    }
    for name in Fault.Effect.namesWithArgument {
      if let figure = step[name] { try set([name, try text(figure)], figure) }
    }
    return fault
  }
}
