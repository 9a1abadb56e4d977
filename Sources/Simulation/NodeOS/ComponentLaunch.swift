import Basics
import ClusterDefinition
import ContainerModel
import Etcd
import KubeAPI
import Kubelet

extension Pod {
  /// The file on the node that the first container sees at this path; nil if none is mounted there.
  package func hostPath(of path: String) -> String? {
    let path = NodeFiles.resolve(path)
    let mounts = (spec.containers.first?.carried["volumeMounts"]?.arrayValue ?? []).map {
      (name: $0.string("name"), path: NodeFiles.resolve($0.string("mountPath")))
    }
    guard
      let mount = mounts.filter({ path.isWithin($0.path) }).max(by: {
        $0.path.count < $1.path.count
      }),
      let source = spec.volumes.first(where: { $0.name == mount.name })?.carried["hostPath"]
    else { return nil }
    return NodeFiles.resolve(source.string("path") + "/" + path.dropFirst(mount.path.count))
  }
}

// Starts a control-plane component from its manifest, with the errors of the real binaries.
extension NodeSystem {
  package func readManifest(_ pod: Pod, of role: ProcessRole, into launch: inout Launch)
    throws(LaunchFailure)
  {
    guard let usual = staticPod(of: role)?.spec.containers.first,
      let container = pod.spec.containers.first
    else { return }
    try checkContainer(of: pod, against: usual)
    launch.version = KubernetesVersion(image: container.image)
    launch.commandLine = container.command + container.args
    let flags = LaunchFlags(launch.commandLine.dropFirst(), of: role)
    let usualFlags = CommandFlags(usual.command.dropFirst())
    try read(flags, usually: usualFlags, into: &launch)
    launch.unsimulated += Self.additions(to: pod, beyond: usual)
    for (name, path) in flags.given.entries where name.namesFile {
      guard pod.hostPath(of: path).flatMap({ files[$0] }) == nil else {
        continue
      }
      let call = name.hasSuffix("kubeconfig") ? "stat" : "open"
      throw LaunchFailure(role.fatal("\(call) \(path): no such file or directory"))
    }
    func certificate(_ flag: String) -> NodeCertificate? {
      flags[flag] == nil ? nil : self.certificate(flag, in: pod)
    }
    switch role {
    case .etcd: try checkEtcd(flags, certificate, &launch)
    case .apiServer:
      try checkAPIServer(flags, certificate, &launch)
      if let problem = keyPairProblem(ofAPIServer: pod) { throw LaunchFailure(role.fatal(problem)) }
      if let path = flags["encryption-provider-config"].flatMap(pod.hostPath) {
        launch.encryption = try encryption(at: path)
      }
    default:
      do throws(FaultProblem) {
        let named = configuredKubeconfig(flags, in: pod) ?? flags["kubeconfig"]
        guard let path = named.flatMap(pod.hostPath), files[path] != nil else {
          throw FaultProblem(message: "invalid configuration: no configuration has been provided")
        }
        try load(kubeconfig: path, into: &launch)
      } catch {
        throw LaunchFailure(role.fatal(error.message))
      }
      // A scheduler's `--config` overrides the flags for its client.
      if flags.given["config"] == nil, let problem = flags.clientProblem() {
        throw LaunchFailure(role.fatal(problem))
      }
      var own = spec
      own.flags = launch.flags
      let elects = flags.given["leader-elect"].flatMap(RealFlagValue.truth) != false
      if elects, let failure = LaunchFailure(electionOf: role, in: own) { throw failure }
    }
    for kind in ProbeKind.allCases {
      for action in ["exec", "grpc"] where kind.probe(of: container)?.carried[action] != nil {
        launch.remark(unsimulated: "a \(kind.name) probe of \(role.name) by \(action)")
      }
    }
    try readPort(flags, usually: usual, role, into: &launch)
  }

  /// The kubeconfig that a scheduler's `--config` names. Nothing else in that file acts.
  private func configuredKubeconfig(_ flags: LaunchFlags, in pod: Pod) -> String? {
    guard let path = flags.given["config"].flatMap(pod.hostPath),
      let configuration = try? format.parse(files[path] ?? "")
    else { return nil }
    return configuration["clientConnection"]?["kubeconfig"]?.stringValue
  }

