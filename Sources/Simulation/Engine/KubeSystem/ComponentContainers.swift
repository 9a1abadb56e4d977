import Basics
import KubeAPI
import Kubelet
import SimulationKernel

/// The container of a process that runs in a pod.
package struct ComponentContainer: Sendable {
  /// The start time of the last run that has ended.
  package var lastStartedAt: Tick = .zero
  /// The start times of the last runs that `crictl` has removed.
  package var removedRuns: [Tick] = []
  package var starts: Int32 = 0
  package var lastExitCode: UInt8 = 0
  /// Whether the kubelet has a pod for it.
  package var isWanted: Bool
  /// That of the manifest that it was started from.
  var revision: UInt64 = 0
  /// Why it cannot be created.
  package var waiting: (reason: String, message: String)?
  /// Its process runs, but has not got through its start.
  package var isStalled: Bool = false
  /// It has failed a probe and got SIGTERM. Its port is closed, but it has not exited yet.
  package var isTerminating: Bool = false
}

// The engine stands in for the container runtime of the control plane and kube-proxy: it carries out
// the kubelet's commands, and reports back what the processes do.
extension World {
  /// How long a container takes to start, and the kubelet to notice a change.
  private static let containerLatency: Span = .milliseconds(300)

  func makeContainer(for role: Process.Role, on host: HostID) -> ComponentContainer? {
    guard spec.hasKubeSystem, hosts[host].role != .etcd else { return nil }
    return role == .kubeProxy || role.isControlPlane
      ? ComponentContainer(isWanted: role.isControlPlane && !spec.isBare) : nil
  }

  /// The process behind a mirror pod or a kube-proxy pod.
  public func process(runBy pod: Pod) -> Process? {
    guard let name: String = pod.component, let host: HostID = hostNumbers[pod.spec.nodeName],
      let process: Process = process(named: name, on: host), process.container != nil
    else { return nil }
    return process
  }

  /// Nil if nothing keeps a stopped component from starting.
  package func startWait(of process: Process) -> StartWait? {
    guard let container: ComponentContainer = process.container else { return nil }
    if isManifestRemoved(process) && !container.isWanted { return .manifest }
    if let waiting = container.waiting { return .correction(error: waiting.message) }
    if let role = missingStarter(of: process) {
      return lacksManifestFile(process) ? .manifest : .process(role)
    }
    return container.isWanted ? nil : .pod
  }

  /// Only a living kubelet starts a container, and only through a living runtime.
  func missingStarter(of process: Process) -> Process.Role? {
    guard process.container != nil else { return nil }
    return [.kubelet, .containerRuntime].first {
      self.process($0, on: process.host)?.isRunning != true
    }
  }

  /// Unlike `isManifestRemoved`, this does not depend on what a kubelet has read.
  private func lacksManifestFile(_ process: Process) -> Bool {
    process.isStaticPod && nodes.contains(process.host)
      && !currentManifests(on: process.host).0.contains { $0.component == process.role.name }
  }

  private func isManifestRemoved(_ process: Process) -> Bool {
    process.isStaticPod && nodes.contains(process.host) && manifest(of: process) == nil
  }

  // MARK: From the kubelet

  mutating func carryOutComponentCommands(of kubelet: ProcessID, cause: TraceID) {
    for command in kubelets[processes[kubelet].index].takeComponentCommands() {
      guard let id: ProcessID = process(named: command.name, on: processes[kubelet].host)?.id
      else { continue }
      processes[id].container?.isWanted = command.shouldRun
      processes[id].backoff = .zero
      if command.shouldRun {
        startContainer(id, cause: cause)
      } else {
        processes[id].container?.starts = 0
        processes[id].container?.waiting = nil
        sendSIGTERM(to: id, cause: cause)
        // What has stopped kube-proxy goes with its pod, so a new pod repairs it.
        if processes[id].role == .kubeProxy { release(id) }
      }
    }
  }

  /// Starts the components that were waiting for this kubelet or container runtime.
  mutating func resumeComponents(after id: ProcessID, cause: TraceID) {
    guard processes[id].role == .kubelet || processes[id].role == .containerRuntime else { return }
    let host: HostID = processes[id].host
    if hosts[host].role == .master { wakeProbes() }
    for other in hosts[host].processes { startContainer(other, cause: cause) }
    reportToKubelet(on: host, cause: cause)
  }

