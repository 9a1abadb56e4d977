import Basics
import ContainerModel
import Engine
import KubeAPI

// `kubeadm upgrade plan`, and the checks that it shares with `apply`.
extension Procedure.Run {
  /// A component on a node.
  struct Instance: Sendable {
    let component: String
    let node: String
    let version: KubernetesVersion
  }

  static let labelNotice: String =
    "[orrery] A version is only a label here: every version behaves as \(KubernetesVersion.latest.series) does."
  static let upgradedComponents: [String] = [
    "kube-apiserver", "kube-controller-manager", "kube-scheduler",
  ]

  func version(_ text: String) throws -> KubernetesVersion {
    guard let version = KubernetesVersion(text), !text.contains("-") else {
      throw failure(
        "version \"\(text)\" doesn't match patterns for neither semantic version nor labels (stable, latest, ...)"
      )
    }
    return version
  }

  /// Reads the control plane's versions from its mirror pods.
  mutating func readControlPlane(_ receive: @escaping Receiver<[Instance]>) {
    send(Self.request(.list, .pod), to: "list the control plane's pods") { run, world, objects in
      let pods = objects.compactMap(\.pod)
      let instances = Self.upgradedComponents.flatMap { name in
        pods.filter { $0.metadata.labels["component"] == name }.compactMap { pod in
          KubernetesVersion(image: pod.spec.containers.first?.image ?? "").map {
            Instance(component: name, node: pod.spec.nodeName, version: $0)
          }
        }
      }
      try receive(&run, &world, instances)
    }
  }

  /// Hands over the kubelets if the cluster is fit for an upgrade.
  mutating func checkHealth(_ options: Arguments, _ receive: @escaping Receiver<[Instance]>) {
    print("[upgrade] Running cluster health checks")
    send(Self.request(.list, .node), to: "list nodes") { run, world, objects in
      let nodes = objects.compactMap(\.node)
      var errors: [(check: String, text: String)] = []
      // The real check runs a Job, which needs these two.
      if nodes.contains(where: { !$0.spec.unschedulable && $0.spec.taints.isEmpty }),
        ["kube-controller-manager", "kube-scheduler"].contains(where: { name in
          !world.masterHosts.contains { world.process(named: name, on: $0)?.isRunning == true }
        })
      {
        errors.append(
          (
            "CreateJob",
            "Job \"upgrade-health-check\" in the namespace \"kube-system\" did not complete in 15s"
          ))
      }
      let notReady = nodes.filter {
        $0.metadata.labels["node-role.kubernetes.io/control-plane"] != nil
          && !$0.isReady
      }
      if !notReady.isEmpty {
        let names = notReady.map(\.metadata.name).joined(separator: " ")
        errors.append(
          ("ControlPlaneNodesReady", "there are NotReady control-planes in the cluster: [\(names)]")
        )
      }
      let missing = Self.upgradedComponents.map(NodePath.manifest).filter {
        !world[filesOf: run.host].exists($0)
      }
      if !missing.isEmpty {
        errors.append(
          ("StaticPodManifest", "manifest files not found: [\(missing.joined(separator: " "))]"))
      }
      try run.report(preflight: errors, options)
      let kubelets = nodes.compactMap { node in
        KubernetesVersion(node.status.nodeInfo["kubeletVersion"] ?? "").map {
          Instance(component: "kubelet", node: node.metadata.name, version: $0)
        }
      }
      try receive(&run, &world, kubelets)
    }
  }

  /// - Returns: the version of kubeadm.
  @discardableResult
  mutating func printVersions(cluster: KubernetesVersion, _ world: World) -> KubernetesVersion {
    let own = world[systemOf: host].installedVersion(of: "kubeadm")
    print(
      "[upgrade/versions] Cluster version: \(cluster)\n[upgrade/versions] kubeadm version: \(own)")
    return own
  }

