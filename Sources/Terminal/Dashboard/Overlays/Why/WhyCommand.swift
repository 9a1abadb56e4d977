import Engine
import Explain
import Inspection
import KubeAPI
import Screens

/// A question about why something happened, or why it has not.
enum WhyQuestion: Sendable {
  case why(WhySubject)
  case whyNot(WhyNotGoal)
}

/// Parses and completes the `:why` command.
struct WhyCommand: ContextReader {
  let context: LayerContext

  private struct Problem: Error {
    let text: String
  }

  private var answers: WhyAnswers { WhyAnswers(context: context) }

  /// The forms of `:why`, each with a summary for the help.
  static let whyForms: [(words: String, summary: String)] = [
    ("cluster", "what is wrong, worst first?"), ("pod/NAME", "why is it in this state?"),
    ("node/NAME", "why is it Ready or NotReady?"),
    ("service/NAME", "why do its requests fail?"), ("etcd/HOST", "why is it up or down?"),
    ("process/HOST/NAME", "why is it up or down?"), ("running POD", "why is it not running?"),
    ("evicted POD", "why is it not evicted yet?"), ("gone KIND/NAME", "why is it still there?"),
    ("moved POD", "why is it not moved back?"), ("copies POD", "why are there two of it?"),
    ("rollout DEPLOYMENT", "why is it not done?"), ("endpoints SERVICE", "why are there none?"),
    ("event KIND/NAME", "why is there no Event about it?"), ("drain NODE", "why is it stuck?"),
    ("leader COMPONENT", "why this leader, or none?"), ("controller NAME", "why is it idle?"),
    ("writes", "why are they not committed?"), ("request", "why was it slow or refused?"),
    ("lb", "why does the load balancer skip a server?"),
    ("ready HOST", "why is its API server not ready?"), ("restore", "what was lost?"),
    ("traffic POD SERVICE", "which NetworkPolicy decides?"),
    ("route HOST/PATH", "which Ingress or HTTPRoute rule applies?"),
    ("hpa/NAME", "why does it not scale?"),
    ("revision N", "who wrote it?"), ("nothing", "why does nothing happen?"),
  ]

  /// Parses the arguments of `why`. Nil if they have none of its forms.
  private func questions(_ words: [String]) throws(Problem) -> [WhyQuestion]? {
    let world = timeline.world
    let rest = words.count > 1 ? words[1] : ""
    switch (words.first ?? "", words.count) {
    case ("nothing", 1): return [.whyNot(.anything)]
    case ("writes", 1): return [.whyNot(.committed)]
    case ("request", 1): return [.whyNot(.answered), .why(.request)]
    case ("restore", 1): return [.why(.restore)]
    case ("restore", 2):
      let object = try object(named: rest, mayBeGone: true)
      return [.whyNot(.restored(object)), .why(.restore)]
    case ("lb", _): return balancerQuestions(about: words.count > 1 ? rest : nil)
    case ("ready", 2): return [.whyNot(.serving(rest))]
    case ("leader", 2):
      let leads = !world.leaders(of: rest).isEmpty
      return [leads ? .why(.leader(rest)) : .whyNot(.leader(rest))]
    case ("controller", 2): return [.whyNot(.acting(rest))]
    case ("drain", 2): return [.whyNot(.drained(rest))]
    case ("revision", 2):
      guard let revision = Int64(rest) else {
        throw Problem(text: "expected a revision number")
      }
      return [.why(.revision(revision))]
    case ("event", 2):
      let object = try object(named: rest)
      return [.whyNot(.event(object))]
    case ("endpoints", 2):
      let service = try key(of: .service, rest)
      let goals = [WhyNotGoal.endpoints(service)] + answers.deadEndpointGoals(of: service)
      return goals.map { WhyQuestion.whyNot($0) }
    case ("traffic", 3):
      let client = try key(of: .pod, rest)
      let service = try key(of: .service, words[2])
      var probe: TrafficProbe = TrafficProbe(ObjectReference(.service, service))
      probe.client = client
      return [.whyNot(.served(probe))]
    case ("route", 2):
      var probe: TrafficProbe = TrafficProbe(
        GatewayDiagnosis(world).proxyRoute(for: rest)
          ?? ObjectReference(.ingress, ObjectKey(name: rest)))
      probe.url = rest
      return [.whyNot(.served(probe))]
    case ("rollout", 2) where [.statefulSet, .daemonSet].contains(self.kind(in: rest)):
      return [.whyNot(.reconciled(try object(named: rest)))]
    case ("rollout", 2): return [.whyNot(.rolledOut(try key(of: .deployment, rest)))]
    case ("running", 2): return [.whyNot(.running(try key(of: .pod, rest)))]
    case ("evicted", 2): return [.whyNot(.evicted(try key(of: .pod, rest)))]
    case ("gone", 2):
      let meant =
        self.kind(in: rest) == nil
        ? ObjectReference(.pod, try key(of: .pod, rest)) : try object(named: rest)
      return [.whyNot(.gone(meant))]
    case ("moved", 2): return [.whyNot(.rescheduled(try key(of: .pod, rest)))]
    case ("copies", 2):
      return [.why(.copies(ObjectReference(.pod, try key(of: .pod, rest))))]
    case (let word, 1) where word.hasPrefix("etcd/") || word.hasPrefix("process/"):
      return try processQuestions(word)
    case (let word, 1...2) where word.contains("/"):
      let object = try object(named: word)
      // A second word is a field: `why node/worker-2 spec.taints`.
      if words.count == 2 { return [.why(.field(object, rest))] }
      return answers.questions(about: object)
    default: return nil
    }
  }

