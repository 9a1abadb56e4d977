import Basics
import Engine
import KubeAPI
import KubeProxy
import MVCC

// This reads the stored JSON and the processes, and none of the views from which claims are made.
extension World {
  /// - Parameter revision: reads objects as they were then. Claims about processes are not checked.
  package func bearsOut(_ claim: Claim, at revision: Int64? = nil) -> Bool {
    check(claim, revision) ?? true
  }

  /// Nil if it cannot be known.
  private func check(_ claim: Claim, _ revision: Int64?) -> Bool? {
    func stored(_ path: String, isPrefix: Bool = false) -> [APIObject]? {
      var request =
        isPrefix
        ? RangeRequest(prefix: Key(path), serializable: true) : RangeRequest(key: Key(path))
      request.revision = revision ?? 0
      return (try? store?.range(request))?.kvs.compactMap { StoredObject.object(in: $0.value) }
    }
    func test(_ object: ObjectReference, _ isSo: (APIObject) -> Bool) -> Bool? {
      stored(Self.storageKey(of: object)).map { $0.contains(where: isSo) }
    }
    func field(_ path: String, of object: APIObject) -> JSONValue? {
      path.split(separator: ".").reduce(object.json() as JSONValue?) { $0?[String($1)] }
    }
    func allPods() -> [Pod]? {
      stored(ResourceKind.pod.registryPrefix, isPrefix: true)?.compactMap(\.pod)
    }
    func number(_ object: APIObject, _ part: String, _ field: String) -> Int {
      Int(object.json()[part]?[field]?.integerValue ?? 0)
    }
    switch claim {
    case .not(let other): return check(other, revision).map { !$0 }
    case .any(let others): return others.contains { bearsOut($0, at: revision) }
    case .all(let others):
      return !others.isEmpty && others.allSatisfy { bearsOut($0, at: revision) }
    case .condition(let object, let type):
      return test(object) { found in
        let conditions = field("status.conditions", of: found)?.arrayValue ?? []
        return conditions.contains { $0.string("type") == type && $0.string("status") == "True" }
      }
    case .field(let object, let path, let text):
      return test(object) { field(path, of: $0).map { $0.stringValue ?? $0.text() } == text }
    case .number(let object, let path, let count):
      return test(object) { Int(field(path, of: $0)?.integerValue ?? 0) == count }
    case .tainted(let name, let key):
      return test(Claim.node(name)) { $0.node?.spec.taints.contains { $0.key == key } == true }
    case .undecodable(let key): return stored(key)?.isEmpty
    case .usersReadyPods(let count):
      return allPods().map { pods in
        pods.count { !$0.key.isSystemComponent && $0.isReady } == count
      }
    case .unreadyContainer(let name):
      return allPods()?.contains { pod in
        !pod.isReady
          && (pod.spec.containers + pod.spec.initContainers).contains { $0.name == name }
      }
    case .selectsPod(let service):
      return test(service) { found in
        let labels = allPods()?.map(\.metadata.labels) ?? []
        return labels.contains { found.service?.spec.selector.isSubset(of: $0) == true }
      }
    case .completions(let job, let done, let desired):
      return test(job) { found in
        let own = allPods()?.filter { $0.metadata.controller?.uid == found.metadata.uid } ?? []
        let counted = number(found, "status", "succeeded")
        let most = max(counted, own.count { $0.status.phase == .succeeded })
        return (counted...most).contains(done)
          && number(found, "spec", "completions") == desired ?? 0
      }
    case .exists(let object): return test(object) { _ in true }
    case .terminating(let object): return test(object) { $0.metadata.deletionTimestamp != nil }
    case .ready(let object):
      return test(object) {
        ($0.pod?.status.conditions ?? $0.node?.status.conditions ?? []).contains {
          $0.type == "Ready" && $0.status == "True"
        }
      }
    case .podStatus(let key, let status):
      return test(ObjectReference(.pod, key)) {
        $0.pod.map { PodSummary($0).status == status || $0.status.reason == status.text } == true
      }
    case .restarts(let key, let count):
      return test(ObjectReference(.pod, key)) { object in
        let statuses =
          (object.pod?.status.containerStatuses ?? [])
          + (object.pod?.status.initContainerStatuses ?? [])
        return statuses.reduce(0) { $0 + Int($1.restartCount) } >= count
      }
    case .unscheduled(let count):
      return stored(ResourceKind.pod.registryPrefix, isPrefix: true).map {
        $0.count { $0.pod?.spec.nodeName == "" } >= count
      }
    case .endpoint(let service, let pod):
      let slices = stored(
        ResourceKind.endpointSlice.registryPrefix + service.namespace + "/", isPrefix: true)
      return slices?.contains { slice in
        slice.metadata.labels["kubernetes.io/service-name"] == service.name
          && slice.endpointSlice?.endpoints.contains {
            $0.targetRef?.name == pod && $0.ready != false
          } == true
      }
    case .readyPods(let workload, let count):
      let path = ResourceKind.pod.registryPrefix + workload.key.namespace + "/"
      return stored(path, isPrefix: true).map { pods in
        let ready = pods.filter {
          $0.pod?.isActive == true && $0.pod?.isReady == true
        }
        return ready.count { self.workload(of: $0) == workload } == count
      }
    case .jobFailed(let job): return test(job) { Job($0).conditions.isTrue("Failed") }
    case .rolledOut(let object) where object.kind == .daemonSet:
      return test(object) { found in
        number(found, "status", "observedGeneration") >= found.metadata.generation
          && ["currentNumberScheduled", "updatedNumberScheduled", "numberAvailable"].allSatisfy {
            number(found, "status", $0) == number(found, "status", "desiredNumberScheduled")
          }
      }
    case .rolledOut(let object):
      return test(object) { found in
        number(found, "status", "observedGeneration") >= found.metadata.generation
          && ["replicas", "updatedReplicas", "availableReplicas"].allSatisfy {
            number(found, "status", $0) == number(found, "spec", "replicas")
          }
      }
    case .wellDeployment(let object):
      let path = ResourceKind.pod.registryPrefix + "\(object.key.namespace)/\(object.key.name)-"
      let pods = stored(path, isPrefix: true)?.compactMap(\.pod?.status) ?? []
      return object.kind == .deployment && bearsOut(.rolledOut(object), at: revision)
        && !pods.isEmpty
        && pods.allSatisfy {
          $0.isReady && $0.containerStatuses.allSatisfy { $0.restartCount == 0 }
        }
    default: return revision == nil ? checkReality(claim) : nil
    }
  }

