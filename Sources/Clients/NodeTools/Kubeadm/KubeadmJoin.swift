import Basics
import ContainerModel
import Engine
import Etcd
import KubeAPI

// `kubeadm join`.
extension Procedure.Run {
  mutating func join(_ options: Arguments, _ world: inout World) throws {
    let token = options["discovery-token"] ?? options["token"] ?? ""
    guard let address = options.operands.first, !token.isEmpty else {
      throw failure("discovery: Invalid value: \"\": bootstrapToken or file must be set")
    }
    guard let (id, secret) = Self.parts(ofToken: token) else {
      throw failure(
        "discovery.bootstrapToken.token: Invalid value: \"\": the bootstrap token is invalid")
    }
    let hashes = options.items("discovery-token-ca-cert-hash").map { $0.lowercased() }
    guard !hashes.isEmpty || options.isSet("discovery-token-unsafe-skip-ca-verification") else {
      throw failure(
        "discovery.bootstrapToken: Invalid value: \"\": using token-based discovery without "
          + "caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in your kubeadm config "
          + "file or pass --discovery-token-unsafe-skip-ca-verification flag to continue")
    }
    (phase, client) = ("preflight", ("https://" + address, nil))
    print("[preflight] Running pre-flight checks")
    let isMaster = world.hosts[host].role == .master
    try report(.ofJoin(on: host, to: address, asMaster: isMaster, world), options)
    guard options.isSet("control-plane") == isMaster else {
      throw Procedure.Stop.unsimulated(
        "a change of role; this machine joins \(isMaster ? "with" : "without") --control-plane")
    }
    discover(id: id, secret: secret, hashes: hashes, until: world.now + .minutes(5))
    authenticate(id: id)
    readConfiguration(for: "preflight") { run, world, configuration in
      let endpoint = KubeadmSetting.controlPlaneEndpoint.value(in: configuration.text)
      guard !isMaster || endpoint != nil else {
        throw run.failure(
          "\nOne or more conditions for hosting a new control plane instance is not satisfied.\n\n"
            + "unable to add a new control plane instance to a cluster that doesn't have a stable "
            + "controlPlaneEndpoint address")
      }
      if isMaster { try run.prepareControlPlane(at: configuration.version, options, world) }
      run.startKubelet(at: configuration.version, isMaster: isMaster)
      if isMaster {
        run.begin(phase: "control-plane-join/mark-control-plane")
        run.then { run, world in try run.markControlPlane(options, world) }
      }
      run.announceJoin(isMaster: isMaster)
    }
  }

  /// Waits for the bootstrap signer to sign `cluster-info` with the token, and checks the signature.
  private mutating func discover(id: String, secret: String, hashes: [String], until deadline: Tick)
  {
    let key = BootstrapToken.clusterInfo
    let request = APIRequest(.get, .configMap, namespace: key.namespace, name: key.name)
    attempt(request) { run, world, result in
      let prefix = "couldn't validate the identity of the API Server: "
      let data = result.objects.first?.configMap?.data
      guard let signature = data?[BootstrapToken.signaturePrefix + id] else {
        let reason =
          result.error.map { "failed to request the cluster-info ConfigMap: " + $0.message }
          ?? "could not find a JWS signature in the cluster-info ConfigMap for token ID \"\(id)\""
        guard world.now < deadline else { throw run.failure(prefix + reason) }
        run.sleep(.seconds(5))
        return run.discover(id: id, secret: secret, hashes: hashes, until: deadline)
      }
      let content = data?["kubeconfig"] ?? ""
      guard signature == BootstrapToken.signature(of: content, id: id, secret: secret) else {
        throw run.failure(
          prefix
            + "failed to verify JWS signature of received cluster info object, can't trust this API Server"
        )
      }
      let actual = Self.authorityHash(world)
      if hashes.isEmpty || hashes.contains(actual) { return }
      throw run.failure(
        prefix + "cluster CA found in cluster-info ConfigMap is invalid: none of the public keys "
          + "\"\(actual)\" are pinned")
    }
  }

  /// Stands in for the API server, which checks the token at the first request that carries it. A
  /// signature outlives its token if the controllers do not run.
  private mutating func authenticate(id: String) {
    attempt(Self.request(.get, .secret, BootstrapToken.secretName(forID: id))) {
      run, world, result in
      let token = result.objects.first.flatMap { BootstrapToken($0) }
      guard token?.isValid(for: .authentication, at: world.wallClock) != true else { return }
      let reason = result.error.flatMap { $0.isNotFound ? nil : $0.message } ?? "Unauthorized"
      throw run.failure(
        "unable to fetch the kubeadm-config ConfigMap: failed to get config map: " + reason)
    }
  }

