import Basics
import ContainerModel
import Engine
import KubeAPI
import SimulationKernel

// kubeadm's commands, and what they share: errors, preflight checks and the API client.
extension Procedure.Run {
  static let adminConfig: String = "/etc/kubernetes/admin.conf"
  static let kubeletConfig: String = "/etc/kubernetes/kubelet.conf"

  mutating func kubeadm(_ world: inout World) throws {
    guard [.master, .worker].contains(world.hosts[host].role) else {
      throw Procedure.Stop.failure("bash: kubeadm: command not found", code: 127)
    }
    let words = io.arguments
    func options(of command: String, _ flags: String = "", operands: Int = 0) throws
      -> Arguments?
    {
      let path = command.split(separator: " ").map(String.init)
      guard words.starts(with: path) else { return nil }
      guard let options = Arguments(["kubeadm"] + words.dropFirst(path.count), flags + " v=") else {
        throw Procedure.Stop.unsimulated()
      }
      try checkIgnoredChecks(options)
      guard let extra = options.operands.dropFirst(operands).first else { return options }
      throw failure("unknown command \"\(extra)\" for \"kubeadm \(command)\"")
    }
    let checked = " ignore-preflight-errors="
    let upgrading = "kubeconfig= certificate-renewal etcd-upgrade" + checked
    if words.isEmpty || words[0] == "help" || words.contains("--help") || words.contains("-h") {
      print(Self.usage)
    } else if let options = try options(of: "version", "output|o=") {
      try printVersion(as: options["output"], world)
    } else if let options = try options(
      of: "token create", "kubeconfig= ttl= print-join-command description= certificate-key=",
      operands: 1)
    {
      try createToken(options, &world)
    } else if let options = try options(of: "token list", "kubeconfig=") {
      try listTokens(options, world)
    } else if let options = try options(of: "token delete", "kubeconfig=", operands: .max) {
      try deleteTokens(options, world)
    } else if try options(of: "token generate") != nil {
      print(newToken(world))
    } else if try options(of: "certs certificate-key") != nil {
      print(newCertificateKey(world))
    } else if let options = try options(of: "init phase", Self.initOptions + checked, operands: 2) {
      try initialize(phase: options.operands, options, &world)
    } else if let options = try options(of: "init", Self.initOptions + " skip-phases=" + checked) {
      begin(setup: .initialize, &world)
      try initialize(phase: nil, options, &world)
    } else if try options(of: "config images list") ?? options(of: "config images pull") != nil {
      for image in images(world) {
        print((words[2] == "pull" ? "[config/images] Pulled " : "") + image)
      }
    } else if let options = try options(of: "certs check-expiration", "kubeconfig=") {
      readConfigurationIfPossible(for: "check-expiration", options, world)
      then { $0.checkExpiration($1) }
    } else if let options = try options(of: "certs renew", "kubeconfig=", operands: 1) {
      try renew(options, world)
    } else if let options = try options(
      of: "join",
      "token= discovery-token= discovery-token-ca-cert-hash= control-plane certificate-key= "
        + "discovery-token-unsafe-skip-ca-verification" + checked, operands: 1)
    {
      begin(setup: .join, &world)
      try join(options, &world)
    } else if let options = try options(of: "reset", "force|f") {
      try reset(options, world)
    } else if let options = try options(of: "upgrade plan", "kubeconfig=" + checked, operands: 1) {
      try planUpgrade(options, world)
    } else if let options = try options(
      of: "upgrade apply", "yes|y force|f " + upgrading, operands: 1)
    {
      try applyUpgrade(options, world)
    } else if let options = try options(of: "upgrade node phase", upgrading, operands: 2)
      ?? options(of: "upgrade node", upgrading)
    {
      try upgradeNode(options, world)
    } else if ["token", "certs", "upgrade"].contains(words.joined(separator: " ")) {
      print(Self.usage)
    } else if ["token", "certs", "upgrade", "init", "config", "kubeconfig", "completion", "alpha"]
      .contains(words[0]) || words[0].first == "-"
    {
      throw Procedure.Stop.unsimulated()
    } else {
      throw failure("unknown command \"\(words[0])\" for \"kubeadm\"")
    }
  }

  private static let usage: String = """
    Simulated commands:
      kubeadm version [-o short|json|yaml]
      kubeadm token create [--ttl 24h] [--print-join-command [--certificate-key KEY]]
      kubeadm token list | delete TOKEN | generate
      kubeadm init [--pod-network-cidr CIDR] [--control-plane-endpoint ADDRESS] [--upload-certs]
                   [--config FILE] [--skip-phases PHASES]
      kubeadm init phase PHASE [all | PART]
      kubeadm config images list | pull
      kubeadm join ADDRESS --token TOKEN --discovery-token-ca-cert-hash HASH
                   [--control-plane --certificate-key KEY]
      kubeadm reset [-f]
      kubeadm certs check-expiration | renew all | renew NAME
      kubeadm upgrade plan | apply VERSION [-y] [--force] | node [phase PHASE]
    """