  /// A kubelet keeps its back-offs in memory, so a new one tries every container at once.
  mutating func forgetBackoffs(on host: HostID) {
    for id in hosts[host].processes
    where processes[id].state == .starting && processes[id].backoff >= .seconds(10)
      && processes[id].container?.isStalled == false
    {
      endIncarnation(of: id)
      setState(of: id, to: .stopped)
      processes[id].backoff = .zero
    }
  }

  mutating func startContainer(_ id: ProcessID, cause: TraceID) {
    guard processes[id].container?.isWanted == true, processes[id].state == .stopped,
      !processes[id].isHeldDown, processes[id].container?.waiting == nil,
      hosts[processes[id].host].isPowered
    else { return }
    setState(of: id, to: .starting)
    schedule(.control(.start), to: id, at: now + Self.containerLatency, cause: cause)
  }

  // MARK: To the kubelet

  mutating func scheduleReport(on host: HostID, cause: TraceID) {
    guard let kubelet: Process = process(.kubelet, on: host), kubelet.isRunning else { return }
    schedule(.control(.hostReport), to: kubelet.id, at: now + Self.containerLatency, cause: cause)
  }

  mutating func containerChanged(_ id: ProcessID, cause: TraceID) {
    if processes[id].container != nil { scheduleReport(on: processes[id].host, cause: cause) }
  }

  mutating func reportToKubelet(on host: HostID, probeFailure: ProbeFailure? = nil, cause: TraceID)
  {
    guard let kubelet: Process = process(.kubelet, on: host), kubelet.isRunning else { return }
    var report: HostReport = HostReport()
    report.probeFailure = probeFailure
    if nodes.contains(host) {
      readManifests(on: host, cause: cause)
      applyManifests(on: host, cause: cause)
      report.staticPods = ordinaryStaticPods(on: host)
      report.isNetworkReady = isNetworkConfigured(on: host)
    }
    report.components = hosts[host].processes.compactMap { componentStatus(processes[$0]) }
    report.exhausted = NodeResource.allCases.filter {
      activeFaults.contains(Fault(.host(hosts[host].name), .pressure($0)))
    }
    stepKubelet(kubelet.id, .host(report), cause: cause)
  }

  private func componentStatus(_ process: Process) -> ComponentStatus? {
    guard let container: ComponentContainer = process.container else { return nil }
    func wall(_ tick: Tick) -> Timestamp {
      (time(of: process.id).wall + (tick - now)).truncatedToSeconds
    }
    var status: ComponentStatus = ComponentStatus(name: process.role.name)
    if process.role.isControlPlane, let (pod, revision) = manifest(of: process) {
      (status.manifest, status.revision) = (pod, revision)
    }
    status.isWanted = container.isWanted
    status.starts = container.starts
    if let (reason, message) = container.waiting {
      status.state = .waiting(reason: reason, message: message)
    } else if process.exists {
      let prober: ComponentProber? = probers[process.id]
      status.hasStarted = prober?.hasStarted != false
      let isReady: Bool = status.hasStarted && !container.isStalled && prober?.isReady != false
      status.state = .running(since: wall(process.startedAt), isReady: isReady)
    } else if process.state == .starting, process.backoff >= .seconds(10) {
      status.state = .backingOff(process.backoff)
    }
    if let endedAt: Tick = process.endedAt {
      var end: ContainerTermination = ContainerTermination()
      end.exitCode = Int32(container.lastExitCode)
      end.reason = end.exitCode == 0 ? "Completed" : "Error"
      if end.exitCode == 255, endedAt <= hosts[process.host].poweredAt { end.reason = "Unknown" }
      if end.exitCode == 128 { end.reason = "StartError" }
      (end.startedAt, end.finishedAt) = (wall(container.lastStartedAt), wall(endedAt))
      status.lastExit = end
    }
    return status
  }
}

extension Process {
  public var isStaticPod: Bool { container != nil && role.isControlPlane }
}
