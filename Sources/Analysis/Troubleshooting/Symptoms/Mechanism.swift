import ContainerModel
import Engine
import Explain
import Inspection
import KubeAPI

/// Connects a symptom to the chain of requirements and the objects behind it.
struct Mechanism {
  private let world: World

  init(_ world: World) { self.world = world }

  func chain(for symptom: Symptom) -> WhyNot? {
    switch symptom {
    case .writes: return WhyNot(.committed, in: world)
    case .process(.apiServer, let host): return WhyNot(.serving(host), in: world)
    case .kubectl, .process, .node, .newPods, .access, .staleCaches, .oneEtcd, .etcdData, .pages,
      .configuration, .manifests, .blaming:
      return nil
    case .leader(let role): return WhyNot(.leader(role.name), in: world)
    case .names(let client): return Readings(world).failedLookup(by: client)
    case .requests(let target): return WhyNot(.served(TrafficProbe(target)), in: world)
    case .request(let client, let service):
      var probe = TrafficProbe(ObjectReference(.service, service))
      probe.client = Readings(world).runningPod(of: client)?.key
      return probe.client == nil ? nil : WhyNot(.served(probe), in: world)
    case .ownCalls(let client):
      return Readings(world).failingCall(of: client).flatMap(service(calledBy:)).flatMap {
        chain(for: .request(from: client, to: $0.key))
      }
    case .workload(let object): return WhyNot(WhyNotGoal(working: object), in: world)
    case .deletion(let object, _): return WhyNot(.gone(object), in: world)
    case .existence(let object): return WhyNot(.reconciled(object), in: world)
    case .goal(let goal, _): return WhyNot(goal, in: world)
    }
  }

  /// The field that keeps a workload's new pods on a node that cannot run them; nil if there is none.
  func tie(of workload: ObjectReference) -> String? {
    guard let spec = world.object(workload.kind, workload.key)?.workload?.template.spec else {
      return nil
    }
    let selected = spec.nodeSelector["kubernetes.io/hostname"] ?? ""
    let (field, name) =
      spec.nodeName.isEmpty ? ("nodeSelector", selected) : ("nodeName", spec.nodeName)
    let isWell = world.host(named: name).map { Triage(world).state(of: $0) == nil } == true
    guard !name.isEmpty, !isWell else { return nil }
    return "The \(field) in its pod template ties every new pod to \(name)."
  }

  /// Nil unless the symptom is about a static pod.
  func staticPod(behind symptom: Symptom) -> StaticPodSource? {
    if case .process(let role, let name) = symptom {
      let process = world.host(named: name).flatMap { world.process(role, on: $0.id) }
      return process.flatMap { StaticPodSource($0, in: world) }
    }
    let pod = symptom.subject.flatMap { world.object($0.kind, $0.key)?.pod }
    return pod.flatMap { StaticPodSource(mirror: $0, in: world) }
  }

  /// The Service that a call names, or else those that it may have been meant for.
  func services(meantBy call: PodCall) -> [Service] {
    let labels = call.destination.prefix { $0 != ":" }.split(separator: ".").prefix(2)
    return service(calledBy: call).map { [$0] }
      ?? world.objects(.service).compactMap(\.service).filter { service in
        labels.contains { String($0).isNear(service.key.name) }
      }
  }

  func service(calledBy calls: PodCall) -> Service? {
    let host = calls.destination.prefix { $0 != ":" }
    let labels = host.split(separator: ".").map(String.init)
    let namespace = labels.count > 1 ? labels[1] : calls.pod.namespace
    return world.object(.service, ObjectKey(namespace: namespace, name: labels.first ?? ""))?
      .service
      ?? world.objects(.service).compactMap(\.service).first { $0.spec.clusterIP == host }
  }

