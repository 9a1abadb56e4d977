import Basics
import KubeAPI

// The errors that a process logs again and again while something is down. The trace would drown in
// them, so each process keeps only its first and latest, for `journalctl` and `kubectl logs`.
extension World {
  /// How many lines are kept at each end.
  private static let routineErrorLimit: Int = 12
  private static let omission: String =
    "[orrery] not simulated: the repeated errors between these lines"

  mutating func logRoutine(_ line: String, by id: ProcessID) {
    var lines = routineErrors[id] ?? []
    if let last = lines.last, last.line == line, now - last.at < .seconds(5) { return }
    if lines.count > 2 * Self.routineErrorLimit {
      lines.remove(at: Self.routineErrorLimit)
      lines[Self.routineErrorLimit].line = Self.omission
    }
    routineErrors[id] = lines + [(now, line)]
  }

  /// Both ends log a connection that fails.
  mutating func logFailedDial(of client: ProcessID, _ reason: String) {
    guard client != processes.user else { return }
    let action =
      processes[client].role == .kubelet
      ? "Failed to ensure lease exists, will retry" : "Failed to reach the API server"
    logRoutine("\"\(action)\" err=\(reason.goQuoted)", by: client)
    for server in processes.apiServers where processes[server].isRunning {
      guard let error = handshakeError(from: client, to: server) else { continue }
      let address = hosts[processes[client].host].ip
      logRoutine(
        error == "Unauthorized"
          ? "\"Unable to authenticate the request\" err=\"x509: the client's certificate is not valid\""
          : "http: TLS handshake error from \(address): remote error: tls: bad certificate",
        by: server)
    }
  }

  /// A process's routine errors in klog's format, oldest first.
  package func routineLog(of id: ProcessID) -> [(at: Tick, line: String)] {
    (routineErrors[id] ?? []).map { at, line in
      (at, "E" + ((spec.startTime + (at - .zero)).formatted("%m%d %T.%f") ?? "") + " " + line)
    }
  }
}