  private func checkReality(_ claim: Claim) -> Bool? {
    switch claim {
    case .powered(let name): return host(named: name)?.isPowered == true
    case .running(let role, let name):
      return host(named: name).flatMap { process(role, on: $0.id) }?.isRunning == true
    case .leads(let role, let name):
      return leaders(of: role.name).contains { name == nil || $0 == name }
    case .campaigns(let name):
      let member = host(named: name).flatMap { process(.etcd, on: $0.id) }
      return member.map { [.candidate, .preCandidate].contains(etcd.members[$0.index].role) }
    case .member(let name, let role, let term):
      let member = host(named: name).flatMap { process(.etcd, on: $0.id) }
      return member.map {
        (etcd.members[$0.index].role, etcd.members[$0.index].term) == (role, term)
      }
    case .containerRuns(let pod, let name):
      return host(named: name).map { runningPods(on: $0).contains { $0.key == pod } }
    case .routes(let service, let name, let count):
      return host(named: name).flatMap { process(.kubeProxy, on: $0.id) }.map {
        routedPods(of: proxies[$0.index].rules.services[service]?.slices ?? []).count == count
      }
    case .routed(let pod, let node):
      return proxies.contains { proxy in
        let name = proxy.config.nodeName
        return name != node && bearsOut(.ready(Claim.node(name)))
          && proxy.rules.services.contains { service, rules in
            service.namespace == pod.namespace && routedPods(of: rules.slices).contains(pod.name)
          }
      }
    case .heartbeat(let name, let span):
      return host(named: name).flatMap { heartbeats.nodes[$0.id].wrappedValue }.map {
        now - $0 <= span
      }
    case .wellNode(let name):
      let conditions = object(.node, ObjectKey(name: name))?.node?.status.conditions
      let isQuiet = recordedInputs.last.map { now - $0.at > .seconds(30) } ?? true
      // After its clock was set back, the node controller ignores its renewals for a while.
      let isHeard =
        next { $0.topic == .grace && $0.subject == Claim.node(name) && !$0.isRoutine } == nil
      return isQuiet && isHeard && activeFaults.isEmpty
        && bearsOut(.heartbeat(name, within: .seconds(15)))
        && [.kubelet, .containerRuntime].allSatisfy { bearsOut(.running($0, on: name)) }
        && conditions?.allSatisfy { ($0.status == "True") == ($0.type == "Ready") } == true
    case .fault(let target): return activeFaults.contains { $0.target == target }
    case .serverReady: return masterHosts.contains { isAPIServerReady(on: hosts[$0].name) }
    case .writable: return isWritable
    case .requests(let target, let percent): return checkRequests(to: target, percent: percent)
    case .converged where masterHosts.isEmpty: return etcdHealth.hasQuorum
    case .converged: return convergence().isConverged && isWritableSoon
    case .nothingMissing: return convergence().missing.isEmpty
    default: return checkComponents(claim)
    }
  }