  private mutating func printVersion(as format: String?, _ world: World) throws {
    let version = world[systemOf: host].installedVersion(of: "kubeadm")
    let info: JSONValue = .fields([
      "major": "1", "minor": "\(version.minor)", "gitVersion": "\(version)",
      "platform": "linux/amd64",
    ])
    switch format {
    case nil:
      print(
        "kubeadm version: &version.Info{Major:\"1\", Minor:\"\(version.minor)\", "
          + "GitVersion:\"\(version)\", Platform:\"linux/amd64\"}")
    case "short": print("\(version)")
    case "json": print(JSONValue.fields(["clientVersion": info]).text(pretty: true))
    case "yaml": print(world.software.text(of: .fields(["clientVersion": info])))
    case let other?: throw failure("invalid output format: \(other)")
    }
  }

  func failure(_ message: String) -> Procedure.Stop { .kubeadm(message) }

  mutating func end(withKubeadmError message: String, _ world: inout World) {
    io.fail("error: " + (phase.map { "error execution phase \($0): " } ?? "") + message)
    noteFailure(message, &world)
  }

  mutating func end(withFailedChecks errors: String, _ world: inout World) {
    warn(
      "[preflight] Some fatal errors occurred:\n\(errors)[preflight] If you know what you are doing, "
        + "you can make a check non-fatal with `--ignore-preflight-errors=...`")
    end(withKubeadmError: "preflight checks failed", &world)
    noteFailure(errors, &world)
  }

  private func noteFailure(_ message: String, _ world: inout World) {
    guard let setup else { return }
    world.noteKubeadmFailure(KubeadmFailure(setup, phase: phase, message: message), on: host)
  }

  private mutating func begin(setup command: KubeadmFailure.Command, _ world: inout World) {
    setup = command
    world.forgetKubeadmFailure(on: host)
  }

  mutating func begin(phase name: String?) { then { run, _ in run.phase = name } }

  mutating func confirm(_ tag: String, orElse refusal: String, flag: String) {
    ask("[\(tag)] Are you sure you want to proceed? [y/N]: ") { run, answer in
      guard answer != "y", answer != "yes" else { return }
      throw run.failure(refusal + (answer.isEmpty ? "\n[orrery] answer y, or pass \(flag)" : ""))
    }
  }

  private func checkIgnoredChecks(_ options: Arguments) throws {
    let ignored = options.ignoredChecks
    guard ignored.contains("all"), ignored.count > 1 else { return }
    throw failure(
      "ignore-preflight-errors: Invalid value: \"\(ignored.joined(separator: ","))\": "
        + "don't specify individual checks if 'all' is used")
  }

  /// kubeadm deploys nothing older than the minor version before its own.
  func checkSupport(for version: KubernetesVersion, _ world: World) throws {
    let oldestMinor = world[systemOf: host].installedVersion(of: "kubeadm").minor - 1
    guard version.minor < oldestMinor else { return }
    throw failure(
      "this version of kubeadm only supports deploying clusters with the control plane version "
        + ">= 1.\(oldestMinor).0. Current version: \(version)")
  }

  /// Fails unless the user has chosen to ignore all of these errors.
  mutating func report(
    preflight errors: [(check: String, text: String)], _ options: Arguments
  )
    throws
  {
    let ignored = options.ignoredChecks
    var fatal = ""
    for (check, text) in errors {
      if ignored.contains("all") || ignored.contains(check.lowercased()) {
        warn("\t[WARNING \(check)]: \(text)")
      } else {
        fatal += "\t[ERROR \(check)]: \(text)\n"
      }
    }
    if !fatal.isEmpty { throw Procedure.Stop.preflight(fatal) }
  }

  mutating func report(_ preflight: Preflight, _ options: Arguments) throws {
    for (check, text) in preflight.warnings { warn("\t[WARNING \(check)]: \(text)") }
    try report(preflight: preflight.errors, options)
  }

  // MARK: The API

  mutating func connect(
    _ options: Arguments, usually path: String = adminConfig, _ world: World
  )
    throws
  {
    do throws(FaultProblem) {
      let config = try world[systemOf: host].kubeconfig(
        at: io.resolve(options["kubeconfig"] ?? path))
      guard config.certificate != nil else { throw FaultProblem(message: "it has no credentials") }
      client = (config.server, config.certificate)
      trust = config.trust
    } catch {
      throw failure("failed to load admin kubeconfig: " + error.message)
    }
  }

