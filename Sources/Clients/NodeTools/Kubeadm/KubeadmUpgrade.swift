import Basics
import ContainerModel
import Engine
import KubeAPI

// `kubeadm upgrade apply` and `kubeadm upgrade node`.
extension Procedure.Run {
  mutating func applyUpgrade(_ options: Arguments, _ world: World) throws {
    guard let text = options.operands.first else {
      throw failure("missing one or more arguments. Required arguments: [version]")
    }
    let target = try version(text)
    try connect(options, world)
    readConfiguration(for: "upgrade") { run, _, configuration in
      run.phase = "preflight"
      run.print("[upgrade/preflight] Running preflight checks")
      run.checkHealth(options) { run, world, kubelets in
        run.print(
          "[upgrade/preflight] You have chosen to upgrade the cluster version to \"\(target)\"")
        try run.checkSkew(
          from: configuration.version, to: target, kubelets: kubelets,
          isForced: options.isSet("force"), world)
        run.print(Self.labelNotice)
      }
      if !options.isSet("yes"), !options.isSet("force") {
        run.confirm(
          "upgrade", orElse: "won't proceed; the user didn't answer (Y|y) in order to continue",
          flag: "-y")
      }
      run.then { try $0.upgradeControlPlane(to: target, options, &$1) }
      run.begin(phase: "upload-config")
      run.thenPrint(
        "[upload-config] Storing the configuration used in ConfigMap \"kubeadm-config\" in the "
          + "\"kube-system\" Namespace")
      let lines = configuration.text.lines.map {
        ($0.hasPrefix("kubernetesVersion: ") ? "kubernetesVersion: \(target)" : $0) + "\n"
      }
      let data: JSONValue = .fields(["ClusterConfiguration": lines.joined()])
      run.patch(.configMap, "kubeadm-config", .fields(["data": data]))
      run.upgradeKubeletConfiguration()
      run.upgradeAddons(to: target)
      run.thenPrint(
        "\n[upgrade] SUCCESS! A control plane node of your cluster was upgraded to \"\(target)\".\n\n"
          + "[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order."
      )
    }
  }

  /// Brings a node to the version that `apply` has stored, whichever kubeadm is installed.
  mutating func upgradeNode(_ options: Arguments, _ world: World) throws {
    let isMaster = world[filesOf: host].exists(NodePath.manifest(of: "kube-apiserver"))
    let all = ["preflight", "control-plane", "kubelet-config", "addon"]
    let phases = io.arguments.contains("phase") ? Array(options.operands.prefix(1)) : all
    guard phases.first.map(all.contains) == true else { throw Procedure.Stop.unsimulated() }
    try connect(options, usually: isMaster ? Self.adminConfig : Self.kubeletConfig, world)
    readConfiguration(for: "upgrade") { run, world, configuration in
      let (target, own) = (
        configuration.version, world[systemOf: run.host].installedVersion(of: "kubeadm")
      )
      if phases.contains("preflight") { run.print("[upgrade/preflight] Running pre-flight checks") }
      if let skew = Preflight.kubeletSkew(on: run.host, from: target, world) {
        run.warn("\t[WARNING KubeletVersion]: " + skew)
      }
      if own.minor < target.minor {
        run.warn(
          "\t[WARNING KubernetesVersion]: Kubernetes version is greater than kubeadm version. Please "
            + "consider to upgrade kubeadm. Kubernetes version: \(target). Kubeadm version: \(own.series).x"
        )
      } else if own > target {
        run.warn(
          "[orrery] The cluster is at \(target), so this node stays there. For \(own), first run "
            + "`kubeadm upgrade apply \(own)` on one control plane node.")
      }
      if isMaster, phases.contains("control-plane") {
        try run.upgradeControlPlane(to: target, options, &world)
      } else if phases.contains("control-plane") {
        run.print("[upgrade/control-plane] Skipping phase. Not a control plane node.")
      }
      if phases.contains("kubelet-config") { run.upgradeKubeletConfiguration() }
      if isMaster, phases.contains("addon") { run.upgradeAddons(to: target) }
    }
  }

  private mutating func patch(_ kind: ResourceKind, _ name: String, _ document: JSONValue) {
    var request = Self.request(.patch, kind, name)
    request.body = .patch(Patch(.strategicMerge, document))
    send(request, to: "update \(kind.kind) \"\(name)\"")
  }

  private func backupFolder(_ name: String, _ world: World) -> String {
    "/etc/kubernetes/tmp/kubeadm-\(name)-"
      + (world.wallClock(of: host).formatted("%F-%H-%M-%S") ?? "")
  }