  /// The variables and containers that a user has added to a component's manifest.
  private static func additions(to pod: Pod, beyond usual: Container) -> [String] {
    let usualVariables = usual.json.items("env")
    let variables = pod.spec.containers[0].json.items("env").filter { !usualVariables.contains($0) }
    let containers = pod.spec.initContainers + pod.spec.containers.dropFirst()
    return variables.map { "the effect of the variable \($0.string("name")) on \(usual.name)" }
      + containers.map { "the container \($0.name) beside \(usual.name)" }
  }

  /// What the kubelet and the runtime check before the program runs.
  private func checkContainer(of pod: Pod, against usual: Container)
    throws(LaunchFailure)
  {
    let container = pod.spec.containers[0]
    for volume in pod.spec.volumes {
      guard let source = volume.carried["hostPath"] else { continue }
      let (type, path) = (source.string("type"), NodeFiles.resolve(source.string("path")))
      guard type == "Directory" && !files.isDirectory(path) || type == "File" && files[path] == nil
      else { continue }
      throw LaunchFailure(
        "MountVolume.SetUp failed for volume \"\(volume.name)\" : hostPath type check failed: "
          + "\(path) is not a \(type.lowercased())", .waits("ContainerCreating"))
    }
    let (name, tag) = container.image.baseName.cut(at: ":") ?? (container.image.baseName, "latest")
    let (usualName, usualTag) = usual.image.baseName.cut(at: ":") ?? ("", "")
    let isFromUsualRegistry =
      container.image.prefix { $0 != "/" } == usual.image.prefix { $0 != "/" }
    let reference = ImageCatalogue.normalized(container.image)
    var pullError: String?
    if case .failure(let error) = ImageCatalogue.resolve(container.image) {
      pullError = error.message
    } else if name == usualName
      ? !Self.isRelease(tag, like: usualTag) || !isFromUsualRegistry : isFromUsualRegistry
    {
      pullError =
        "failed to pull and unpack image \"\(reference)\": failed to resolve image: \(reference): not found"
    }
    if let pullError {
      throw LaunchFailure(
        "Back-off pulling image \"\(container.image)\": ErrImagePull: \(pullError)",
        .waits("ImagePullBackOff"))
    }
    let program = container.command.first ?? ""
    guard name != usualName || program.baseName != usual.command.first else { return }
    throw LaunchFailure(
      "failed to create containerd task: failed to create shim task: OCI runtime create failed: "
        + "runc create failed: unable to start container process: error during container init: "
        + "exec: \"\(program)\": executable file not found in $PATH", code: 128)
  }

  /// Whether a tag such as `v1.35.4` or `3.6.5-0` has been released.
  private static func isRelease(_ tag: String, like usual: String) -> Bool {
    let isEtcd = usual.first != "v"
    guard isEtcd ? tag.hasSuffix("-0") : tag.first == "v" else { return false }
    let parts = (isEtcd ? tag.dropLast(2) : tag.dropFirst()).split(separator: ".").map {
      Int($0) ?? -1
    }
    guard parts.count == 3, (0...20).contains(parts[2]) else { return false }
    return isEtcd
      ? parts[0] == 3 && (5...6).contains(parts[1]) : parts[0] == 1 && (30...36).contains(parts[1])
  }

