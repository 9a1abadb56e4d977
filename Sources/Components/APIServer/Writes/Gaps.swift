import KubeAPI

// What a real cluster would do with a write, and this one will not. The writer gets a warning.
extension APIServer {
  func gaps(in object: APIObject, old: APIObject?, _ call: Call) -> [String] {
    if let map = object.configMap, map.key.namespace == "kube-system", let old = old?.configMap {
      return Self.gaps(inAddonSettings: map, old: old)
    }
    if call.request.user.hasPrefix("system:node:") {
      return ["NodeRestriction is not simulated; a real cluster may refuse this from a kubelet"]
    }
    if object.key == BootstrapToken.clusterInfo, let before = old?.configMap?.data["kubeconfig"],
      object.configMap?.data["kubeconfig"] != before
    {
      return ["the effect of the kubeconfig in cluster-info is not simulated"]
    }
    if let node = object.node, configuration.hasCloud {
      return CloudLabel.strayed(on: node).map {
        "the cloud controller manager sets \($0.rawValue) to the value of \($0.twin); "
          + "to change it, set both labels"
      }
    }
    if object.kind == .daemonSet, object.key == Self.kubeProxy, let old {
      // Its `--config` has to exist.
      let usual = Self.flags(of: old)
      return Self.flags(of: object).filter { !usual.contains($0) && !$0.hasPrefix("--config=") }
        .map { "the effect of \($0) on kube-proxy is not simulated" }
    }
    if old == nil, object.secret?.type == "kubernetes.io/service-account-token" {
      return [
        "this Secret's token works inside the simulation only; for a client outside it, use "
          + "`kubectl create token`"
      ]
    }
    if old == nil, let name = object.pod?.spec.schedulerName,
      !["", "default-scheduler"].contains(name)
    {
      return ["only default-scheduler runs in this simulation, so \(name) will not place this pod"]
    }
    if old == nil, let name = (object.view() as StorageClass?)?.provisioner,
      name != "kubernetes.io/no-provisioner",
      !configuration.hasCloud || !CloudDriver.serves(name)
    {
      return ["the provisioner \(name) is not simulated in this cluster; create volumes by hand"]
    }
    if let notice = policyNotice(for: object, old: old) { return [notice] }
    if let ingress = object.view(as: Ingress.self) {
      let known = old?.view(as: Ingress.self)?.nginxGaps ?? []
      return ingress.nginxGaps.filter { !known.contains($0) }
    }
    guard case .builtIn = object.kind.definition.schema else {
      return gaps(inCustom: object, isNew: old == nil)
    }
    return []
  }

  private static let kubeProxy: ObjectKey = ObjectKey(namespace: "kube-system", name: "kube-proxy")

  private static func flags(of workload: APIObject) -> [String] {
    guard let container = workload.workload?.template.spec.containers.first else { return [] }
    return (container.command + container.args).filter { $0.hasPrefix("-") }
  }

  /// Whichever of a policy and flannel comes second gets it.
  private func policyNotice(for object: APIObject, old: APIObject?) -> String? {
    let isNewRule = object.kind == .networkPolicy && object.spec != old?.spec
    let isNewNetwork =
      old == nil && PolicyNotice.installsFlannel(object) && !objects(.networkPolicy).isEmpty
    guard isNewRule || isNewNetwork else { return nil }
    let daemonSets = Array(objects(.daemonSet).values) + (isNewNetwork ? [object] : [])
    return PolicyNotice(daemonSets: daemonSets, usualNetwork: configuration.networkWithoutPolicies)
      .text
  }

  func imageGaps(in object: APIObject, old: APIObject?) -> [String] {
    var seen = Set(old.map(Self.images) ?? [])
    return Self.images(of: object).filter { seen.insert($0).inserted }.compactMap { image in
      let repository = String(image.prefix { $0 != ":" && $0 != "@" })
      if let name = Pod.controlPlane.first(where: { repository == "registry.k8s.io/" + $0 }) {
        return "\(name) is not simulated outside a master's static pod; this copy is assumed to "
          + "work, and does nothing"
      }
      guard !object.key.isSystemComponent, configuration.isImageAssumed(image) else { return nil }
      return "the image \(image) is not simulated; it is assumed to work"
    }
  }

  private static func images(of object: APIObject) -> [String] {
    guard let spec = object.pod?.spec ?? object.workload?.template.spec else { return [] }
    return (spec.initContainers + spec.containers).map(\.image)
  }

  private static func gaps(inAddonSettings map: ConfigMap, old: ConfigMap) -> [String] {
    if map.key.name == "kube-proxy", map.data != old.data {
      return ["kube-proxy's settings are stored, but have no effect in this simulation"]
    }
    if map.key.name == "kubeadm-config" {
      return KubeadmSetting.notices(
        from: KubeadmSetting.text(of: old), to: KubeadmSetting.text(of: map))
    }
    guard map.key.name == "coredns" else { return [] }
    let words = (map.data["Corefile"] ?? "").split(separator: "\n").compactMap {
      $0.split(whereSeparator: \.isWhitespace).first
    }
    return CoreDNSPlugins.all.filter {
      words.contains($0) && !CoreDNSPlugins.simulated.contains($0)
    }
    .map { "the CoreDNS plugin \($0) has no effect in this simulation" }
  }

  private func gaps(inCustom object: APIObject, isNew: Bool) -> [String] {
    let kind = object.kind
    var gaps: [String] = []
    let definition = cached(.customResourceDefinition, ObjectKey(name: kind.groupResource))
    if definition?.fields["spec"]?.text().contains("x-kubernetes-validations") == true {
      gaps.append("the CEL rules of \(kind.kind) were not checked: CEL is not simulated")
    }
    if kind.group == GatewayRules.group, isNew {
      if !GatewayRules.kinds.contains(kind) {
        gaps.append("\(kind.kind) has no effect in this simulation")
      }
      if kind == .gatewayClass {
        gaps.append(
          "Orrery's built-in proxy serves this class; a real cluster needs its controller installed"
        )
      }
      if kind == .gateway, let name = object.spec["gatewayClassName"]?.stringValue,
        cached(.gatewayClass, ObjectKey(name: name)) == nil
      {
        gaps.append(
          "there is no GatewayClass \(name); Orrery's built-in proxy serves this Gateway, "
            + "but a real cluster would not")
      }
      if kind == .gateway, object.spec["addresses"] != nil {
        gaps.append("spec.addresses has no effect in this simulation")
      }
      if kind == .httpRoute, object.spec.items("rules").contains(where: { $0["timeouts"] != nil }) {
        gaps.append("timeouts have no effect in this simulation")
      }
    }
    // An operator is recognised by its project's name, as in cert-manager.io or postgresql.cnpg.io.
    let labels = kind.group.split(separator: ".").dropLast().suffix(1)
    guard isNew, let project = labels.first, !["k8s", "x-k8s", "example"].contains(project),
      objects(kind).isEmpty
    else { return gaps }
    let isModelled = objects(.pod).values.contains { object in
      object.key.namespace.contains(project)
        || object.pod?.spec.containers.contains { $0.image.contains(project) } == true
    }
    guard isModelled else { return gaps }
    return gaps + [
      "the operator for \(kind.kind) is not simulated: its pods run, but nothing acts on this object"
    ]
  }
}
