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

/// Looks into single components, for views that show one closely: nothing here costs anything
/// until somebody looks.
extension World {
  /// The entries of a member's log, each nil where it does not hold it.
  public func etcdEntries(member: Int, _ range: ClosedRange<UInt64>) -> [EtcdMember.LogEntry?] {
    etcd.members[member].entries(range)
  }

  /// The leases of the cluster with what is left of them, by the leader's clock; the soonest to run
  /// out first. Empty without a leader.
  public func etcdLeases(limit: Int) -> [EtcdMember.LeaseView] {
    guard let leader = etcd.members.indices.first(where: { etcd.members[$0].role == .leader })
    else {
      return []
    }
    let host = processes[processes.etcd[leader]].host
    return etcd.members[leader].leases(at: hosts[host].clock.read(at: now).monotonic, limit: limit)
  }

  /// What the controller manager on this host shows; nil while the process is not running.
  public func controllerManagerView(on host: HostID) -> ControllerHostView? {
    guard let process = process(.controllerManager, on: host), process.isRunning else { return nil }
    return controllerManagers[process.index].view
  }

  /// The same of the cloud controller manager.
  public func cloudControllerManagerView(on host: HostID) -> ControllerHostView? {
    guard let process = process(.cloudControllerManager, on: host), process.isRunning else {
      return nil
    }
    return cloudControllerManagers[process.index].view
  }

  /// The newest reconcile of each controller manager and cloud controller manager that has made one.
  public var lastReconciles: [Reconcile] {
    controllerManagers.compactMap(\.lastReconcile)
      + cloudControllerManagers.compactMap(\.lastReconcile)
  }

  /// The node lifecycle controller's zones, as the leading controller manager has them.
  public var zoneStates: [ZoneView] {
    leadingControllerManager?.zoneStates ?? []
  }

  package var leadingControllerManager: ControllerManager? {
    leadingControllerManagerProcess.map { controllerManagers[$0.index] }
  }

  private var leadingControllerManagerProcess: Process? {
    processes.first { $0.role == .controllerManager && $0.isRunning && believesToLead($0) }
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

  /// What the scheduler on this host shows, with the first `limit` pods of each queue.
  ///
  /// - Parameter earlier: what the same one showed before, to save work.
  public func schedulerView(
    on host: HostID, limit: Int, after earlier: SchedulerProcess.Observation?
  ) -> SchedulerProcess.Observation? {
    guard let process = process(.scheduler, on: host), process.isRunning else { return nil }
    return schedulers[process.index].observe(limit: limit, after: earlier)
  }

  /// What the API server on this host shows; nil while the process is not running.
  public func apiServerView(on host: HostID) -> APIServer.View? {
    guard let process = process(.apiServer, on: host), process.isRunning else { return nil }
    return apiServers[process.index].view
  }

  /// What the kube-proxy on this host shows. The rules outlive the process.
  public func proxyView(on host: HostID) -> KubeProxyView? {
    guard let process = process(.kubeProxy, on: host) else { return nil }
    return proxies[process.index].view(at: time(of: process.id).monotonic)
  }
}