  /// Checks the flags' names, and takes the values of those that the engine acts on.
  func read(
    _ flags: LaunchFlags, usually usual: CommandFlags,
    into launch: inout Launch
  ) throws(LaunchFailure) {
    let program = flags.role.name
    let (isEtcd, known) = (program == "etcd", KubeadmManifests.flags(of: program))
    let prefix =
      program == "kubelet" ? "\"command failed\" err=\"failed to parse kubelet flag: " : "Error: "
    func error(_ text: String) -> LaunchFailure {
      isEtcd
        ? LaunchFailure(text, code: 2)
        : LaunchFailure(prefix + text + (program == "kubelet" ? "\"" : ""))
    }
    if let problem = flags.given.problem { throw error(problem) }
    let isElecting = flags.given["leader-elect"].flatMap(RealFlagValue.truth) != false
    for (name, value) in flags.given.entries {
      let flag = ClusterSpec.ComponentFlag(component: program, name: name, value: value)
      let isActing = ClusterSpec.ComponentFlag.isKnown(program, name)
      // Some of the kubelet's settings act, but are only fields of its file.
      guard known[name] != nil else {
        throw error(isEtcd ? "flag provided but not defined: -\(name)" : "unknown flag: --\(name)")
      }
      // A value that a later one replaces need only parse.
      let type = known[name] ?? ""
      if !type.isEmpty, flags.given[name] != value, Self.isValid(value, as: type) { continue }
      if let refusal = EtcdSettings.refusal(of: flag) { throw error(refusal) }
      if let failure = LaunchFailure(ofKubeletSetting: flag) { throw failure }
      let isAccepted =
        isActing
        ? launch.take(flag, isElecting: isElecting) : Self.isValid(value, as: type)
      guard isAccepted else {
        throw error(
          isEtcd
            ? "invalid value \"\(value)\" for flag -\(name): parse error"
            : "invalid argument \"\(value)\" for \"--\(name)\" flag")
      }
      if !isActing, usual[name] != value, !flags.acts(name) {
        launch.remark(unsimulated: "the effect of --\(name)=\(value)")
      }
    }
    for (name, _) in usual.entries where flags.given[name] == nil {
      guard !flags.acts(name), !ClusterSpec.ComponentFlag.isKnown(program, name)
      else { continue }
      launch.remark(unsimulated: "the effect of leaving out --\(name)")
    }
    if program == ProcessRole.controllerManager.name, flags.given["controllers"] == nil {
      // The program's own default lacks the two controllers that kubeadm adds.
      launch.flags.append(
        ClusterSpec.ComponentFlag(component: program, name: "controllers", value: "*"))
    }
    guard let word = flags.given.operands.first else { return }
    if isEtcd { throw LaunchFailure(ofEtcdFlags: "\(word.goQuoted) is not a valid flag") }
    if flags.role == .kubelet { throw LaunchFailure(flags.role.fatal("unknown command " + word)) }
    throw error("\"\(program)\" does not take any arguments, got [\"\(word)\"]")
  }

  /// - Parameter type: as the program's help names it.
  private static func isValid(_ value: String, as type: String) -> Bool {
    switch type {
    case "bool": RealFlagValue.truth(value) != nil
    case "int": Int64(value) != nil || UInt64(value) != nil
    case "float": Double(value) != nil
    case "duration": value == "0" || Span(goDuration: value) != nil
    default: true
    }
  }

  private func encryption(at path: String) throws(LaunchFailure) -> Encryption {
    func fatal(_ text: String) -> LaunchFailure {
      LaunchFailure(ProcessRole.apiServer.fatal("error while parsing file: " + text))
    }
    let json: JSONValue
    do { json = try format.parse(files[path] ?? "") } catch { throw fatal(error.message) }
    do { return try Encryption(json) } catch { throw fatal(error.message) }
  }

  /// Loads a client's kubeconfig, which the caller has found to exist.
  func load(kubeconfig path: String, into launch: inout Launch) throws(FaultProblem) {
    let config = try kubeconfig(at: path)
    launch.certificate = config.certificate
    launch.trust = config.trust
    launch.isAnonymous = config.certificate == nil && config.token.isEmpty
    // A client that rejects the server never gets to show its own certificate.
    let isAccepted =
      setup.authorities.authority(Authorities.cluster, hasSigned: config.certificate)
      || config.trust.problem(with: setup.authorities) != nil
    launch.client = (config.server, isAccepted)
  }

  private func checkEtcd(
    _ flags: LaunchFlags, _ certificate: (String) -> NodeCertificate?,
    _ launch: inout Launch
  ) throws(LaunchFailure) {
    var own = spec
    own.flags = launch.flags
    let given = flags.given.entries.map {
      ClusterSpec.ComponentFlag(component: "etcd", name: $0.name, value: $0.value)
    }
    if let problem = EtcdSettings.conflicts(among: given).first ?? RaftTiming(own).problem {
      throw LaunchFailure(ofEtcdFlags: problem)
    }
    if flags["listen-client-urls"] != nil, flags.given["advertise-client-urls"] == nil {
      throw LaunchFailure(
        ofEtcdFlags:
          "--advertise-client-urls is required when --listen-client-urls is set explicitly")
    }
    launch.certificate = certificate("cert-file")
    for (flag, port) in [("listen-client-urls", "2379"), ("listen-peer-urls", "2380")] {
      let urls = (flags[flag] ?? "http://localhost:" + port).split(separator: ",").map {
        EtcdURL(String($0))
      }
      if let url = urls.first(where: {
        !$0.isLoopback && ![self.ip, "0.0.0.0", "[::]", "[::0]"].contains($0.host)
      }) {
        throw LaunchFailure(
          ProcessRole.etcd.fatal(
            "listen tcp \(url.host):\(url.port ?? port): bind: cannot assign requested address"))
      }
      guard let url = urls.first(where: { $0.port != port }) else { continue }
      launch.remarks.append(
        "{\"level\":\"info\",\"msg\":\"serving \(port == "2379" ? "client" : "peer") traffic\",\"address\":\"\(url.host):\(url.port ?? "")\"}"
      )
      throw LaunchFailure(
        "--\(flag) has port \(url.port ?? "none"), but it is expected on \(port)", .stalls(nil))
    }
  }

