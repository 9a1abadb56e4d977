import Basics
import ContainerModel
import Etcd
import KubeAPI
import Kubelet
import SimulationKernel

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
extension World {
  /// How long kube-apiserver tries to reach etcd at its start.
  private static let etcdPatience: Span = .seconds(20)

  func readManifest(_ pod: Pod, of process: Process, into launch: inout Launch)
    throws(LaunchFailure)
  {
    guard let usual = staticPod(of: process)?.spec.containers.first,
      let container = pod.spec.containers.first
    else { return }
    try checkContainer(of: pod, against: usual, on: process.host)
    launch.version = KubernetesVersion(image: container.image)
    launch.commandLine = container.command + container.args
    let flags = CommandFlags(launch.commandLine.dropFirst())
    let usualFlags = CommandFlags(usual.command.dropFirst())
    try read(flags, of: process.role.name, usually: usualFlags, into: &launch)
    for (name, path) in flags.entries where name.namesFile {
      guard pod.hostPath(of: path).flatMap({ self[filesOf: process.host][$0] }) == nil else {
        continue
      }
      let call = name.hasSuffix("kubeconfig") ? "stat" : "open"
      throw LaunchFailure(process.role.fatal("\(call) \(path): no such file or directory"))
    }
    func certificate(_ flag: String) -> NodeCertificate? {
      flags[flag].flatMap(pod.hostPath).flatMap { self.certificate(at: $0, on: process.host) }
    }
    switch process.role {
    case .etcd: try checkEtcd(flags, certificate, on: process.host, &launch)
    case .apiServer: try checkAPIServer(flags, certificate, on: process.host, &launch)
    default:
      do throws(FaultProblem) {
        guard let path = flags["kubeconfig"].flatMap(pod.hostPath) else {
          throw FaultProblem(message: "invalid configuration: no configuration has been provided")
        }
        try load(kubeconfig: path, on: process.host, into: &launch)
      } catch {
        throw LaunchFailure(process.role.fatal(error.message))
      }
    }
    try checkPorts(of: container, flags, usually: usual, process)
  }

  /// What the kubelet and the runtime check before the program runs.
  private func checkContainer(of pod: Pod, against usual: Container, on host: HostID)
    throws(LaunchFailure)
  {
    let (container, files) = (pod.spec.containers[0], self[filesOf: host])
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
    _ flags: CommandFlags, of program: String, usually usual: CommandFlags,
    into launch: inout Launch
  ) throws(LaunchFailure) {
    let (isEtcd, known) = (program == "etcd", KubeadmManifests.flags(of: program))
    let prefix =
      program == "kubelet" ? "\"command failed\" err=\"failed to parse kubelet flag: " : "Error: "
    func error(_ text: String) -> LaunchFailure {
      isEtcd
        ? LaunchFailure(text, code: 2)
        : LaunchFailure(prefix + text + (program == "kubelet" ? "\"" : ""))
    }
    for (name, value) in flags.entries {
      let flag = ClusterSpec.ComponentFlag(component: program, name: name, value: value)
      if ClusterSpec.ComponentFlag.isKnown(program, name) {
        guard flag.problem == nil else {
          throw error(
            isEtcd
              ? "invalid value \"\(value)\" for flag -\(name): parse error"
              : "invalid argument \"\(value)\" for \"--\(name)\" flag")
        }
        launch.flags.append(flag)
      } else if !known.contains(name) {
        throw error(isEtcd ? "flag provided but not defined: -\(name)" : "unknown flag: --\(name)")
      } else if usual[name] != value, !Self.checkedFlags.contains(name), !name.namesFile {
        launch.remark(unsimulated: "the effect of --\(name)=\(value)")
      }
    }
    guard let word = flags.operands.first else { return }
    throw error(
      isEtcd
        ? "'\(word)' is not a valid flag"
        : "\"\(program)\" does not take any arguments, got [\"\(word)\"]")
  }

  /// Flags whose values are checked or used below.
  private static let checkedFlags: [String] = [
    "etcd-servers", "secure-port", "data-dir", "listen-client-urls", "listen-peer-urls",
    "container-runtime-endpoint", "pod-manifest-path", "force-new-cluster", "initial-cluster",
    "initial-cluster-state", "initial-cluster-token",
  ]