  /// What is wrong with the name or port that a workload calls, as a clause.
  func addressProblem(of client: ObjectReference) -> String? {
    guard let calls = Readings(world).failingCall(of: client) else { return nil }
    let parts = calls.destination.split(separator: ":")
    if let service = service(calledBy: calls) {
      let ports = service.spec.ports.map { String($0.port) }
      let port = parts.count > 1 ? String(parts[1]) : "80"
      let same = service.spec.ports.filter { String($0.port) == port }
      if !same.isEmpty, same.allSatisfy({ $0.protocolName == "UDP" }) {
        return "\(service.reference.phrase) has port \(port) only for UDP"
      }
      guard calls.hasTimedOut, !service.spec.isHeadless, !ports.contains(port),
        parts.count > 1 || !ports.contains("443")
      else { return nil }
      return
        "\(service.reference.phrase) has no port \(port), only \(ports.joined(separator: ", "))"
    }
    let labels = (parts.first ?? "").split(separator: ".").map(String.init)
    guard calls.isToUnknownName, let name = labels.first,
      Readings(world).failedLookup(by: client) == nil,
      labels.count <= 3 || labels.contains("svc")
    else { return nil }
    if calls.destination.contains("$(") {
      return
        "the variable in \(calls.destination) was not expanded: it must be defined earlier in env"
    }
    let home = labels.count > 2 && labels[2] != "svc" ? labels[2] : calls.pod.namespace
    if labels.count > 1,
      world.object(.service, ObjectKey(namespace: home, name: labels[1]))?.service?
        .spec
        .isHeadless == true
    {
      let pod = world.object(.pod, ObjectKey(namespace: home, name: name))?.pod
      guard let subdomain = pod?.boxed.json()["spec"]?.string("subdomain") else {
        return "there is no pod \(name)"
      }
      return subdomain == labels[1]
        ? "the pod \(name) is not a ready endpoint of Service \(labels[1])"
        : "the pod \(name) has the subdomain \"\(subdomain)\" (a StatefulSet's serviceName), and not \(labels[1])"
    }
    guard
      labels.count == 1 || world.object(.namespace, ObjectKey(name: labels[1])) != nil
        || labels.contains("svc")
    else {
      return "the cluster's DNS has no answer for \(parts[0]), which is no Service's name"
    }
    let near = services(meantBy: calls).first
    return
      "there is no Service \(name) in namespace \(labels.count > 1 ? labels[1] : calls.pod.namespace)"
      + (near.map { "; there is \($0.key.name) in \($0.key.namespace)" } ?? "")
  }

  /// If the API server refuses a workload's calls: as whom they are made.
  func accountProblem(of client: ObjectReference) -> String? {
    guard let calls = Readings(world).failingCall(of: client),
      Readings(world).isAPIServer(calls.destination),
      let pod = Readings(world).runningPod(of: client)
    else { return nil }
    let own = pod.spec.serviceAccountName
    if calls.error?.hasPrefix("401") == true {
      return "the API server does not accept its pods' token for ServiceAccount \(own)"
    }
    guard calls.error?.hasPrefix("403") == true else { return nil }
    guard calls.isAnonymous else {
      return "its pods run as ServiceAccount \(own), which may not make them"
    }
    let isMounted = pod.spec.volumes.contains { $0.name.hasPrefix("kube-api-access-") }
    let lack = isMounted ? "" : "; none is mounted (automountServiceAccountToken)"
    return "they carry no token, and so count as system:anonymous" + lack
  }

  /// Why a node that its own kubelet reports as not ready has no addresses for its pods.
  func addressProblem(ofNode name: String) -> String? {
    guard let node = world.object(.node, ObjectKey(name: name))?.node,
      node.readiness == .notReady,
      EvictionDiagnosis(world).silentProcess(ofNode: name) == nil
    else { return nil }
    return ControllerWaits(world).of("node-ipam-controller", on: node.reference)?.long
  }

  /// The etcd members that have made `kubeadm join` fail its check on a machine.
  func deadMembers(keepingOut name: String) -> [String] {
    guard let host = world.host(named: name),
      world.machineChanges.kubeadmFailures[host.id]?.phase == "check-etcd"
    else { return [] }
    return world.observe().members.filter { !$0.isRemoved && $0.state != .running }.map {
      "\($0.name) does not run etcd, but is a member until etcdctl member remove takes it out"
    }
  }

  /// The Services that an object is or routes to.
  func services(behind reference: ObjectReference) -> [Service] {
    guard let found = world.object(reference.kind, reference.key) else { return [] }
    if let service = found.service { return [service] }
    return found.routedServices.compactMap { world.object(.service, $0)?.service }
  }

  /// The pods that an object is, runs or sends requests to; those that are not ready come first.
  func pods(behind reference: ObjectReference) -> [Pod] {
    var found = services(behind: reference).flatMap {
      world.livePods(in: $0.key.namespace).filter($0.selects)
    }
    if let object = world.object(reference.kind, reference.key),
      object.pod != nil || object.workload != nil
    {
      found = world.pods(
        of: (object.kind == .cronJob ? Triage(world).latestJob(of: object) : nil)?.reference
          ?? reference
      )
      .filter { $0.metadata.deletionTimestamp == nil && $0.status.phase != .succeeded }
    }
    let isWell = { (pod: Pod) in
      pod.isReady && PodSummary(pod).restarts < 2
    }
    return found.filter { !isWell($0) } + found.filter(isWell)
  }

  /// The workload whose pods are behind a symptom.
  func suspect(of symptom: Symptom) -> APIObject? {
    guard let subject = symptom.subject else { return nil }
    let isWorkload = Workload.kinds.contains(subject.kind)
    let found =
      isWorkload ? subject : pods(behind: subject).first.map { world.workload(of: $0.boxed) }
    return found.flatMap { world.object($0.kind, $0.key) }
  }
}
