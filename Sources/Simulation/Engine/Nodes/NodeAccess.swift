import Basics
import ContainerModel
import KubeAPI
import SimulationKernel

extension World {
  /// Empty until the node is `open`ed. Changes take effect after the current program's step, or at
  /// `noticeFiles`.
  package subscript(filesOf host: HostID) -> NodeFiles {
    get { volumeFiles[node: hosts[host].name] }
    set { volumeFiles[node: hosts[host].name] = newValue }
  }

  package subscript(systemOf host: HostID) -> NodeSystem {
    get {
      let servers =
        spec.etcd == .stacked
        ? "https://127.0.0.1:2379"
        : etcdMemberNames.map { EtcdLaunch.clientURL($0) }.joined(separator: ",")
      return NodeSystem(
        name: hosts[host].name, ip: hosts[host].ip,
        role: ClusterSpec.Machine.Role(rawValue: hosts[host].role.rawValue),
        components: hosts[host].processes.filter { processes[$0].isStaticPod }.map {
          processes[$0].role
        }, spec: spec,
        setup: NodeSystem.Setup(
          version: founding?.version ?? initialVersion(of: host),
          podNetwork: (spec.isBare ? founding?.podNetwork : podNetwork)?.text, etcdServers: servers,
          endpoint: founding?.endpoint ?? ControlPlaneEndpoint.ip + ":6443",
          isEndpointStable: founding?.isEndpointStable ?? true, etcdStart: etcdStart(on: host),
          authorities: machineChanges.authorities),
        time: wallClock(of: host), format: software, files: self[filesOf: host])
    }
    set { self[filesOf: host] = newValue.files }
  }

  package var workstation: HostID { processes[processes.user].host }

  package func wallClock(of host: HostID) -> Timestamp { hosts[host].clock.read(at: now).wall }

  /// Gives a machine its files, unless it has them.
  package mutating func open(_ host: HostID) {
    guard !nodes.contains(host), hosts[host].isInCluster || host == workstation,
      hosts[host].role != .loadBalancer
    else { return }
    nodes[host] = NodeState(name: hosts[host].name, ip: hosts[host].ip)
    self[systemOf: host].install()
    installEtcdFiles(on: host)
    reloadUnits(on: host)
    readManifests(on: host, cause: .none)
    let (version, files) = (self[filesOf: host].version, configuration(of: host))
    nodes.modify(host) { ($0.seenVersion, $0.seenFiles) = (version, files) }
  }

  /// Gives the nodes their tools. Call it before the first input.
  public mutating func install(_ software: any NodeSoftware) { self.software = software }

  /// Leads a machine's local port to a pod, as `kubectl port-forward` does.
  package mutating func forward(_ local: Int32, on host: HostID, to pod: ObjectKey, port: Int32) {
    nodes[host]?.forwards[local] = (pod, port)
  }

  package mutating func stopForwarding(_ local: Int32, on host: HostID) {
    nodes[host]?.forwards[local] = nil
  }

  /// Records something that the user does in a node's shell.
  @discardableResult
  package mutating func record(action: Note.NodeAction, on host: HostID) -> TraceID {
    let name = hosts[host].name
    let subject = ObjectReference(.node, ObjectKey(name: name))
    return record(Note(.input, subject, .nodeAction(action, host: name)), by: nil, cause: .none)
  }

  /// Adds a line to a process's log or journal.
  mutating func log(_ line: String, by id: ProcessID, cause: TraceID) {
    let (name, host) = (processes[id].role.name, hosts[processes[id].host].name)
    _ = record(Note(.failure, nil, .process(name, host: host, .logged(line))), by: id, cause: cause)
  }

  /// Reacts to the files that have changed.
  ///
  /// - Parameter cause: nil if the user has changed them by hand.
  package mutating func noticeFiles(on host: HostID, cause: TraceID? = nil) {
    guard let state = nodes[host], state.seenVersion != self[filesOf: host].version else { return }
    noticeEtcdFiles(on: host)
    let (version, files) = (self[filesOf: host].version, configuration(of: host))
    nodes.modify(host) { ($0.seenVersion, $0.seenFiles) = (version, files) }
    let removed = state.seenFiles.entries.filter { files[$0.key] == nil }
    let written = files.entries.filter { state.seenFiles[$0.key] != $0.value }
    var changes = removed.map { Note.FileChange(.removes, $0.key) }
    changes += written.map {
      Note.FileChange(state.seenFiles[$0.key] == nil ? .creates : .edits, $0.key)
    }
    for file in files.entries where cause == nil && state.seenFiles[file.key] != file.value {
      for subject in self[systemOf: host].unsimulated(in: file.key, state) {
        broadcast("[orrery] not simulated: " + subject, on: host)
      }
    }
    guard host != workstation else { return }
    if !changes.isEmpty { reloadCertificates(on: host) }
    let hasNewFaults = listFileFaults(on: host)
    guard !changes.isEmpty || hasNewFaults else { return }
    let cause = cause ?? record(action: .changesFiles(changes), on: host)
    for id in hosts[host].processes where processes[id].container?.waiting != nil {
      processes[id].container?.waiting = nil
      startContainer(id, cause: cause)
    }
    scheduleReport(on: host, cause: cause)
  }

  private func configuration(of host: HostID) -> StringMap {
    self[systemOf: host].settings(staticPodPath: nodes[host]?.staticPodPath ?? "")
  }

  /// `systemctl daemon-reload`.
  package mutating func reloadUnits(on host: HostID) {
    let unit = self[systemOf: host].kubeletUnit()
    if let old = nodes[host]?.loadedUnit, !old.isEmpty, old != unit {
      report(.changedCluster, on: host)
    }
    nodes.modify(host) { $0.loadedUnit = unit }
  }
}