  private func checkEtcd(
    _ flags: CommandFlags, _ certificate: (String) -> NodeCertificate?, on host: HostID,
    _ launch: inout Launch
  ) throws(LaunchFailure) {
    var own = spec
    own.flags = launch.flags
    if let problem = RaftTiming(own).problem {
      throw LaunchFailure(Process.Role.etcd.fatal(problem))
    }
    launch.certificatesExpire = certificate("cert-file")?.notAfter
    for (flag, port) in [("listen-client-urls", "2379"), ("listen-peer-urls", "2380")] {
      let urls = (flags[flag] ?? "http://localhost:" + port).split(separator: ",").map {
        EtcdURL(String($0))
      }
      if let url = urls.first(where: {
        !$0.isLoopback && ![hosts[host].ip, "0.0.0.0"].contains($0.host)
      }) {
        throw LaunchFailure(
          Process.Role.etcd.fatal(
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
    _ flags: CommandFlags, _ certificate: (String) -> NodeCertificate?, on host: HostID,
    _ launch: inout Launch
  ) throws(LaunchFailure) {
    func fatal(_ text: String) -> LaunchFailure {
      LaunchFailure(Process.Role.apiServer.fatal(text))
    }
    guard let servers = flags["etcd-servers"], !servers.isEmpty else {
      throw fatal("--etcd-servers must be specified")
    }
    guard flags["service-account-issuer"] != nil, flags["service-account-signing-key-file"] != nil
    else {
      throw fatal(
        "--service-account-signing-key-file and --service-account-issuer are required flags")
    }
    let modes = ["AlwaysAllow", "AlwaysDeny", "ABAC", "Webhook", "RBAC", "Node"]
    for mode in (flags["authorization-mode"] ?? "").split(separator: ",")
    where !modes.contains(String(mode)) {
      throw fatal("authorization-mode \"\(mode)\" is not a valid mode")
    }
    guard let serving = certificate("tls-cert-file") else {
      throw fatal("tls: failed to find any PEM data in certificate input")
    }
    launch.certificatesExpire = serving.notAfter
    let urls = servers.split(separator: ",").map { EtcdURL(String($0)) }
    let member = urls.lazy.compactMap { url in
      processes.etcd.first {
        let place = hosts[processes[$0].host]
        return url.port == "2379"
          && ([place.name, place.ip].contains(url.host) || url.isLoopback && place.id == host)
      }
    }.first
    let (client, time) = (certificate("etcd-certfile"), wallClock(of: host))
    let handshake = "authentication handshake failed: "
    var problem: String?
    if let member {
      if certificate("etcd-cafile")?.subject != "etcd-ca" {
        problem =
          handshake
          + "tls: failed to verify certificate: x509: certificate signed by unknown authority"
      } else if let error = certificateError(of: member, seenFrom: host), processes[member].isAlive
      {
        problem = handshake + error
      } else if client?.issuer != "etcd-ca" || client?.notAfter ?? time < time {
        problem =
          handshake
          + "remote error: tls: \(client?.issuer == "etcd-ca" ? "expired" : "bad") certificate"
      } else if spec.etcd == .stacked, processes[member].host != host {
        launch.remark(unsimulated: "--etcd-servers on other machines; the local member is used")
      }
    } else {
      problem = "Error while dialing: " + dialError(to: urls.first ?? EtcdURL(""), port: "2379")
    }
    guard let problem else { return }
    launch.remarks.append(
      "grpc: addrConn.createTransport failed to connect to {Addr: \"\(servers)\"}. Err: connection error: "
        + "desc = \"transport: \(problem)\"")
    throw LaunchFailure(
      "Error creating leases: error creating storage factory: context deadline exceeded", code: 255,
      .stalls(Self.etcdPatience))
  }

  /// A port that differs from the probe's gets the container killed. Nobody finds an API server on
  /// another port than 6443.
  private func checkPorts(
    of container: Container, _ flags: CommandFlags, usually usual: Container, _ process: Process
  ) throws(LaunchFailure) {
    let usualPort = String(usual.ports.first?.containerPort ?? 0)
    let port =
      process.role == .etcd
      ? flags["listen-metrics-urls"].flatMap { EtcdURL($0).port } ?? ""
      : flags["secure-port"] ?? usualPort
    guard process.role == .etcd || UInt16(port) != nil else {
      throw LaunchFailure("Error: invalid argument \"\(port)\" for \"--secure-port\" flag")
    }
    let isHidden = process.role == .apiServer && port != usualPort
    if let probe = container.livenessProbe, let action = probe.carried["httpGet"],
      let probed = container.number(of: action["port"] ?? .null), String(probed) != port
    {
      let period = probe.periodSeconds > 0 ? Int(probe.periodSeconds) : 10
      let seconds = Int(probe.initialDelaySeconds) + period * Int(max(probe.failureThreshold, 1))
      let span = Span.seconds(min(seconds, 86_400))
      let address = "\(action["host"]?.stringValue ?? hosts[process.host].ip):\(probed)"
      throw LaunchFailure(
        "Liveness probe failed: Get \"\(action.string("scheme").lowercased())://\(address)\(action.string("path"))\": "
          + "dial tcp \(address): connect: connection refused", code: 137,
        isHidden ? .stalls(span) : .isKilled(after: span))
    }
    if isHidden {
      throw LaunchFailure("it listens on port \(port), not on \(usualPort)", .stalls(nil))
    }
  }
}

extension String {
  /// Whether the flag with this name takes the path of a file that must exist.
  fileprivate var namesFile: Bool {
    hasSuffix("file") && self != "log-file" || hasSuffix("config")
      || hasSuffix("client-certificate") || hasSuffix("client-key")
  }
}

extension Process.Role {
  /// The last line of a run that fails at its start.
  func fatal(_ error: String) -> String {
    self == .etcd
      ? "{\"level\":\"fatal\",\"msg\":\"discovery failed\",\"error\":\(error.goQuoted)}"
      : "\"command failed\" err=\(error.goQuoted)"
  }
}
