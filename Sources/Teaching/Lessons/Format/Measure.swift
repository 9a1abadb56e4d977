import Basics
import Engine
import Etcd
import Inspection
import KubeAPI
import MVCC
import Manifests
import Scenarios

/// Reads one figure off the cluster, as in `{leader: etcd}` or `{readyPods: app=web}`.
struct Measure: Sendable {
  /// A figure of the right unit, for validating a file without running it.
  let standIn: Figure
  let read: @Sendable (World, ScriptState) -> Figure
}

extension Measure {
  private enum Kind: String, CaseIterable {
    case since, oneOf, leader, follower, memberID, etcd, nodes, apiServers
    case pods, readyPods, restarts, podName, nodeOf, containers, copies, traffic, rolledOut
    case podNames, remaining, exits, key, firstStep, application, kubectl, running, modRevision,
      file
  }
  private enum StepFigure: String, CaseIterable { case actor, delay }
  private enum Origin: String, CaseIterable { case run, fault }
  private enum NodeState: String, CaseIterable { case ready, notReady, evicting }
  private enum EtcdFigure: String, CaseIterable {
    case revision, term, voters, alarms, size, sizeInUse, uncommitted, leaderless, compacted
  }

  private static let elected: [String] = [
    "etcd", "kube-scheduler", "kube-controller-manager", "cloud-controller-manager",
  ]

