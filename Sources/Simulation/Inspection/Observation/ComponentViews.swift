import APIServer
import Basics
import ControllerRuntime
import Controllers
import Engine
import Etcd
import KubeAPI
import KubeProxy
import KubeScheduler
import Kubelet
import Raft
import SimulationKernel

/// Detailed views of individual components, computed only on demand.
extension World {
  /// The entries of a member's log, with nil for each one that it does not hold.
  public func etcdEntries(member: Int, _ range: ClosedRange<UInt64>) -> [EtcdMember.LogEntry?] {
    etcd.members[member].entries(range)
  }

  /// The etcd leases with their remaining time on the leader's clock, soonest to expire first.
  /// Empty without a leader.
  public func etcdLeases(limit: Int) -> [EtcdMember.LeaseView] {
    guard let leader = etcd.members.indices.first(where: { etcd.members[$0].role == .leader })
    else {
      return []
    }
    let host = processes[processes.etcd[leader]].host
    return etcd.members[leader].leases(at: hosts[host].clock.read(at: now).monotonic, limit: limit)
  }

  /// The view of the controller manager on this host; nil while the process is not running.
  public func controllerManagerView(on host: HostID) -> ControllerHostView? {
    guard let process = process(.controllerManager, on: host), process.isRunning else { return nil }
    return controllerManagers[process.index].view
  }

  /// The same for the cloud controller manager.
  public func cloudControllerManagerView(on host: HostID) -> ControllerHostView? {
    guard let process = process(.cloudControllerManager, on: host), process.isRunning else {
      return nil
    }
    return cloudControllerManagers[process.index].view
  }

  /// The node lifecycle controller's zones, as the leading controller manager has them.
  public var zoneStates: [ZoneView] {
    leadingControllerManager?.zoneStates ?? []
  }

  package var leadingControllerManager: ControllerManager? {
    leadingControllerManagerProcess.map { controllerManagers[$0.index] }
  }

  private var leadingControllerManagerProcess: Process? {
    ClusterFacts(self).leader(of: .controllerManager).active.first
  }

  /// When a pod on a lost node will be evicted or garbage collected, whichever comes first.
  public func evictionDue(of pod: ObjectKey) -> Tick? {
    guard let leader = leadingControllerManagerProcess,
      let due = controllerManagers[leader.index].host.plannedDeletion(
        of: ObjectReference(.pod, pod))
    else { return nil }
    let clock = hosts[leader.host].clock
    return now + max(.zero, clock.worldSpan(due - clock.read(at: now).monotonic))
  }

  /// The view of the scheduler on this host, with the first `limit` pods of each queue.
  ///
  /// - Parameter earlier: a previous view of the same scheduler, reused to save work.
  public func schedulerView(
    on host: HostID, limit: Int, after earlier: SchedulerProcess.Observation?
  ) -> SchedulerProcess.Observation? {
    guard let process = process(.scheduler, on: host), process.isRunning else { return nil }
    return schedulers[process.index].observe(limit: limit, after: earlier)
  }

  /// The view of the API server on this host; nil while the process is not running.
  public func apiServerView(on host: HostID) -> APIServer.View? {
    guard let process = process(.apiServer, on: host), process.isRunning else { return nil }
    return apiServers[process.index].view
  }

  /// The view of the kube-proxy on this host. Its rules outlive the process.
  public func proxyView(on host: HostID) -> KubeProxyView? {
    guard let process = process(.kubeProxy, on: host) else { return nil }
    return proxies[process.index].view(at: time(of: process.id).monotonic)
  }
}
