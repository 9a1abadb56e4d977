import Basics
import ContainerModel
import Engine
import KubeAPI
import Manifests

/// Parses a scenario's `cluster:` section, which gives machine counts by role or a list of
/// machines.
extension ScenarioParser {
  /// - Parameter revision: the engine revision of the recording that has it.
  func cluster(_ tree: YAMLTree, revision: Int? = nil) throws(ManifestProblem) -> ClusterSpec {
    try check(
      tree,
      [
        "masters", "workers", "zones", "etcd", "etcdMembers", "seed", "machines", "flags",
        "kubeSystem", "like", "bare", "images", "startTime", "version", "balancerCheck", "turns",
      ])
    var topology = ClusterSpec.EtcdTopology.stacked
    if let etcd = tree["etcd"] {
      guard let found = ClusterSpec.EtcdTopology(rawValue: try text(etcd)) else {
        throw problem(etcd, "expected stacked or external")
      }
      topology = found
    }
    func number(
      _ name: String, _ range: ClosedRange<Int>, _ fallback: Int
    ) throws(ManifestProblem) -> Int {
      guard let tree = tree[name] else { return fallback }
      return try integer(tree, range)
    }
    var spec = ClusterSpec(
      masters: try number("masters", topology == .external ? 0...7 : 1...7, 3),
      workers: try number("workers", 0...5000, 5),
      zones: try number("zones", 1...16, 1), etcd: topology,
      etcdMembers: try number("etcdMembers", 1...7, 3),
      seed: try optional(tree["seed"], seed) ?? 1)
    spec.hasKubeSystem = try optional(tree["kubeSystem"], bool) ?? spec.hasKubeSystem
    spec.takesTurns = try optional(tree["turns"], bool) ?? false
    if let name = tree["balancerCheck"] {
      guard let found = ClusterSpec.BalancerCheck(rawValue: try text(name)) else {
        throw problem(name, "expected healthz or tcp")
      }
      spec.balancerCheck = found
    }
    if let like = tree["like"] {
      spec.like = LocalCluster(rawValue: try text(like))
      guard let tool = spec.like else { throw problem(like, "expected kind, minikube or kubeadm") }
      tool.rename(&spec.machines)
    }
    if let version = tree["version"] {
      guard let release = KubernetesVersion(series: try text(version)) else {
        throw problem(version, "expected 1.35 or 1.36")
      }
      spec.version = release
    }
    if let start = tree["startTime"] {
      let latest = Timestamp(microseconds: 7_000_000_000_000_000)
      guard let time = Timestamp(rfc3339: try text(start)),
        (Timestamp(microseconds: 0)...latest).contains(time)
      else {
        throw problem(start, "expected a time from 1970 to 2190, such as 2026-03-01T09:00:00Z")
      }
      spec.startTime = time.truncatedToSeconds
    }
    spec.images = try optional(tree["images"], images) ?? []
    if let machines = tree["machines"] {
      spec.machines = try self.machines(machines, topology)
    }
    spec.isBare = try optional(tree["bare"], bool) ?? false
    if let words = spec.problem { throw problem(tree["bare"] ?? tree, words) }
    if let flags = tree["flags"] { try read(flags, into: &spec, revision: revision) }
    return spec
  }

  private func read(_ tree: YAMLTree, into spec: inout ClusterSpec, revision: Int?)
    throws(ManifestProblem)
  {
    for component in tree.fields {
      for flag in component.tree.fields {
        spec.flags.append(
          ClusterSpec.ComponentFlag(
            component: component.key, name: flag.key, value: try text(flag.tree)))
      }
    }
    let wasLenient =
      revision.map { $0 <= RecordedFlags.lastLenientRevision } ?? StoredFiles.includes(file)
    if wasLenient { spec.flags = RecordedFlags.migrated(spec.flags) }
    for flag in spec.flags {
      guard let words = flag.problem else { continue }
      throw problem(tree[flag.component]?[flag.name] ?? tree, words)
    }
    // With an election's impossible times, the recorded component has exited, and does so again.
    guard let refusal = FlagRefusal(spec), !wasLenient || refusal.component == "etcd" else {
      return
    }
    throw problem(tree[refusal.component] ?? tree, refusal.text)
  }

  func images(_ tree: YAMLTree) throws(ManifestProblem) -> [JSONValue] {
    guard case .array(let entries) = tree.json, entries.count <= 200 else {
      throw problem(tree, "expected a list of at most 200 image profiles")
    }
    for item in tree.items {
      guard let (path, message) = ImageProfile.problem(in: item.json) else { continue }
      throw problem(path.reduce(item) { $0[$1] ?? $0 }, message)
    }
    return entries
  }