  /// The version skew policy.
  mutating func checkSkew(
    from cluster: KubernetesVersion, to target: KubernetesVersion, kubelets: [Instance],
    isForced: Bool, _ world: World
  ) throws {
    let own = printVersions(cluster: cluster, world)
    let subject =
      "Specified version to \(target < cluster ? "downgrade" : "upgrade") to \"\(target)\" is "
    var (fatal, skippable) = ([String](), [String]())
    if target.minor > cluster.minor + 1 {
      fatal.append(subject + "too high; kubeadm can upgrade only 1 minor version at a time")
    } else if target.minor < cluster.minor - 1 {
      fatal.append(subject + "too low; kubeadm can downgrade only 1 minor version at a time")
    }
    if target.minor > own.minor {
      fatal.append(
        subject + "at least one minor release higher than the kubeadm minor release "
          + "(\(target.minor) > \(own.minor)). Such an upgrade is not supported")
    } else if target > own {
      skippable.append(
        subject
          + "higher than the kubeadm version \"\(own)\". Upgrade kubeadm first using the tool "
          + "you used to install kubeadm")
    } else if target.minor < own.minor {
      skippable.append(
        "Kubeadm version \(own) can only be used to upgrade to Kubernetes version \(own.series)")
    }
    let old = Set(kubelets.map(\.version)).sorted().filter { $0.minor + 3 < target.minor }
    if !old.isEmpty {
      skippable.append(
        "There are kubelets in this cluster that are too old that have these versions \(old)")
    }
    let list = "\n\n" + (fatal + skippable).map { "\t- \($0)\n" }.joined() + "\n"
    if !fatal.isEmpty {
      throw failure(
        "the version argument is invalid due to these fatal errors:" + list
          + "Please fix the misalignments highlighted above and try upgrading again")
    }
    guard !skippable.isEmpty else { return }
    guard isForced else {
      throw failure(
        "the version argument is invalid due to these errors:" + list
          + "Can be bypassed if you pass the --force flag")
    }
    warn(
      "[upgrade/preflight] Found \(skippable.count) potential version compatibility errors but "
        + "skipping since the --force flag is set:" + list.dropLast(2))
  }

  mutating func planUpgrade(_ options: Arguments, _ world: World) throws {
    let wanted = try options.operands.first.map(version)
    try connect(options, world)
    print("[preflight] Running pre-flight checks.")
    readConfiguration(for: "upgrade/config") { run, _, configuration in
      run.checkHealth(options) { run, _, kubelets in
        run.readControlPlane { run, world, instances in
          let servers = instances.filter { $0.component == "kube-apiserver" }
          let cluster = servers.map(\.version).max() ?? configuration.version
          run.print("[upgrade] Fetching available versions to upgrade to")
          let own = run.printVersions(cluster: cluster, world)
          // kubeadm offers nothing beyond its own minor release.
          let releases = KubernetesVersion.releases.filter {
            $0.minor <= max(own.minor, cluster.minor)
          }
          let newest = wanted ?? releases.last ?? own
          run.print("[upgrade/versions] Target version: \(newest)")
          let targets = (wanted.map { [$0] } ?? releases).filter { $0 > cluster }
          for target in targets {
            run.printPlan(
              to: target, kubelets, instances, kubeadm: own, hasEtcd: world.spec.etcd == .stacked)
          }
          let behind = (instances + kubelets).filter { $0.version < cluster }.map(\.node)
          if targets.isEmpty, behind.isEmpty { run.print("\nYou're up-to-date.") }
          if targets.isEmpty, !behind.isEmpty {
            run.print(
              "\n[orrery] Not yet at \(cluster): " + Set(behind).sorted().joined(separator: ", "))
          }
          run.print("\n" + Self.labelNotice)
        }
      }
    }
  }

  private mutating func printPlan(
    to target: KubernetesVersion, _ kubelets: [Instance], _ instances: [Instance],
    kubeadm: KubernetesVersion, hasEtcd: Bool
  ) {
    func table(_ instances: [Instance]) -> [[String]] {
      [["COMPONENT", "NODE", "CURRENT", "TARGET"]]
        + instances.map { [$0.component, $0.node, "\($0.version)", "\(target)"] }
    }
    print(
      "\nComponents that must be upgraded manually after you have upgraded the control plane with "
        + "'kubeadm upgrade apply':")
    io.print(columns: table(kubelets))
    print("\nUpgrade to the latest version in the v\(target.series) series:\n")
    let proxy = instances.map(\.version).min().map {
      [Instance(component: "kube-proxy", node: "", version: $0)]
    }
    func unchanged(_ name: String, _ node: String, _ pod: PodSpec?) -> [String] {
      let tag = pod?.containers.first?.image.cut(at: ":")?.after ?? ""
      return [name, node, tag, tag]
    }
    let dns = KubeadmManifests.addons.compactMap(\.deployment).first { $0.key.name == "coredns" }
    let etcd = KubeadmManifests.staticPods.first { $0.key.name == "etcd" }
    io.print(
      columns: table(instances + (proxy ?? [])) + [
        unchanged("CoreDNS", "", dns?.spec.template.spec)
      ]
        + instances.filter { hasEtcd && $0.component == "kube-apiserver" }.map {
          unchanged("etcd", $0.node, etcd?.spec)
        })
    print("\nYou can now apply the upgrade by executing the following command:\n")
    print("\tkubeadm upgrade apply \(target)")
    guard kubeadm < target else { return }
    print("\nNote: Before you can perform this upgrade, you have to update kubeadm to \(target).")
  }
}
