import Basics
import ContainerModel
import Etcd
import KubeAPI
import SimulationKernel

extension World {
  /// The cluster's specification, with the flags that the process on this host was started with.
  func spec(of role: Process.Role, on host: HostID) -> ClusterSpec {
    guard let state = nodes[host], let id = processes.find(role, among: hosts[host].processes),
      let launch = state.launches[id]
    else { return spec }
    var own = spec
    own.flags = launch.flags
    return own
  }

  /// Reads the files of a process that is about to start. False if its container has to wait.
  mutating func prepareStart(of id: ProcessID, cause: TraceID) -> Bool {
    let (process, host) = (processes[id], processes[id].host)
    guard let state = nodes[host],
      process.role == .kubelet || process.role == .containerRuntime || process.isStaticPod
    else { return true }
    var launch = Launch()
    do throws(LaunchFailure) {
      if process.role == .kubelet {
        try self[systemOf: host].readKubeletFiles(unit: state.loadedUnit, into: &launch)
        nodes.modify(host) { $0.staticPodPath = launch.staticPodPath ?? $0.staticPodPath }
      } else if process.role == .containerRuntime {
        self[systemOf: host].readRuntimeConfig(into: &launch)
      } else if let (pod, revision) = manifest(of: process) {
        processes[id].container?.revision = revision
        try self[systemOf: host].readManifest(pod, of: process.role, into: &launch)
        try reachEtcd(from: host, &launch)
      } else {
        launch.flags = spec.flags
      }
    } catch {
      launch.failure = error
    }
    if let (server, isTrusted) = launch.client {
      launch.endpoint = endpoint(at: server, from: host)
      let refusal = launch.isAnonymous ? Self.refusalOfAnonymous(process.role) : "Unauthorized"
      launch.dialError = dialError(toAPIServer: server, from: host) ?? (isTrusted ? nil : refusal)
    }
    if launch.encryption != nil { mayHaveEncrypted = true }
    nodes.modify(host) { $0.launches[id] = launch }
    guard let failure = launch.failure, case .waits(let reason) = failure.kind else { return true }
    processes[id].container?.waiting = (reason, failure.message)
    if let kubelet = self.process(.kubelet, on: host) {
      log(
        "\"Error syncing pod, skipping\" err=\(failure.message.goQuoted) "
          + "pod=\"kube-system/\(process.role.name)-\(hosts[host].name)\"", by: kubelet.id,
        cause: cause)
    }
    containerChanged(id, cause: cause)
    return false
  }

  /// kubeadm leaves anonymous requests on, so a component's first one is only forbidden.
  private static func refusalOfAnonymous(_ role: Process.Role) -> String {
    let user = "User \"system:anonymous\""
    guard role != .kubelet else {
      return "nodes is forbidden: \(user) cannot create resource \"nodes\" in API group \"\" "
        + "at the cluster scope"
    }
    return "leases.coordination.k8s.io \"\(role.name)\" is forbidden: \(user) cannot get resource "
      + "\"leases\" in API group \"coordination.k8s.io\" in the namespace \"kube-system\""
  }

  /// Carries out what `prepareStart` has found. False if the process does no work.
  mutating func beginLaunch(of id: ProcessID, cause: TraceID) -> Bool {
    if processes[id].role == .kubeProxy, let path = missingProxyConfiguration {
      let error = "failed complete: open \(path): no such file or directory"
      exit(id, code: 1, reason: Process.Role.kubeProxy.fatal(error), cause: cause)
      return false
    }
    let (role, host) = (processes[id].role, processes[id].host)
    if ElectionTiming.roles.contains(role), !holdsElection(role, on: host) {
      monitor.hasRivalCopies = true
      if awaitsServer(id), nodes[host]?.launches[id]?.failure == nil {
        schedule(.control(.launchFails), to: id, at: now + Self.serverWait, cause: cause)
      }
    }
    guard let launch = nodes[processes[id].host]?.launches[id] else {
      guard let failure = LaunchFailure(electionOf: processes[id].role, in: spec) else {
        return true
      }
      exit(id, code: failure.code, reason: failure.message, cause: cause)
      return false
    }
    for line in launch.remarks + launch.unsimulated.map({ "[orrery] not simulated: " + $0 }) {
      log(line, by: id, cause: cause)
    }
    if let error = launch.dialError, launch.failure == nil {
      let action =
        processes[id].role == .kubelet
        ? "Unable to register node with API server" : "Error retrieving lease lock"
      log("\"\(action)\" err=\(error.goQuoted)", by: id, cause: cause)
    }
    listFileFaults(on: processes[id].host)
    switch launch.failure?.kind {
    case nil: return true
    case .stalls(let span)?:
      setState(of: id, to: .starting)
      processes[id].container?.isStalled = true
      if let span { schedule(.control(.launchFails), to: id, at: now + span, cause: cause) }
    case .exits?, .waits?: failLaunch(of: id, cause: cause)
    }
    return false
  }