  /// Questions about how the load balancer treats an API server. Without a host, they cover the
  /// skipped servers, or all servers if none is skipped.
  private func balancerQuestions(about host: String?) -> [WhyQuestion] {
    let world = timeline.world
    // A stopped load balancer keeps its old backend states, so explain why it is down instead.
    if let balancer = world.process(.loadBalancer, on: 0), !balancer.isRunning {
      return [.why(.process(balancer.id))]
    }
    let served = world.loadBalancer.backends.filter(\.isUp).map {
      world.hosts[world.processes[$0.server].host].name
    }
    let skipped = answers.skipped
    let asked = host.map { [$0] } ?? (skipped.isEmpty ? served : skipped)
    return asked.flatMap { name -> [WhyQuestion] in
      let change = WhyQuestion.why(.backend(name))
      return served.contains(name) ? [change] : [.whyNot(.balanced(name)), change]
    }
  }

  /// Questions for `etcd/master-1` or `process/worker-1/kubelet`: why the process is up or down,
  /// and what is blocked.
  private func processQuestions(_ word: String) throws(Problem) -> [WhyQuestion] {
    let world = timeline.world
    guard case .process(let place, let name)? = Fault.Target(word),
      let host = world.host(named: place), let process = world.process(named: name, on: host.id)
    else {
      throw Problem(text: "there is no \(word)")
    }
    let row: RowID
    switch process.role {
    case .etcd: row = .member(place)
    case .apiServer, .scheduler, .controllerManager, .cloudControllerManager:
      row = .control(process.role, host: place)
    default: return [.why(.process(process.id))]
    }
    return answers.questions(about: row)
  }

  /// Resolves a name such as `node/worker-2`, `pod/default/web-1` or `service/web`. Without a
  /// namespace, it tries `default` and then the others. With `mayBeGone`, it assumes `default`.
  private func object(
    named text: String, mayBeGone: Bool = false
  ) throws(Problem) -> ObjectReference {
    let parts = text.split(separator: "/").map(String.init)
    guard (2...3).contains(parts.count),
      let kind = timeline.world.registry.kind(commandLineName: parts[0])
    else {
      throw Problem(
        text: "\"\(text)\" is not an object: expected node/NAME, pod/NAME, service/NAMESPACE/NAME")
    }
    let name = parts[parts.count - 1]
    if !kind.isNamespaced { return ObjectReference(kind, ObjectKey(name: name)) }
    if mayBeGone, parts.count == 2 {
      return ObjectReference(kind, ObjectKey(namespace: "default", name: name))
    }
    return ObjectReference(kind, try key(of: kind, named: parts.dropFirst().joined(separator: "/")))
  }

  /// The kind before the slash, as in `pod/web-1`. Nil for `default/web-1`.
  private func kind(in text: String) -> ResourceKind? {
    text.firstIndex(of: "/").flatMap {
      timeline.world.registry.kind(commandLineName: String(text[..<$0]))
    }
  }

  /// Resolves the name of an object of a known kind. The `KIND/` prefix is optional.
  private func key(of kind: ResourceKind, _ text: String) throws(Problem) -> ObjectKey {
    try self.kind(in: text) == kind ? object(named: text).key : key(of: kind, named: text)
  }

