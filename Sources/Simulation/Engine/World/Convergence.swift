import Basics
import Etcd
import KubeAPI
import MVCC

/// Whether a cluster has converged: it accepts writes, has reached its desired state, and only
/// heartbeats are being written.
public struct Convergence: Sendable, Equatable {
  /// Descriptions of the parts of the desired state that are not reached yet.
  public let missing: [String]
  /// How long only Leases and Events have been written.
  public let quietFor: Span

  /// Longer than the longest delay between a write and its follow-up: the kubelet's 10 s status
  /// loop.
  public static let quietSpan = Span.seconds(11)

  public var isConverged: Bool { missing.isEmpty && quietFor >= Self.quietSpan }
}

extension World {
  /// The objects of a kind, excluding the cluster's built-in pods, workloads and Services. Machine
  /// and process faults affect those, and a cluster can converge while such faults are active.
  public func userObjects(_ kind: ResourceKind) -> [APIObject] {
    objects(kind).filter { !$0.key.isSystemComponent }
  }

  public func convergence() -> Convergence {
    Convergence(missing: outages + unmetGoals(), quietFor: now - lastWorkAt)
  }

  /// `convergence().isConverged`, which scans the objects only after a long enough quiet period.
  public var isConverged: Bool {
    now - lastWorkAt >= Convergence.quietSpan && convergence().isConverged
  }

  /// Why nothing can be written. The objects then show only their last known state, and the absence
  /// of writes means nothing.
  private var outages: [String] {
    switch ClusterAbility(of: self).outage(for: .balancersClient) {
    case nil: []
    case .noCluster?: ["kubeadm init has not run"]
    case .noQuorum?: ["etcd has no quorum"]
    case .alarm(let alarm)?: ["etcd has raised alarm \(alarm.kind.name)"]
    case .balancerDown?, .noAPIServer?, .noBackend?, .noWay?: ["no API server is available"]
    }
  }

  /// The parts of the desired state that the objects in etcd have not reached.
  package func unmetGoals() -> [String] {
    var missing: [String] = []
    func miss(_ text: @autoclosure () -> String) {
      if missing.count < 20 { missing.append(text()) }
    }

    // Only the user can store such a value.
    if let store, !monitor.interventions.isEmpty || etcd.restoreCount > 0 {
      for kv in StoredObject.unreadable(in: store) { miss("\(kv.key.text) cannot be decoded") }
    }
    for change in unfinishedMachineChanges { miss(change) }
    let machines = hosts.filter {
      ($0.role == .master || $0.role == .worker) && $0.isPowered && hasJoined($0.id)
    }
    var nodes = LookupTable<String, Node>()
    for node in objects(.node).compactMap(\.node) { nodes[node.metadata.name] = node }
    for machine in machines {
      guard let node = nodes[machine.name] else {
        miss("node \(machine.name) has not registered")
        continue
      }
      if !node.isReady { miss("node \(machine.name) is not Ready") }
      if node.spec.taints.contains(where: { $0.key == Taint.cloudUninitialized }) {
        miss("node \(machine.name) waits for the cloud controller manager")
      }
    }
    let ability = ClusterAbility(of: self)
    for role in [Process.Role.controllerManager, .scheduler] where !ability.isAtWork(role) {
      miss("\(role.name) has no leader")
    }
    if addons.isExpectedSoon { miss("kubeadm has not installed CoreDNS and kube-proxy") }
    for deployment in userObjects(.deployment).compactMap(\.deployment) {
      let wanted = deployment.spec.replicas ?? 1
      let status = deployment.status
      let isDone =
        status.observedGeneration >= deployment.metadata.generation
        && status.updatedReplicas == wanted && status.replicas == wanted
        && status.availableReplicas == wanted
      if !isDone {
        miss(
          "deployment \(deployment.key.text) has \(status.availableReplicas) of \(wanted) available"
        )
      }
    }
    for set in userObjects(.replicaSet).compactMap(\.replicaSet) {
      let wanted = set.spec.replicas ?? 1
      if set.status.replicas != wanted || set.status.readyReplicas != wanted
        || set.status.observedGeneration < set.metadata.generation
      {
        miss("replicaset \(set.key.text) has \(set.status.readyReplicas) of \(wanted) ready")
      }
    }
    for (workload, state) in unsettledWorkloads {
      miss("\(workload.kind.singular) \(workload.key.text) is \(state)")
    }
    if missing.isEmpty {
      for workload in workloadsWithUncountedLoss {
        miss("\(workload.kind.singular) \(workload.key.text) lacks a pod")
      }
    }
    let removed: [String] = hosts.filter(\.isRemoved).map(\.name)
    for pod in userObjects(.pod).compactMap(\.pod) where !pod.isFinished {
      // A deleted pod on a powered-off machine stays Terminating until the machine returns. A
      // DaemonSet pod is not deleted at all.
      let isStranded =
        (pod.metadata.deletionTimestamp != nil || pod.metadata.controller?.kind == "DaemonSet")
        && host(named: pod.spec.nodeName)?.isPowered == false
      if removed.contains(pod.spec.nodeName), host(named: pod.spec.nodeName) == nil {
        miss("pod \(pod.key.text) is on the removed node \(pod.spec.nodeName)")
      } else if !isStranded, !pod.isReady {
        let status = PodSummary(pod).status
        miss("pod \(pod.key.text) is \(status == .running ? "not ready" : status.text)")
      }
    }
    for namespace in objects(.namespace).compactMap(\.namespace)
    where namespace.status.phase == "Terminating" {
      miss("namespace \(namespace.metadata.name) is Terminating")
    }
    for service in objects(.service).compactMap(\.service)
    where service.spec.type == "LoadBalancer" && service.status.ingress.isEmpty {
      miss("service \(service.key.text) waits for its load balancer")
    }
    return missing
  }

  /// Advances until the cluster has converged. Returns false if `deadline` comes first.
  @discardableResult
  public mutating func converge(deadline: Tick) -> Bool {
    while now < deadline {
      let quietAt = lastWorkAt + Convergence.quietSpan
      let next = max(now + .milliseconds(100), quietAt)
      advance(to: min(deadline, next))
      if isConverged { return true }
      if now - lastWorkAt >= Convergence.quietSpan {
        advance(to: min(deadline, now + .seconds(1)))
      }
    }
    return isConverged
  }
}