  init(_ tree: YAMLTree, _ syntax: ScenarioSyntax) throws(ManifestProblem) {
    guard let first: YAMLTree.Field = tree.fields.first, let kind: Kind = Kind(rawValue: first.key)
    else {
      let kinds: String = Kind.allCases.map(\.rawValue).joined(separator: ", ")
      throw syntax.problem(tree, "expected a measure such as {leader: etcd}: one of \(kinds)")
    }
    let value: YAMLTree = first.tree
    var known: [String] = [first.key]
    func option(_ key: String) throws(ManifestProblem) -> String? {
      known.append(key)
      guard let field: YAMLTree = tree[key] else { return nil }
      return try syntax.text(field)
    }
    switch kind {
    case .since:
      let origin: Origin = try syntax.choice(value)
      self = Measure(standIn: .duration(.seconds(1))) { world, state in
        .duration(world.now - (origin == .run ? state.startedAt : state.lastFaultAt))
      }
    case .leader:
      let component: String = Self.elected[try syntax.index(value, in: Self.elected)]
      self = .name { $0.leaders(of: component).first }
    case .running:
      let name = try syntax.text(value)
      guard let role = Process.Role.allCases.first(where: { $0.name == name }) else {
        throw syntax.problem(value, "expected a component, such as kube-scheduler or kubelet")
      }
      self = .running(role, on: try option("node"))
    case .file:
      let path = try syntax.text(value)
      let node = try option("node") ?? NodeLogin.workstation
      self = .count { world in
        world.host(named: node).map { world[filesOf: $0.id].exists(path) } == true ? 1 : 0
      }
    case .modRevision:
      let key = Key(try syntax.text(value))
      self = .count { Int($0.store?.get(key)?.modRevision ?? 0) }
    case .oneOf:
      var names: [String] = []
      for item in try syntax.list(value, of: "names", 1...100) {
        names.append(try syntax.text(item))
      }
      self = .name { [names] world in
        var draws: Draws = Draws(world.spec.seed, world.now.microseconds)
        return names[Int(draws.next() % UInt64(names.count))]
      }
    case .follower:
      let number: Int = try syntax.integer(value, 1...6)
      self = .name { world in
        world.runningEtcdHosts.filter { !world.etcdLeads($0) }.dropFirst(number - 1).first
      }
    case .memberID:
      let host: String = try syntax.text(value)
      self = .name { world in
        Self.member(nil, world)?.members.first { $0.name == host }.map { String($0.id, radix: 16) }
      }
    case .application: self = .application(try syntax.choice(value))
    case .kubectl:
      _ = try syntax.index(value, in: ["state"])
      self = .name { world in
        switch ClusterAbility(of: world).writes {
        case .whole: "works"
        case .unreliable: "is unreliable"
        case .down: "is down"
        }
      }
    case .etcd: self = .etcd(try syntax.choice(value), member: try option("member"))
    case .nodes: self = .nodes(try syntax.choice(value))
    case .apiServers:
      let isInRotation: Bool = try syntax.index(value, in: ["ready", "inRotation"]) == 1
      self = .count { world in
        if isInRotation { return world.loadBalancer.backends.count { $0.isUp } }
        return world.masterHosts.count { world.isAPIServerReady(on: world.hosts[$0].name) }
      }
    case .containers:
      _ = try syntax.index(value, in: ["phantom"])
      self = .count { ClusterFacts($0).phantoms.count }
    case .copies:
      let prefix: String = try syntax.text(value) + "-"
      self = .count { world in
        let facts = ClusterFacts(world)
        let running = world.hosts.flatMap { facts.runningPods(on: $0.id) }
        return running.count { $0.name.hasPrefix(prefix) }
      }
    case .traffic:
      let service: ObjectKey = ObjectKey(
        namespace: try option("namespace") ?? "default", name: try syntax.text(value))
      self = .count { $0.traffic(to: [service], requests: 100).first?.succeeded ?? 0 }
    case .rolledOut:
      let words: [Substring] = try syntax.text(value).split(separator: "/")
      let kinds: [ResourceKind] = [.deployment, .statefulSet]
      guard words.count == 2,
        let kind: ResourceKind = kinds.first(where: { $0.singular == words[0] })
      else { throw syntax.problem(value, "expected deployment/NAME or statefulset/NAME") }
      self = .rolledOut(
        kind, ObjectKey(namespace: try option("namespace") ?? "default", name: String(words[1])))
    case .remaining:
      let names = try syntax.text(value).split(separator: " ").map(String.init)
      let namespace = try option("namespace") ?? "default"
      self = .count { world in
        names.count { world.object(.pod, ObjectKey(namespace: namespace, name: $0)) != nil }
      }
    case .exits:
      let words = try syntax.text(value).split(separator: "/").map(String.init)
      guard words.count == 2, let role = Process.Role.allCases.first(where: { $0.name == words[1] })
      else { throw syntax.problem(value, "expected HOST/PROCESS, such as master-1/kube-apiserver") }
      self = .exits(of: role, on: words[0])
    case .firstStep: self = .firstStep(try syntax.choice(value), about: try option("about"))
    case .key:
      let key = Key(try syntax.text(value))
      self = .name { world in
        guard case .bytes(let bytes)? = world.store?.get(key)?.value else { return nil }
        return String(decoding: bytes, as: UTF8.self)
      }
    case .pods, .readyPods, .restarts, .podName, .podNames, .nodeOf:
      self = .pods(
        kind, try syntax.selector(value), namespace: try option("namespace") ?? "default",
        node: try option("node"))
    }
    try syntax.check(tree, known)
  }

  static func count(_ read: @escaping @Sendable (World) -> Int) -> Measure {
    Measure(standIn: .number(1)) { world, _ in .number(read(world)) }
  }

  static func name(_ read: @escaping @Sendable (World) -> String?) -> Measure {
    Measure(standIn: .text("name")) { world, _ in .text(read(world) ?? "none") }
  }