  private func machines(
    _ tree: YAMLTree, _ topology: ClusterSpec.EtcdTopology
  ) throws(ManifestProblem) -> [ClusterSpec.Machine] {
    var machines: [ClusterSpec.Machine] = []
    for item in tree.items {
      try check(item, Self.machineFields + ["cordoned", "managed"])
      guard let nameTree = item["name"] else { throw problem(item, "a machine needs a name") }
      let name = try text(nameTree)
      if machines.contains(where: { $0.name == name }) {
        throw problem(nameTree, "there is another machine \"\(name)\"")
      }
      guard
        let role = ClusterSpec.Machine.Role(rawValue: try optional(item["role"], text) ?? "worker")
      else { throw problem(item["role"] ?? item, "expected master, worker or etcd") }
      let limit: Int = role == .worker ? 5000 : 7
      guard machines.count(where: { $0.role == role }) < limit else {
        throw problem(item, "expected at most \(limit) machines with role: \(role.rawValue)")
      }
      machines.append(try machine(item, name: name, role: role, defaultZone: "zone-1"))
    }
    guard machines.contains(where: { $0.role == .master }) else {
      throw problem(tree, "expected at least one machine with role: master")
    }
    if topology == .external, !machines.contains(where: { $0.role == .etcd }) {
      throw problem(tree, "external etcd needs machines with role: etcd")
    }
    return machines
  }

  /// `addNode:` takes a role, or a machine whose name and zone may be left out.
  func addedMachine(_ tree: YAMLTree) throws(ManifestProblem) -> ClusterSpec.Machine {
    var roleTree: YAMLTree? = tree
    if case .object = tree.json {
      try check(tree, Self.machineFields)
      roleTree = tree["role"]
    }
    guard
      let role: ClusterSpec.Machine.Role = .init(
        rawValue: try optional(roleTree, text) ?? "worker"), role != .etcd
    else { throw problem(roleTree ?? tree, "expected worker or master") }
    return try machine(
      tree, name: try optional(tree["name"], text) ?? "", role: role, defaultZone: "")
  }

  private static let machineFields: [String] = [
    "name", "role", "cpu", "memory", "pods", "zone", "labels", "taints", "allocatable", "dedicated",
  ]

  private func machine(
    _ item: YAMLTree, name: String, role: ClusterSpec.Machine.Role, defaultZone: String
  ) throws(ManifestProblem) -> ClusterSpec.Machine {
    var machine: ClusterSpec.Machine = ClusterSpec.Machine(name: name, role: role)
    if let cpu = item["cpu"] { machine.cpu = try quantity(cpu) }
    if let memory = item["memory"] { machine.memory = try quantity(memory) }
    if let pods = item["pods"] { machine.pods = try integer(pods, 1...100_000) }
    machine.zone = try optional(item["zone"], text) ?? defaultZone
    for field in item["labels"]?.fields ?? [] {
      machine.labels[field.key] = try text(field.tree)
    }
    for taint in item["taints"]?.items ?? [] { machine.taints.append(try self.taint(taint)) }
    for field in item["allocatable"]?.fields ?? [] {
      machine.allocatable[field.key] = try quantity(field.tree)
    }
    machine.isCordoned = try optional(item["cordoned"], bool) ?? false
    machine.isDedicated = try optional(item["dedicated"], bool) ?? true
    machine.isManaged = try optional(item["managed"], bool) ?? false
    if role != .master, let field = item["dedicated"] ?? item["managed"] {
      throw problem(field, "dedicated and managed are for machines with role: master")
    }
    return machine
  }

  private func quantity(_ tree: YAMLTree) throws(ManifestProblem) -> Quantity {
    guard let quantity = Quantity(try text(tree)) else {
      throw problem(tree, "expected a quantity such as 4, 500m or 16Gi")
    }
    return quantity
  }

  /// `key=value:Effect` or `{key, value, effect}`.
  private func taint(_ tree: YAMLTree) throws(ManifestProblem) -> Taint {
    if case .object = tree.json {
      try check(tree, ["key", "value", "effect"])
      var taint = Taint()
      if let key = tree["key"] { taint.key = try text(key) }
      if let value = tree["value"] { taint.value = try text(value) }
      if let effect = tree["effect"] { taint.effect = try text(effect) }
      return taint
    }
    let words = try text(tree).split(separator: ":", maxSplits: 1).map(String.init)
    guard words.count == 2, ["NoSchedule", "PreferNoSchedule", "NoExecute"].contains(words[1])
    else {
      throw problem(tree, "expected key=value:Effect with NoSchedule or NoExecute")
    }
    let pair = words[0].split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      .map(String.init)
    guard !pair[0].isEmpty else { throw problem(tree, "a taint needs a key: key=value:Effect") }
    return Taint(key: pair[0], value: pair.count > 1 ? pair[1] : "", effect: words[1])
  }
}