  private mutating func upgradeControlPlane(
    to target: KubernetesVersion, _ options: Arguments, _ world: inout World
  ) throws {
    guard KubernetesVersion.releases.contains(where: { $0.minor == target.minor && $0 >= target })
    else {
      return try report(
        preflight: [
          ("ImagePull", "failed to pull image registry.k8s.io/kube-apiserver:\(target): not found")
        ],
        Arguments(program: "kubeadm"))
    }
    let (host, backups) = (host, backupFolder("backup-manifests", world))
    let cause = world.record(
      action: .upgradesControlPlane(version: "\(target)"), on: host)
    phase = "control-plane"
    print(
      "[upgrade/control-plane] Upgrading your static Pod-hosted control plane to version \"\(target)\"..."
    )
    let renews = options.isSet("certificate-renewal", byDefault: true)
    let changed = Self.upgradedComponents.compactMap { world.process(named: $0, on: host) }.filter {
      world[filesOf: host][NodePath.manifest(of: $0.role.name)]
        != world[systemOf: host].defaultManifest(of: $0.role, at: target)
    }.map(\.role)
    let etcd = options.isSet("etcd-upgrade", byDefault: true) ? ["etcd"] : []
    for process in (etcd + Self.upgradedComponents).compactMap({
      world.process(named: $0, on: host)
    }) {
      let name = process.role.name
      thenPrint("[upgrade/staticpods] Preparing for \"\(name)\" upgrade")
      // etcd keeps its version, and restarts only to load new certificates.
      guard
        process.role == .etcd
          ? renews && changed.contains(.apiServer) : changed.contains(process.role)
      else {
        thenPrint(
          "[upgrade/staticpods] Current and new manifests of \(name) are equal, skipping upgrade")
        continue
      }
      then { run, world in
        for managed in ManagedCertificate.all
        where renews && managed.component == name && run.renew(managed, &world) {
          run.print("[upgrade/staticpods] Renewing \(managed.name) certificate")
        }
        run.replaceManifest(of: process, at: target, backups: backups, cause: cause, &world)
      }
    }
    then { run, world in
      for managed in ManagedCertificate.all where renews && managed.name.hasSuffix("admin.conf") {
        _ = run.renew(managed, &world)
      }
      world.noticeFiles(on: host, cause: cause)
      run.print(
        "[upgrade/control-plane] The control plane instance for this node was successfully upgraded!"
      )
    }
  }

  private mutating func replaceManifest(
    of process: Process, at target: KubernetesVersion, backups: String, cause: TraceID,
    _ world: inout World
  ) {
    let (host, name, since) = (host, process.role.name, world.now)
    let (path, backup) = (NodePath.manifest(of: name), "\(backups)/\(name).yaml")
    if let old = world[filesOf: host][path] {
      world.write(old, toFile: backup, on: host, mode: 0o600)
    }
    if process.role == .etcd {
      print(
        "[upgrade/staticpods] Restarting the etcd static pod and backing up its manifest to \"\(backup)\""
      )
      print(
        "[orrery] not simulated: the copy of etcd's data in /etc/kubernetes/tmp; take a snapshot")
      // It is the kubelet that restarts it.
      if world.process(.kubelet, on: host)?.isRunning == true {
        world.restartContainer(process.id, cause: cause)
      }
    } else {
      print(
        "[upgrade/staticpods] Moving new manifest to \"\(path)\" and backing up old manifest to \"\(backup)\""
      )
      world.write(
        world[systemOf: host].defaultManifest(of: process.role, at: target), toFile: path, on: host,
        mode: 0o600)
    }
    world.noticeFiles(on: host, cause: cause)
    print("[upgrade/staticpods] Waiting for the kubelet to restart the component")
    sleep(.seconds(2))
    wait(upTo: .minutes(5)) { world in
      let (current, node) = (world.processes[process.id], world.hosts[host].name)
      let mirror = world.object(.pod, ObjectKey(namespace: "kube-system", name: "\(name)-\(node)"))?
        .pod
      guard current.isRunning, world.isAPIServerReady(on: node),
        mirror?.isReady == true
      else { return false }
      return process.role == .etcd
        ? current.startedAt > since
        : world.version(of: process.id) == target
          && KubernetesVersion(image: mirror?.spec.containers.first?.image ?? "") == target
    } otherwise: { run, world in
      let files = world[filesOf: host]
      for backup in files.files(in: backups) {
        world.write(
          files[backup] ?? "", toFile: NodePath.manifests + "/" + backup.baseName, on: host)
      }
      throw run.failure(
        "couldn't upgrade control plane. kubeadm has tried to recover everything into the earlier "
          + "state. Errors faced: failed to obtain static Pod hash for component \(name) on Node "
          + "\(world.hosts[host].name): context deadline exceeded")
    }
    thenPrint("[upgrade/staticpods] Component \"\(name)\" upgraded successfully!")
  }

  /// The cluster's ConfigMap replaces the file, so edits made by hand are lost.
  private mutating func upgradeKubeletConfiguration() {
    begin(phase: "kubelet-config")
    send(Self.request(.get, .configMap, "kubelet-config"), to: "get config map") {
      run, world, maps in
      guard let text = world[filesOf: run.host][NodePath.kubeletConfig] else {
        throw run.failure("open \(NodePath.kubeletConfig): no such file or directory")
      }
      let backup = run.backupFolder("kubelet-config", world) + "/config.yaml"
      world.write(text, toFile: backup, on: run.host)
      world.write(
        maps.first?.configMap?.data["kubelet"] ?? text, toFile: NodePath.kubeletConfig, on: run.host
      )
      run.print("[upgrade] Backing up kubelet config file to " + backup)
      run.print(
        "[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!"
      )
    }
  }

  private mutating func upgradeAddons(to target: KubernetesVersion) {
    begin(phase: "addon/kube-proxy")
    readControlPlane { run, _, instances in
      let behind = instances.filter { $0.component == "kube-apiserver" && $0.version != target }
      guard behind.isEmpty else {
        return run.print(
          "[upgrade/addon] Skipping upgrade of addons because control plane instances "
            + "[\(behind.map(\.node).joined(separator: " "))] have not been upgraded")
      }
      var document = JSONObject()
      document[path: "spec.template.spec.containers"] = .array([
        .fields(["name": "kube-proxy", "image": "registry.k8s.io/kube-proxy:\(target)"])
      ])
      run.patch(.daemonSet, "kube-proxy", .object(document))
      run.thenPrint("[addons] Applied essential addon: kube-proxy")
    }
  }
}

extension ManagedCertificate {
  /// The component that loads it.
  fileprivate var component: String {
    name.hasPrefix("etcd-")
      ? "etcd" : name.hasSuffix(".conf") ? "kube-" + name.dropLast(5) : "kube-apiserver"
  }
}