  typealias Receiver<Value> = @Sendable (inout Self, inout World, Value) throws -> Void

  /// Hands over the objects in the response, or the error.
  mutating func attempt(
    _ request: APIRequest, _ receive: @escaping Receiver<(objects: [APIObject], error: APIStatus?)>
  ) {
    then { run, world in
      let route = KubectlRoute(
        server: run.client.server, certificate: run.client.certificate, trust: run.trust,
        from: run.host, in: world)
      let master =
        route.master
        ?? world.loadBalancer.backends.lazy.filter(\.isUp)
        .map { [hosts = world.hosts, all = world.processes] in hosts[all[$0.server].host].name }
        .first(where: world.isAPIServerReady)
      let isRejected = run.client.certificate != nil && route.user == nil
      if let error = route.refusal?.message ?? (isRejected ? "Unauthorized" : nil) {
        return try receive(&run, &world, ([], .transport(error)))
      }
      var request = request
      request.user = route.user ?? "system:anonymous"
      request.options.origin = master.map {
        RequestOrigin(client: "kubeadm", master: $0, isBalanced: route.master == nil)
      }
      let (id, deadline) = (try world.carryOut(.request(request)) ?? 0, world.now + .seconds(10))
      run.poll(every: .milliseconds(20)) { run, world in
        var response = world.takeAnswer(id)
        if case .warned(_, let inner)? = response { response = inner }
        switch response {
        case nil where world.now < deadline: return false
        case nil: try receive(&run, &world, ([], .transport("context deadline exceeded")))
        case .object(let object)?: try receive(&run, &world, ([object], nil))
        case .list(let objects, _, _)?: try receive(&run, &world, (objects, nil))
        case .status(let status)? where !(200..<300).contains(status.code):
          try receive(&run, &world, ([], status))
        default: try receive(&run, &world, ([], nil))
        }
        return true
      }
    }
  }

  /// Ends the command if the request fails.
  mutating func send(
    _ request: APIRequest, to purpose: String,
    _ receive: @escaping Receiver<[APIObject]> = { _, _, _ in }
  ) {
    attempt(request) { run, world, result in
      if let error = result.error { throw run.failure("failed to \(purpose): \(error.message)") }
      try receive(&run, &world, result.objects)
    }
  }

  static func request(_ verb: APIRequest.Verb, _ kind: ResourceKind, _ name: String = "")
    -> APIRequest
  {
    APIRequest(verb, kind, namespace: kind.isNamespaced ? "kube-system" : "", name: name)
  }

  private mutating func announceConfiguration(_ tag: String) {
    thenPrint(
      "[\(tag)] Reading configuration from the \"kubeadm-config\" ConfigMap in namespace "
        + "\"kube-system\"...")
  }

  /// Hands over the cluster's configured version, and the text that it is in.
  mutating func readConfiguration(
    for tag: String, _ receive: @escaping Receiver<(version: KubernetesVersion, text: String)>
  ) {
    announceConfiguration(tag)
    send(Self.request(.get, .configMap, "kubeadm-config"), to: "get config map") {
      run, world, maps in
      guard let version = World.version(configuredIn: maps.first) else {
        throw run.failure("the kubeadm-config ConfigMap has no valid kubernetesVersion")
      }
      try run.checkSupport(for: version, world)
      let text = KubeadmSetting.text(of: maps[0].configMap)
      for setting in ClusterConfiguration.unsimulated(in: text, on: run.host, world) {
        run.warn("[orrery] not simulated: the effect of \(setting) in kubeadm-config")
      }
      try receive(&run, &world, (version, text))
    }
  }

  /// The certificate commands have to work when the API server does not.
  mutating func readConfigurationIfPossible(
    for tag: String, _ options: Arguments, _ world: World
  ) {
    guard (try? connect(options, world)) != nil else { return }
    announceConfiguration(tag)
    attempt(Self.request(.get, .configMap, "kubeadm-config")) { run, _, result in
      let fallback =
        "[\(tag)] Error reading configuration from the Cluster. Falling back to default configuration\n"
      run.print(result.error == nil ? "" : fallback)
    }
  }
}

extension Arguments {
  /// The items of a list flag, which may be repeated and may hold commas (pflag's `StringSlice`).
  func items(_ name: String) -> [String] {
    all(name).flatMap { $0.split(separator: ",") }.map(String.init)
  }

  fileprivate var ignoredChecks: [String] {
    Set(items("ignore-preflight-errors").map { $0.lowercased() }).sorted()
  }
}
