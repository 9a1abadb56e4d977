import Basics
import ContainerModel
import Etcd
import KubeAPI
import SimulationKernel

/// What a process makes of its files when it starts.
package struct Launch: Sendable {
  package var commandLine: [String] = []
  /// The flags that the engine acts on.
  var flags: [ClusterSpec.ComponentFlag] = []
  /// Why it cannot reach the API server that its kubeconfig names.
  package var dialError: String?
  /// The load balancer or the master that its kubeconfig names.
  var endpoint: HostID?
  var certificatesExpire: Timestamp?
  var version: KubernetesVersion?
  /// Lines for its log.
  package var remarks: [String] = []
  package var failure: LaunchFailure?

  mutating func remark(unsimulated subject: String) {
    remarks.append("[orrery] not simulated: \(subject)")
  }
}

package struct LaunchFailure: Error, Sendable {
  package enum Kind: Sendable, Equatable {
    /// The container is not created. The value is the reason in the pod's status.
    case waits(String)
    case exits
    /// It runs without doing its work, and then exits, if a time is given.
    case stalls(Span?)
    /// It works until its liveness probe has it killed.
    case isKilled(after: Span)
  }

  package let message: String
  package var code: Int = 1
  package var kind: Kind = .exits

  package init(_ message: String, code: Int = 1, _ kind: Kind = .exits) {
    (self.message, self.code, self.kind) = (message, code, kind)
  }
}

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
    guard nodes.contains(host), process.role == .kubelet || process.isStaticPod else { return true }
    var launch = Launch()
    do throws(LaunchFailure) {
      if process.role == .kubelet {
        try readKubeletFiles(on: host, into: &launch)
      } else if let (pod, revision) = manifest(of: process) {
        processes[id].container?.revision = revision
        try readManifest(pod, of: process, into: &launch)
      } else {
        launch.flags = spec.flags
      }
    } catch {
      launch.failure = error
    }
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

  /// Carries out what `prepareStart` has found. False if the process does no work.
  mutating func beginLaunch(of id: ProcessID, cause: TraceID) -> Bool {
    guard let launch = nodes[processes[id].host]?.launches[id] else { return true }
    for line in launch.remarks { log(line, by: id, cause: cause) }
    if let error = launch.dialError, launch.failure == nil {
      let action =
        processes[id].role == .kubelet
        ? "Unable to register node with API server" : "Error retrieving lease lock"
      log("\"\(action)\" err=\(error.goQuoted)", by: id, cause: cause)
    }
    listFileFaults(on: processes[id].host)
    switch launch.failure?.kind {
    case nil: return true
    case .isKilled(let span)?:
      schedule(.control(.launchFails), to: id, at: now + span, cause: cause)
      return true
    case .stalls(let span)?:
      setState(of: id, to: .starting)
      processes[id].container?.isStalled = true
      if let span { schedule(.control(.launchFails), to: id, at: now + span, cause: cause) }
    case .exits?, .waits?: failLaunch(of: id, cause: cause)
    }
    return false
  }

  mutating func failLaunch(of id: ProcessID, cause: TraceID) {
    guard let failure = nodes[processes[id].host]?.launches[id]?.failure else { return }
    exit(id, code: failure.code, reason: failure.message, cause: cause)
  }

  /// Why a client's credentials or the server's certificate keep the two apart.
  func handshakeError(from client: ProcessID, to server: ProcessID) -> String? {
    if let error = certificateError(of: server, seenFrom: processes[client].host) { return error }
    let hasManagedCertificate = [.scheduler, .controllerManager].contains(processes[client].role)
    return hasManagedCertificate
      && wallClock(of: processes[server].host) > certificateExpiry(of: client)
      ? "Unauthorized" : nil
  }

  /// The error of a connection from a host to this URL, unless an API server's address is there.
  package func dialError(toAPIServer url: String, from host: HostID) -> String? {
    guard endpoint(at: url, from: host) != nil else {
      return dialError(to: EtcdURL(url), port: "443")
    }
    return url.hasPrefix("http://") ? "Client sent an HTTP request to an HTTPS server." : nil
  }

  private func endpoint(at url: String, from host: HostID) -> HostID? {
    let place = EtcdURL(url)
    return ([0] + masterHosts).first {
      place.port == "6443"
        && (hosts[$0].ip == place.host || hosts[$0].name == place.host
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

  /// Loads a client's kubeconfig, which the caller has found to exist.
  func load(kubeconfig path: String, on host: HostID, into launch: inout Launch)
    throws(FaultProblem)
  {
    let config = try kubeconfig(at: path, on: host)
    launch.endpoint = endpoint(at: config.server, from: host)
    launch.certificatesExpire = config.certificate?.notAfter
    launch.dialError =
      dialError(toAPIServer: config.server, from: host)
      ?? (config.certificate?.issuer == "kubernetes" ? nil : "Unauthorized")
  }
}

/// A command line's flags, as pflag reads them.
package struct CommandFlags: Sendable {
  /// In order, without dashes. A flag without a value has `true`.
  package private(set) var entries: [(name: String, value: String)] = []
  package private(set) var operands: [String] = []

  package init(_ words: some Sequence<String>) {
    var takesValue = false
    for word in words {
      if word.first == "-" {
        let flag = word.drop { $0 == "-" }
        let (name, value) = flag.cut(at: "=") ?? (String(flag), "true")
        entries.append((name, value))
        takesValue = !flag.contains("=")
      } else if takesValue {
        (entries[entries.count - 1].value, takesValue) = (word, false)
      } else {
        operands.append(word)
      }
    }
  }

  package subscript(name: String) -> String? { entries.last { $0.name == name }?.value }
}

extension String {
  /// As klog prints a value.
  var goQuoted: String { "\"" + replacing("\\", with: "\\\\").replacing("\"", with: "\\\"") + "\"" }
}