  private func checkComponents(_ claim: Claim) -> Bool? {
    let running = processes.filter(\.isRunning)
    let members = running.filter { $0.role == .etcd }
    switch claim {
    case .cutOff(let name):
      return host(named: name).map { machine in hosts.contains { !isOpen(machine.id, $0.id) } }
    case .ownFiles(let name): return host(named: name).map { nodes.contains($0.id) }
    case .invalidManifest(let path, let name):
      let manifests = host(named: name).flatMap { nodes[$0.id] }?.manifests ?? []
      return manifests.contains { $0.path == path && $0.pod == nil }
    case .serves(let name): return isAPIServerReady(on: name)
    case .knowsLeader(let name):
      return members.contains { hosts[$0.host].name == name && etcd.members[$0.index].leader != 0 }
    case .etcdClusters(let count): return etcdClusters.count == count
    case .etcdFellBack:
      return members.allSatisfy { etcd.members[$0.index].revision < store?.revision ?? 0 }
    case .etcdStartedEmpty: return hasEtcdStartedEmpty
    case .etcdWasRestored: return !restores.isEmpty
    case .heldUp(let object):
      return running.contains { controllerHost(of: $0.id)?.reasons(on: object).isEmpty == false }
    case .ailing(let pod):
      return running.filter { $0.role == .kubelet }.contains { kubelet in
        kubelets[kubelet.index].ailments(at: wallClock(of: kubelet.host)).contains { $0.pod == pod }
      }
    case .callFailed(let destination, let error):
      return calls.contains { $0.destination == destination && $0.error == error }
    case .workIsDue:
      return proxies.contains(where: \.awaitsTurn)
        || running.contains { controllerHost(of: $0.id)?.controllersYetToReact.isEmpty == false }
    default: return nil
    }
  }

  /// The ready endpoints or, without any, those that still serve while they terminate.
  private func routedPods(of slices: [APIObject]) -> [String] {
    let endpoints = slices.compactMap(\.endpointSlice).filter { !$0.ports.isEmpty }.flatMap(
      \.endpoints)
    let ready = endpoints.filter { $0.ready != false }
    let leaving = endpoints.filter { $0.serving == true && $0.terminating == true }
    return (ready.isEmpty ? leaving : ready).compactMap(\.targetRef?.name).unique
  }

  private var isWritable: Bool { tryWrite(for: .milliseconds(20)) }
  /// With a member down, a write may be sent to its API server. A small quota may be used up by this one.
  private var isWritableSoon: Bool {
    masterHosts.isEmpty || !activeFaults.isEmpty || etcdHealth.healthy < etcdMemberNames.count
      || etcdConfig(at: 0).map { $0.quotaBackendBytes < 64 << 20 } == true
      || tryWrite(for: .seconds(5)) || isMemberStopping
  }

  private var isMemberStopping: Bool {
    var copy = self
    return copy.advance(to: now + .seconds(2)) { $0.etcdHealth.healthy < etcdMemberNames.count }
  }

  private func tryWrite(for span: Span) -> Bool {
    var (copy, map) = (self, ConfigMap())
    map.metadata.name = "claim-check"
    var request = APIRequest(.create, .configMap, namespace: "kube-system", name: map.metadata.name)
    (request.body, request.dialsAnew) = (.object(map.boxed), true)
    _ = try? copy.apply(.request(request))
    let key = ObjectKey(namespace: "kube-system", name: map.metadata.name)
    return copy.advance(to: now + span) { $0.object(.configMap, key) != nil }
  }

  /// Connects as a pod's program would. Each connection takes one way at random, so only "all" and
  /// "none" can be refuted that way, and neither can be proved. So the share is computed again too.
  private func checkRequests(to target: ObjectReference, percent: Int) -> Bool? {
    guard let found = object(target.kind, target.key) else { return nil }
    // A lookup is tried again, and a headless Service has no address to connect to.
    if target == Reach.dnsService && percent < 100 || found.service?.spec.isHeadless == true {
      return ClusterFacts(self).requests.first { $0.target == target }.map { $0.percent == percent }
    }
    let reach = reach(of: found)
    let share = reach?.percent
    if let share, share != percent { return false }
    // A connection succeeds although its answer is an error.
    guard percent == 0 || percent == 100, found.kind != .httpRoute,
      reach?.failure?.isErrorPage != true
    else { return share == percent }
    guard let service = found.service else {
      let urls = Ingress(found).routes.filter { route in
        ingresses.route(for: route.text)?.text == route.text
      }.map(\.text)
      let results = urls.map { (try? requestThroughIngress($0).get()) != nil }
      return results.isEmpty
        ? nil : percent == 100 ? !results.contains(false) : results.contains(false)
    }
    // A policy may admit only certain pods, and a load balancer chooses its nodes.
    guard networkPolicies.isEmpty, service.spec.ports.count == 1,
      let port = service.spec.ports.first,
      service.spec.type != "LoadBalancer"
        || !service.status.ingress.isEmpty && service.spec.externalTrafficPolicy != "Local"
    else { return nil }
    let name = port.protocolName.isEmpty ? "TCP" : port.protocolName
    let balancing = CloudBalancing(of: service, in: self)
    if balancing?.healthyNodes(in: self).isEmpty == true { return percent == 0 }
    return clientNodes.allSatisfy { node in
      let result =
        port.nodePort > 0
        ? connect(
          from: ingressProxy,
          to: Frontend(ip: hosts[node].ip, port: port.nodePort, protocolName: name))
        : connect(
          from: TrafficSource(host: node),
          to: Frontend(ip: service.spec.clusterIP, port: port.port, protocolName: name))
      return ((try? result.get()) != nil) == (percent == 100)
    }
  }
}