  private static func pods(
    _ kind: Kind, _ selector: LabelSelector, namespace: String, node: String?
  ) -> Measure {
    @Sendable func chosen(_ world: World) -> [Pod] {
      world.objects(.pod).compactMap(\.pod).filter { pod in
        pod.metadata.namespace == namespace && pod.metadata.deletionTimestamp == nil
          && selector.matches(pod.metadata.labels) && (node == nil || pod.spec.nodeName == node)
      }
    }
    switch kind {
    case .readyPods: return count { chosen($0).count { $0.isReady } }
    case .restarts:
      return count {
        chosen($0).flatMap(\.status.containerStatuses).reduce(0) { $0 + Int($1.restartCount) }
      }
    case .podName: return name { chosen($0).first?.metadata.name }
    case .podNames: return name { chosen($0).map(\.metadata.name).joined(separator: " ") }
    case .nodeOf: return name { chosen($0).map(\.spec.nodeName).first { !$0.isEmpty } }
    default: return count { chosen($0).count }
    }
  }

  /// Who has acted first in the scene's run, or how long after its start. Without a step, nobody has, and
  /// the wait goes on.
  private static func firstStep(_ figure: StepFigure, about name: String?) -> Measure {
    Measure(standIn: figure == .actor ? .text("name") : .duration(.seconds(1))) { world, state in
      let step = SceneChain(in: world, since: state.startedAt).firstReaction(about: name)
      guard figure == .delay else { return .text(step?.actor.name ?? "none") }
      return .duration((step?.at ?? world.now) - state.startedAt)
    }
  }

  /// How many copies of a component run, on one machine or on all.
  private static func running(_ role: Process.Role, on name: String?) -> Measure {
    count { world in
      world.hosts.count { host in
        (name ?? host.name) == host.name && world.process(role, on: host.id)?.isRunning == true
      }
    }
  }

  /// How often a process has ended.
  private static func exits(of role: Process.Role, on name: String) -> Measure {
    count { world in
      guard let host = world.host(named: name), let process = world.process(role, on: host.id)
      else { return 0 }
      let isDown = !process.isAlive && process.endedAt != nil
      return process.restarts + (isDown ? 1 : 0)
    }
  }

  /// A workload's ready pods, or 0 until all its pods have the latest template.
  private static func rolledOut(_ kind: ResourceKind, _ key: ObjectKey) -> Measure {
    count { world in
      guard let object: JSONValue = world.object(kind, key)?.json() else { return 0 }
      func status(_ field: String) -> Int64 { object["status"]?[field]?.integerValue ?? 0 }
      let isCurrent: Bool =
        status("observedGeneration") == object["metadata"]?["generation"]?.integerValue
        && status("updatedReplicas") == status("replicas")
      return isCurrent ? Int(status("readyReplicas")) : 0
    }
  }

  private static func nodes(_ state: NodeState) -> Measure {
    count { world in
      world.objects(.node).compactMap(\.node).count { node in
        switch state {
        case .ready: node.isReady
        case .notReady: !node.isReady
        case .evicting: node.spec.taints.contains { $0.effect == "NoExecute" }
        }
      }
    }
  }

  private static func etcd(_ figure: EtcdFigure, member host: String?) -> Measure {
    let unit: Figure = figure == .size || figure == .sizeInUse ? .bytes(1) : .number(1)
    return Measure(standIn: unit) { world, _ in
      guard let view: EtcdView = member(host, world) else {
        return unit.with(magnitude: figure == .leaderless ? 100 : 0)
      }
      let magnitude: Int =
        switch figure {
        case .revision: Int(view.revision)
        case .compacted: Int(max(view.compactRevision, 0))
        case .term: Int(view.term)
        case .voters: view.members.count { !$0.isLearner }
        case .alarms: view.alarms.count
        case .size: view.dbSize
        case .sizeInUse: view.dbSizeInUse
        case .uncommitted: Int(view.lastIndex) - Int(view.committed)
        case .leaderless: world.leaders(of: "etcd").isEmpty ? 100 : 0
        }
      return unit.with(magnitude: magnitude)
    }
  }

  /// The running member on `host`. If `host` is nil, the member that has applied the most entries.
  private static func member(_ host: String?, _ world: World) -> EtcdView? {
    world.etcdMemberNames.indices.compactMap { world.etcdView(at: $0) }
      .filter { host == nil || $0.name == host }.max { $0.applied < $1.applied }
  }
}