  /// kube-proxy's `--config`, if its DaemonSet mounts no such file.
  private var missingProxyConfiguration: String? {
    let set = object(.daemonSet, ObjectKey(namespace: "kube-system", name: "kube-proxy"))
    guard let set, set.metadata.generation > 1,
      let pod = set.fields["spec"]?["template"]?["spec"],
      let container = pod.items("containers").first,
      let path = CommandFlags(container.strings("command") + container.strings("args"))["config"]
    else { return nil }
    let isMounted = container.items("volumeMounts").contains { mount in
      let volume = pod.items("volumes").first { $0.string("name") == mount.string("name") }
      guard path.isWithin(mount.string("mountPath")) else { return false }
      guard let name = volume?["configMap"]?.string("name") else { return true }
      return object(.configMap, ObjectKey(namespace: "kube-system", name: name))?.configMap?
        .data[path.baseName] != nil
    }
    return isMounted ? nil : path
  }

  /// An API server that cannot reach etcd gives up after twenty seconds.
  private func reachEtcd(from host: HostID, _ launch: inout Launch) throws(LaunchFailure) {
    guard let (servers, authority, own) = launch.etcd else { return }
    let urls = servers.split(separator: ",").map { EtcdURL(String($0)) }
    let members = urls.compactMap { url in
      processes.etcd.first {
        let place = hosts[processes[$0].host]
        return url.port == "2379"
          && ([place.name, place.ip].contains(url.host) || url.isLoopback && place.id == host)
      }
    }.unique
    func handshakeError(with member: ProcessID) -> String? {
      guard machineChanges.authorities.isAuthority("etcd-ca", authority) else {
        return "tls: failed to verify certificate: x509: certificate signed by unknown authority"
      }
      if let error = certificateError(of: member, seenFrom: host), processes[member].isAlive {
        return error
      }
      let isOwnKnown = machineChanges.authorities.authority("etcd-ca", hasSigned: own)
      guard !isOwnKnown || own?.isValid(at: wallClock(of: host)) == false else { return nil }
      return "remote error: tls: \(isOwnKnown ? "expired" : "bad") certificate"
    }
    let usable = members.filter { handshakeError(with: $0) == nil }
    guard usable.isEmpty else {
      launch.etcdMembers = usable
      return
    }
    let problem =
      members.first.flatMap(handshakeError).map { "authentication handshake failed: " + $0 }
      ?? "Error while dialing: " + dialError(to: urls.first ?? EtcdURL(""), port: "2379")
    launch.remarks.append(Self.etcdDialWarning(servers, problem))
    throw LaunchFailure(Self.etcdDialFailure, code: 255, .stalls(Self.etcdDialTimeout))
  }

  mutating func failLaunch(of id: ProcessID, cause: TraceID) {
    if let failure = nodes[processes[id].host]?.launches[id]?.failure {
      exit(id, code: failure.code, reason: failure.message, cause: cause)
    } else if awaitsServer(id) {
      let error = "failed to wait for apiserver being healthy: timed out waiting for the condition"
      let reason = "\"Error building controller context\" err=\(error.goQuoted)"
      exit(id, code: 1, reason: reason, cause: cause)
    }
  }

  /// How long a controller manager waits for its API server before it starts its controllers.
  private static let serverWait: Span = .seconds(10)

  /// A copy that holds an election waits for the Lease instead, and does so for ever.
  private func awaitsServer(_ id: ProcessID) -> Bool {
    let (role, host) = (processes[id].role, processes[id].host)
    return role == .controllerManager && !holdsElection(role, on: host)
      && process(.apiServer, on: host)?.isRunning != true
  }

  /// The error of a connection from a host to this URL, unless an API server's address is there.
  package func dialError(toAPIServer url: String, from host: HostID) -> String? {
    guard endpoint(at: url, from: host) != nil else {
      return dialError(to: EtcdURL(url), port: "443")
    }
    return url.hasPrefix("http://") ? "Client sent an HTTP request to an HTTPS server." : nil
  }

  /// The load balancer or the master that a URL names.
  package func endpoint(at url: String, from host: HostID) -> HostID? {
    let place = EtcdURL(url)
    let listed = (self[filesOf: host]["/etc/hosts"] ?? "").lines.map {
      $0.split(whereSeparator: \.isWhitespace)
    }
    let address = listed.first { $0.dropFirst().contains(place.host[...]) }?.first
    return ([0] + masterHosts).first {
      place.port == "6443"
        && (hosts[$0].ip == place.host || hosts[$0].ip[...] == address
          || hosts[$0].name == place.host
          || place.isLoopback && $0 == host)
    }
  }

  /// The error of a connection to a port on which nothing listens.
  package func dialError(to place: EtcdURL, port usual: String) -> String {
    let ip = place.isLoopback ? "127.0.0.1" : host(named: place.host)?.ip ?? place.host
    guard ip.allSatisfy({ $0.isNumber || $0 == "." }) else {
      return "dial tcp: lookup \(place.host): no such host"
    }
    let isThere = place.isLoopback || hosts.contains { $0.ip == ip }
    return "dial tcp \(ip):\(place.port ?? usual): "
      + (isThere ? "connect: connection refused" : "i/o timeout")
  }

}
