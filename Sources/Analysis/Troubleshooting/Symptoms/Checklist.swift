import Basics
import Engine
import Explain
import Inspection
import KubeAPI

/// Chooses what to test.
package struct Checklist {
  private let world: World

  package init(_ world: World) { self.world = world }

  /// Everything that a user of this cluster could find to be broken.
  package var clusterSymptoms: [Symptom] {
    let machines = world.hosts.filter {
      !$0.isRemoved && ($0.role == .master || $0.role == .worker)
    }
    let components = world.installedProcesses.filter { process in
      let host = world.hosts[process.host]
      let isNode = host.role == .master || host.role == .worker
      // A machine that has been reset is one problem, whatever it used to run.
      if isNode, isReset(host) { return false }
      return !host.isRemoved && (host.isPowered || !isNode)
        && ![.kubelet, .containerRuntime, .cloud, .user].contains(process.role)
    }
    var found: [Symptom] = components.map { .process($0.role, host: world.hosts[$0.host].name) }
    guard !world.masterHosts.isEmpty else { return found }
    found +=
      [.writes, .oneEtcd, .staleCaches, .names(from: nil), .newPods]
      + (machines.map(\.name) + Triage(world).nodesWithoutMachine).map(Symptom.node)
    found += machines.flatMap(manifestSymptoms)
    found += world.masterHosts.filter(expectsKubectl).map { .kubectl(onNode: world.hosts[$0].name) }
    let services = world.userObjects(.service).filter { $0.key != ObjectKey.apiService }
    found += [world.objects(.ingress), services].flatMap { $0.prefix(Self.mostFetched) }.map {
      .pages($0.reference)
    }
    found += (world.proxyRoutes + services).map {
      .requests($0.reference)
    }
    for object in (Workload.kinds + [.pod]).flatMap(world.objects)
    where world.workload(of: object) == object.reference
      && object.metadata.controller?.kind != "CronJob"
      && object.pod?.component == nil
    {
      found += symptoms(ofWorkload: object.reference)
    }
    found += world.kindsInUse.filter { $0 != .event }.flatMap(world.objects).filter(isOverdue).map {
      .deletion($0.reference, $0.metadata.uid)
    }
    let triage = Triage(world)
    let drains = world.objects(.node).compactMap(\.node).compactMap(triage.blockedDrain)
    found += (triage.unboundClaims + drains + triage.uncountableBudgets).compactMap(symptom(of:))
    found += world.objects(.horizontalPodAutoscaler).map {
      .goal(.autoscaled($0.key), $0.reference)
    }
    return found + recentDenials
  }

  /// Of the Ingresses, and of the Services.
  private static let mostFetched: Int = 5

  /// On a machine that the user has set up, kubectl has a configuration only if they gave it one.
  private func expectsKubectl(on master: Int) -> Bool {
    guard world.nodes.contains(master), world.hosts[master].isPowered else { return false }
    return !world.spec.isBare || world[filesOf: master].exists("/root/.kube/config")
  }

  private func isReset(_ host: Host) -> Bool {
    world.nodes.contains(host.id) && world.process(.kubelet, on: host.id)?.isRunning == false
      && !world[filesOf: host.id].exists(NodePath.kubeletKubeconfig)
  }

  private func manifestSymptoms(on host: Host) -> [Symptom] {
    guard world.nodes.contains(host.id), world.process(.kubelet, on: host.id)?.isRunning == true
    else { return [] }
    let folder = world.nodes[host.id]?.staticPodPath ?? ""
    return world[filesOf: host.id].files(in: folder).isEmpty ? [] : [.manifests(onNode: host.name)]
  }

  private func symptom(of trouble: Trouble) -> Symptom? {
    guard let goal = trouble.goal, let subject = trouble.subject else { return nil }
    return .goal(goal, subject)
  }

  private func isOverdue(_ object: APIObject) -> Bool {
    object.metadata.deletionTimestamp.map { world.wallClock - $0 > .seconds(5) } == true
  }

  /// The requests of the last ten minutes that RBAC refused.
  package var recentDenials: [Symptom] {
    var found: [Symptom] = []
    _ = world.trace.newest(3, scanning: 20_000) { entry in
      guard world.now - entry.at < .minutes(10),
        case .authorization(let user, let access, false, _) = entry.record.note.reason,
        !found.contains(.access(user: user, access))
      else { return false }
      // The test knows only the groups that a name implies.
      let groups = entry.record.note.basis?.inputs.first { $0.what == "groups" }?.value.text ?? ""
      guard groups.split(separator: ",").allSatisfy({ $0.contains("system:") }) else {
        return false
      }
      found.append(.access(user: user, access))
      return true
    }
    return found
  }

  private func symptoms(ofWorkload reference: ObjectReference) -> [Symptom] {
    let isUsers = !reference.key.isSystemComponent
    let found = world.object(reference.kind, reference.key)
    let spec = found?.pod?.spec ?? found?.workload?.template.spec
    // Other pods look names up as any pod does.
    let hasOwnDNS = !world.networkPolicies.isEmpty || spec?.hostNetwork == true
    return [.workload(reference)] + (isUsers ? [.configuration(reference)] : [])
      + (world.calls.isEmpty ? [] : [.ownCalls(reference)])
      + (isUsers && hasOwnDNS ? [.names(from: reference)] : [])
  }

  /// What must work for an object to need no attention. The object's own test comes first.
  package func symptoms(about reference: ObjectReference) -> [Symptom] {
    guard let found = world.object(reference.kind, reference.key) else {
      // A machine that has no Node may be trying to join.
      let name = reference.key.name
      if reference.kind == .node, world.host(named: name) != nil { return [.node(name)] }
      let account = AbsenceDiagnosis(world).missingAccount(of: reference)
      return [account, reference].compactMap { $0.map(Symptom.existence) }
    }
    var own: [Symptom] =
      found.metadata.deletionTimestamp == nil ? [] : [.deletion(reference, found.metadata.uid)]
    var pods = Mechanism(world).pods(behind: reference)
    switch reference.kind {
    case .node:
      if let drain = found.node.flatMap(Triage(world).blockedDrain).flatMap(symptom(of:)) {
        own.append(drain)
      }
      return own + symptoms(aboutMachine: reference.key.name)
    case .httpRoute: own.append(.requests(reference))
    case .service, .ingress: own += [.requests(reference), .pages(reference)]
    case .pod, .replicaSet:
      if let process = found.pod.flatMap(world.process(runBy:)) { return symptoms(about: process) }
      // Its replacement may be well, but this pod stays as it is. A Job's own test counts its failures.
      let isReplaced = found.metadata.controller.map { $0.kind != "Job" } == true
      if isReplaced, found.pod?.status.phase == .failed { own.append(.workload(reference)) }
      own += symptoms(ofWorkload: world.workload(of: found))
      pods = found.pod.map { [$0] } ?? pods
    case _ where found.workload != nil: own += symptoms(ofWorkload: reference)
    case .horizontalPodAutoscaler: own.append(.goal(.autoscaled(reference.key), reference))
    case .namespace: pods = world.livePods(in: reference.key.name)
    case .endpoints, .endpointSlice:
      let name = found.metadata.labels["kubernetes.io/service-name"] ?? reference.key.name
      let key = ObjectKey(namespace: reference.key.namespace, name: name)
      return own + symptoms(about: ObjectReference(.service, key))
    case .networkPolicy:
      let selector = NetworkPolicy(found).podSelector
      pods = world.livePods(in: reference.key.namespace).filter {
        selector.matches($0.metadata.labels)
      }
    default: if own.isEmpty { own.append(.goal(.reconciled(reference), reference)) }
    }
    let near = Set([reference] + surroundings(of: Array(pods.prefix(200))))
    return own + clusterSymptoms.filter { objects(involvedIn: $0).contains(where: near.contains) }
      + (pods.isEmpty ? [] : [.names(from: nil)])
  }

  /// The objects whose owner would want to hear of a symptom.
  private func objects(involvedIn symptom: Symptom) -> [ObjectReference] {
    switch symptom {
    case .ownCalls(let client):
      return [client]
        + (Readings(world).failingCall(of: client).map(Mechanism(world).services(meantBy:)) ?? [])
        .map(\.reference)
    case .goal(.autoscaled(let key), let own):
      return [
        own,
        world.object(own.kind, key).flatMap {
          HorizontalPodAutoscaler($0).target(in: world.registry)
        } ?? own,
      ]
    case .configuration(let workload):
      return [workload] + StaleConfiguration(world).sources(of: workload)
    case .access(let user, _):
      let parts = user.split(separator: ":").map(String.init)
      guard parts.count == 4, parts[1] == "serviceaccount" else { return [] }
      return [ObjectReference(.serviceAccount, ObjectKey(namespace: parts[2], name: parts[3]))]
    default: return symptom.subject.map { [$0] } ?? []
    }
  }

  /// The pods' workloads, accounts and nodes, and the Services and Ingresses in front of them.
  private func surroundings(of pods: [Pod]) -> [ObjectReference] {
    guard let namespace = pods.first?.key.namespace else { return [] }
    let services = world.objects(.service, in: namespace).compactMap(\.service).filter {
      pods.contains(where: $0.selects)
    }
    let routed = world.proxyRoutes.filter {
      $0.routedServices.contains(where: services.map(\.key).contains)
    }
    return services.map(\.reference) + routed.map(\.reference)
      + pods.flatMap {
        [
          world.workload(of: $0.boxed), ObjectReference(.node, ObjectKey(name: $0.spec.nodeName)),
          ObjectReference(
            .serviceAccount, ObjectKey(namespace: namespace, name: $0.spec.serviceAccountName)),
        ]
      }
  }

  package func symptoms(about process: Process) -> [Symptom] {
    let host = world.hosts[process.host].name
    switch process.role {
    case .kubelet: return [.node(host)] + manifestSymptoms(on: world.hosts[process.host])
    case .containerRuntime: return [.node(host)]
    case .etcd: return [.process(.etcd, host: host), .oneEtcd]
    case .scheduler, .controllerManager: return [.process(process.role, host: host), .newPods]
    default: return [.process(process.role, host: host)]
    }
  }

  package func symptoms(aboutMachine name: String) -> [Symptom] {
    guard let host = world.host(named: name) else { return [.node(name)] }
    return host.processes.map { world.processes[$0] }
      .sorted { $0.role == .kubelet && $1.role != .kubelet }
      .filter { $0.role != .user && $0.role != .cloud }.flatMap(symptoms(about:))
  }

  /// The first is the one that the summary of the goal's chain is about.
  package func symptoms(of goal: WhyNotGoal) -> [Symptom] {
    let own = ownSymptoms(of: goal)
    guard case .part(let part)? = Culprit(of: goal, in: world), let first = own.first,
      first.subject != nil, Culprit(behind: first, in: world) != .part(part)
    else { return own }
    return [part] + own
  }

  private func ownSymptoms(of goal: WhyNotGoal) -> [Symptom] {
    switch goal {
    case .running(let key), .evicted(let key), .rescheduled(let key):
      return symptoms(about: ObjectReference(.pod, key))
    case .gone(let object), .event(let object), .restored(let object), .reconciled(let object):
      return symptoms(about: object)
    case .markedNotReady(let node): return symptoms(aboutMachine: node)
    case .drained(let node): return [.goal(goal, ObjectReference(.node, ObjectKey(name: node)))]
    case .unrouted(let key, _), .endpoints(let key), .reachable(let key):
      return symptoms(about: ObjectReference(.service, key))
    case .rolledOut(let key): return symptoms(about: ObjectReference(.deployment, key))
    case .autoscaled(let key):
      return symptoms(about: ObjectReference(.horizontalPodAutoscaler, key))
    case .served(let probe):
      if let pod = probe.client.flatMap({ world.object(.pod, $0) }) {
        return [.request(from: world.workload(of: pod), to: probe.target.key)]
      }
      return probe.url == nil ? symptoms(about: probe.target) : [.goal(goal, probe.target)]
    case .balanced(let host), .serving(let host): return [.process(.apiServer, host: host)]
    case .leader(let component): return symptoms(ofComponent: component)
    case .committed: return [.writes]
    case .answered: return recentDenials.prefix(1) + [.writes]
    case .acting: return symptoms(ofComponent: Process.Role.controllerManager.name)
    case .anything: return clusterSymptoms
    }
  }

  package func symptoms(of subject: WhySubject) -> [Symptom] {
    switch subject {
    case .field(let object, _), .object(let object), .copies(let object):
      return symptoms(about: object)
    case .process(let id):
      return world.processes.indices.contains(id) ? symptoms(about: world.processes[id]) : []
    case .leader(let component): return symptoms(ofComponent: component)
    case .backend(let host): return [.process(.apiServer, host: host)]
    case .request: return symptoms(of: WhyNotGoal.answered)
    case .restore: return [.oneEtcd, .staleCaches]
    case .record(let id): return world.trace[id]?.record.note.subject.map(symptoms(about:)) ?? []
    case .revision: return []
    }
  }

  private func symptoms(ofComponent name: String) -> [Symptom] {
    let replicas = world.installedProcesses.filter { $0.role.name == name }
    return replicas.flatMap(symptoms(about:)).reduce(into: []) { $0.appendNew($1) }
  }
}