  private mutating func prepareControlPlane(
    at version: KubernetesVersion, _ options: Arguments, _ world: World
  ) throws {
    print(
      "[preflight] Running pre-flight checks before initializing the new control plane instance")
    try report(.ofFurtherMaster(on: host, at: version, world), options)
    if let key = options["certificate-key"] {
      phase = "control-plane-prepare/download-certs"
      let (name, place) = ("Secret \"kubeadm-certs\"", "in the \"kube-system\" Namespace")
      print("[download-certs] Downloading the certificates in \(name) \(place)")
      attempt(Self.request(.get, .secret, "kubeadm-certs")) { run, _, result in
        guard let secret = result.objects.first?.secret else {
          throw run.failure(
            "error downloading certs: \(name) was not found \(place). "
              + "This Secret might have expired. Please, run `kubeadm init phase upload-certs "
              + "--upload-certs` on a control plane to generate a new one")
        }
        guard secret.text(at: "ca.key") != Self.digest(key) else { return }
        throw run.failure(
          "error downloading certs: error decoding secret data with provided key: cipher: message "
            + "authentication failed")
      }
    } else if let problem = missingAuthority(world) {
      throw failure(
        "\nOne or more conditions for hosting a new control plane instance is not satisfied.\n\n"
          + problem + "\n\nPlease ensure that:\n* The cluster has a stable controlPlaneEndpoint "
          + "address.\n* The certificates that must be shared among control plane instances are provided."
      )
    }
    guard world.spec.etcd == .stacked else { return }
    if let problem = EtcdJoinCheck.problem(in: world) { throw failure(problem) }
    begin(phase: "check-etcd")
    thenPrint("[check-etcd] Checking that the etcd cluster is healthy")
    wait(upTo: .minutes(2), until: { $0.etcdHealth.healthy >= $0.etcdVoters }) { run, _ in
      throw run.failure("etcd cluster is not healthy: context deadline exceeded")
    }
  }

  private mutating func startKubelet(at version: KubernetesVersion, isMaster: Bool) {
    let host = host
    begin(phase: "kubelet-start")
    then { run, world in
      let name = world.hosts[host].name
      run.attempt(Self.request(.get, .node, name)) { run, _, result in
        guard result.objects.first?.node?.isReady == true else { return }
        throw run.failure(
          "a Node with name \"\(name)\" and status \"Ready\" already exists in the cluster. You must "
            + "delete the existing Node or change the name of the new joining Node")
      }
    }
    then { run, world in
      guard let kubelet = world.process(.kubelet, on: host)?.id else { return }
      let cause = world.record(action: .runs("kubeadm join"), on: host)
      let time = world.wallClock(of: host)
      if isMaster { world.prepareEtcdJoin(of: host) }
      world[systemOf: host].installKubeadmFiles(at: time)
      for process in world.hosts[host].processes.map({ world.processes[$0] })
      where process.isStaticPod {
        let (name, text) = (
          process.role.name, world[systemOf: host].defaultManifest(of: process.role, at: version)
        )
        world.write(text, toFile: NodePath.manifest(of: name), on: host)
        run.print("[control-plane] Creating static Pod manifest for \"\(name)\"")
      }
      if let state = world.newestEtcdState, world.etcdMember(on: host, in: state) == nil {
        world.rejoinEtcd(host, cause: cause)
      }
      world.noticeFiles(on: host, cause: cause)
      world.restartService(kubelet, cause: cause)
      run.print(
        "[kubelet-start] Writing kubelet configuration to file \"\(NodePath.kubeletConfig)\"")
      run.print("[kubelet-start] Starting the kubelet")
    }
    sleep(.seconds(1))
    if isMaster {
      begin(phase: "etcd-join")
      wait(upTo: .minutes(4), until: { $0.isAPIServerReady(on: $0.hosts[host].name) }) { run, _ in
        throw run.failure(
          "error creating local etcd static pod manifest file: context deadline exceeded")
      }
    }
    begin(phase: "kubelet-wait-bootstrap")
    thenPrint("[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap")
    wait(upTo: .minutes(4)) {
      $0.process(.kubelet, on: host)?.isRunning == true
        && $0.object(.node, ObjectKey(name: $0.hosts[host].name)) != nil
    } otherwise: { run, _ in
      throw run.failure("the kubelet is not healthy after 4m0s; see 'journalctl -u kubelet'")
    }
  }

  private mutating func announceJoin(isMaster: Bool) {
    thenPrint(
      "\nThis node has joined the cluster"
        + (isMaster ? " and a new control plane instance was created." : ".")
        + "\n\nRun 'kubectl get nodes' on the control-plane to see this node join the cluster.")
  }
}
