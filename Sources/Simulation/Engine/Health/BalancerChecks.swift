import Basics
import KubeAPI
import SimulationKernel

// The load balancer's health checks.
extension World {
  /// A real cluster with one master has no load balancer, so clients reach its API server for as
  /// long as the port is open.
  public var balancerCheck: ClusterSpec.BalancerCheck {
    loadBalancer.backends.count > 1 ? spec.balancerCheck : .tcp
  }

  mutating func checkBackends(_ id: ProcessID) {
    for index in loadBalancer.backends.indices where !loadBalancer.backends[index].isProbing {
      loadBalancer.backends[index].isProbing = true
      let result = checkResult(of: loadBalancer.backends[index].server)
      send(
        .healthProbe(backend: index, isReady: result.passes), to: id, after: result.delay,
        cause: .none)
    }
    schedule(.control(.healthCheck), to: id, at: now + LoadBalancer.interval, cause: .none)
  }

  private func checkResult(of server: ProcessID) -> (passes: Bool, delay: Span) {
    let host = processes[server].host
    // Without a connection or a TLS handshake, the check times out after one interval.
    guard hosts[host].isPowered, isOpen(0, host) else { return (false, LoadBalancer.interval) }
    let roundTrip = network.transit(from: 0, to: host, at: now) * 2
    // The kernel accepts a connection even for a paused process.
    if balancerCheck == .tcp { return (processes[server].isListening, roundTrip) }
    if isAPIServerLive(server) { return (true, roundTrip) }
    switch health(of: server, at: .healthz) {
    case .refused: return (false, roundTrip)
    case .silent: return (false, LoadBalancer.interval)
    case .reply(let reply):
      assert(!reply.isHealthy, "/healthz passes on a server that is not live")
      return (false, roundTrip + reply.delay)
    }
  }

  mutating func stepLoadBalancer(_ payload: Payload, cause: TraceID) {
    guard case .message(let message) = payload,
      case .healthProbe(let index, let isReady) = message.content
    else { return }
    guard index < loadBalancer.backends.count,
      loadBalancer.checked(index, isReady: isReady, at: now)
    else { return }
    let backend = loadBalancer.backends[index]
    let server = processes[backend.server]
    let name = hosts[server.host].name
    // If the check has no cause of its own, use whatever last changed the server.
    let since = backend.isUp || server.isRunning ? causeOfIllness(of: server) : server.endedBy
    _ = record(
      Note(
        .observation, nil,
        backend.isUp
          ? .backendUp(host: name) : .backendDown(host: name, failedChecks: LoadBalancer.fall),
        basis: checkBasis(backend)),
      by: process(.loadBalancer, on: 0)?.id, cause: cause == .none ? since : cause)
    if !backend.isUp, !answersBalancer(server) {
      closeConnections(throughBalancerTo: backend.server)
    }
  }

  private func answersBalancer(_ server: Process) -> Bool {
    server.isRunning && server.isListening && isOpen(0, server.host)
  }

  /// What did not arrive, so that a server's checks failed.
  private func missedByChecks(of server: Process) -> Basis.Absence {
    let silence = LoadBalancer.interval * (LoadBalancer.fall + 1)
    if answersBalancer(server) { return missingEtcdAnswer(to: server, for: silence) }
    let expected = balancerCheck == .tcp ? "a TCP connection to port 6443" : "an answer to /healthz"
    return Basis.Absence(expected, from: name(of: server.id), silence: silence)
  }

  private func checkBasis(_ backend: LoadBalancer.Backend) -> Basis {
    let inARow = backend.isUp ? backend.successes : backend.failures
    return Basis(
      "health check",
      inputs: [
        Basis.Input(
          backend.isUp ? "checks passed in a row" : "checks failed in a row", .count(Int(inARow)),
          .memory)
      ],
      parameters: [
        Basis.Parameter("inter", .span(LoadBalancer.interval)),
        Basis.Parameter("fall", .count(Int(LoadBalancer.fall))),
        Basis.Parameter("rise", .count(Int(LoadBalancer.rise))),
      ],
      absence: backend.isUp ? nil : missedByChecks(of: processes[backend.server]))
  }
}