  private func checkAPIServer(
    _ flags: LaunchFlags, _ certificate: (String) -> NodeCertificate?,
    _ launch: inout Launch
  ) throws(LaunchFailure) {
    func fatal(_ text: String) -> LaunchFailure {
      LaunchFailure(ProcessRole.apiServer.fatal(text))
    }
    let servers = flags["etcd-servers"] ?? ""
    guard !servers.isEmpty else {
      throw fatal("--etcd-servers must be specified")
    }
    guard flags.given["service-account-issuer"] != nil,
      flags.given["service-account-signing-key-file"] != nil
    else {
      throw fatal(
        "--service-account-signing-key-file and --service-account-issuer are required flags")
    }
    let modes = ["AlwaysAllow", "AlwaysDeny", "ABAC", "Webhook", "RBAC", "Node"]
    for mode in (flags.given["authorization-mode"] ?? "").split(separator: ",")
    where !modes.contains(String(mode)) {
      throw fatal("authorization-mode \"\(mode)\" is not a valid mode")
    }
    for (flag, list) in flags.given.entries where flag.hasSuffix("able-admission-plugins") {
      for plugin in list.split(separator: ",")
      where !KubeadmManifests.admissionPlugins.contains(String(plugin)) {
        throw fatal("\(flag) plugin \"\(plugin)\" is unknown")
      }
    }
    launch.trustsClients = setup.authorities.isAuthority(
      Authorities.cluster, certificate("client-ca-file"))
    launch.certificate = certificate("tls-cert-file")
    launch.etcd = (servers, certificate("etcd-cafile"), certificate("etcd-certfile"))
  }

  private static func problem(withSecurePort text: String, of role: ProcessRole) -> String? {
    let isRequired = role == .apiServer
    if let port = UInt16(text), port > 0 || !isRequired { return nil }
    // Every component has the API server's words for a port that is too high.
    let rule =
      isRequired || !text.hasPrefix("-")
      ? "1 and 65535, inclusive. It cannot be turned off with 0"
      : "0 and 65535, inclusive. 0 for turning off secure port"
    return "--secure-port \(text) must be between \(rule)"
  }

  /// Nobody finds an API server on another port than 6443.
  private func readPort(
    _ flags: LaunchFlags, usually usual: Container, _ role: ProcessRole, into launch: inout Launch
  ) throws(LaunchFailure) {
    let usualPort = String(usual.ports.first?.containerPort ?? 0)
    let port =
      role == .etcd
      ? flags["listen-metrics-urls"].flatMap { EtcdURL($0).port } ?? ""
      : flags["secure-port"] ?? usualPort
    if role != .etcd, let problem = Self.problem(withSecurePort: port, of: role) {
      throw LaunchFailure(role.fatal(problem))
    }
    launch.healthPort = Int32(port) ?? 0
    if role == .apiServer, port != usualPort {
      throw LaunchFailure("it listens on port \(port), not on \(usualPort)", .stalls(nil))
    }
  }
}

extension String {
  /// Whether the flag with this name takes the path of a file that must exist.
  var namesFile: Bool {
    hasSuffix("file") && self != "log-file" || hasSuffix("config") && self != "runtime-config"
      || hasSuffix("client-certificate") || hasSuffix("client-key")
  }
}

extension ProcessRole {
  /// The last line of a run that fails at its start.
  package func fatal(_ error: String) -> String {
    self == .etcd
      ? "{\"level\":\"fatal\",\"msg\":\"discovery failed\",\"error\":\(error.goQuoted)}"
      : "\"command failed\" err=\(error.goQuoted)"
  }
}