  private func key(of kind: ResourceKind, named text: String) throws(Problem) -> ObjectKey {
    let parts = text.split(separator: "/").map(String.init)
    if kind == .pod, let name = parts.last, parts.count <= 2 {
      let found = LooseNames(world: timeline.world).pods(named: name, in: parts.dropLast().first)
      let isExact = found.contains { $0.name == name }
      if found.count == 1 { return found[0] }
      if found.count > 1, !isExact { throw Problem(text: LooseNames.ambiguity(of: name, found)) }
    }
    if parts.count == 2 { return ObjectKey(namespace: parts[0], name: parts[1]) }
    let usual = ObjectKey(namespace: "default", name: text)
    if timeline.world.object(kind, usual) != nil { return usual }
    let key =
      kind == .pod
      ? observation.pods.first { $0.key.name == text }?.key
      : timeline.world.objects(kind).first { $0.key.name == text }?.key
    if let key { return key }
    throw Problem(text: "no \(kind.singular) \"\(text)\"")
  }

  /// Moves the value of `-n` or `--namespace` into the names of objects; nil if it has none.
  private func qualified(_ typed: [String]) -> [String]? {
    var words = typed.flatMap { word in
      word.first == "-" ? word.split(separator: "=", maxSplits: 1).map(String.init) : [word]
    }
    guard let flag = words.firstIndex(where: ["-n", "--namespace"].contains) else { return typed }
    guard flag + 1 < words.count else { return nil }
    let namespace = words[flag + 1]
    words.removeSubrange(flag...flag + 1)
    guard !words.isEmpty, words != ["cluster"] else { return ["namespace/" + namespace] }
    let takesNames = [
      "copies", "endpoints", "evicted", "gone", "moved", "rollout", "running", "traffic",
    ]
    return words.enumerated().map { index, word in
      let parts = word.split(separator: "/")
      if parts.count == 2, kind(in: word)?.isNamespaced == true {
        return "\(parts[0])/\(namespace)/\(parts[1])"
      }
      return index > 0 && parts.count == 1 && takesNames.contains(words[0])
        ? namespace + "/" + word : word
    }
  }

  /// Runs `:why` with arguments, and shows the answer in a sheet.
  func run(_ typed: [String]) -> [LayerAction] {
    guard let words = qualified(typed) else { return [.say("-n needs a namespace", .warn)] }
    guard words != ["cluster"] else { return answers.openForCluster() }
    do throws(Problem) {
      guard let questions = try questions(words) else { return [.open(Self.listOfForms)] }
      var answer = answers.answer(questions)
      answer.body = questions.flatMap(answers.answerLines).dropLast()
      guard !answer.summary.isEmpty || !answer.body.isEmpty else {
        return [.say("nothing is recorded about it")]
      }
      return answers.open("Why \(words.joined(separator: " "))?", answer)
    } catch {
      return [.say(error.text, .warn)]
    }
  }

  private static var listOfForms: WhySheet {
    let forms = whyForms.map { form in
      SheetLine([TextRun("  why " + padded(form.words, 20)), TextRun(form.summary, .dim)])
    }
    return WhySheet("Questions you can ask", forms)
  }

  /// Completions for the arguments of `why`.
  func candidates(after words: [String]) -> [String] {
    let world = timeline.world
    func names(of kind: ResourceKind) -> [String] { Candidates(context: context).names(of: kind) }
    func objects(_ kinds: ResourceKind...) -> [String] {
      kinds.flatMap { kind in names(of: kind).map { kind.singular + "/" + $0 } }
    }
    if words.count == 1 {
      let members = observation.members.map { "etcd/" + $0.name }
      return Self.whyForms.map { String($0.words.prefix { $0 != " " }) }
        .filter { !$0.contains("/") } + objects(.node, .pod) + members
    }
    if words.count == 3, words[1] == "traffic" { return names(of: .service) }
    guard words.count == 2 else { return [] }
    switch words[1] {
    case "running", "evicted", "moved", "copies", "traffic": return names(of: .pod)
    case "gone": return names(of: .pod) + objects(.namespace, .deployment, .service)
    case "drain": return names(of: .node)
    case "rollout": return names(of: .deployment)
    case "endpoints": return names(of: .service)
    case "leader":
      return ["etcd", "kube-controller-manager", "kube-scheduler", "cloud-controller-manager"]
    case "controller": return ControllerDiagnosis(world).controllerNames
    case "ready": return snapshot.masters
    case "lb":
      return world.loadBalancer.backends.map { world.hosts[world.processes[$0.server].host].name }
    case "event", "restore":
      return objects(.node, .pod, .deployment, .service)
    default: return []
    }
  }
}
