import APIServer
import Basics
import ContainerModel
import KubeAPI
import SimulationKernel

// Requests for an API server's health endpoints and for `componentstatuses`, and those that `curl`
// sends to the other components.
extension World {
  /// How long `componentstatuses` waits for etcd.
  private static let componentTimeout: Span = .seconds(20)
  /// Longer than any client waits.
  private static let endlessWait: Span = .hours(24)

  /// Gives an API server the results of the checks that a request asks for. Returns how long they
  /// take, which is no time at all if the server will refuse the request.
  @discardableResult
  mutating func runHealthChecks(for request: APIRequest, on id: ProcessID, askedAt: Tick? = nil)
    -> Span
  {
    let server = processes[id]
    var delay = Span.zero
    if let url = request.healthURL {
      let reply = healthReply(of: server, at: url, askedAt: askedAt ?? now)
      apiServers[server.index].healthReply = APIStatus(
        code: reply.status, reason: .unknown, message: reply.body)
      delay = reply.delay
    } else if request.nonResourceURL == nil {
      let checks = componentChecks(by: server).filter {
        request.name.isEmpty || request.name == $0.name
      }
      var errors = StringMap()
      for check in checks { errors[check.name] = check.error ?? "" }
      apiServers[server.index].componentErrors = errors
      // The components are asked side by side.
      delay = checks.map(\.delay).max() ?? .zero
    }
    let refusal = apiServers[server.index].refusal(
      of: AccessAttributes(request), user: request.user, credentials: request.credentials,
      at: time(of: id).wall)
    return refusal == nil ? delay : .zero
  }

  private func componentChecks(by server: Process) -> [HealthCheck] {
    func ask(_ name: String, _ role: Process.Role, port: Int) -> HealthCheck {
      let address = "127.0.0.1:\(port)"
      let attempt = "Get \"https://\(address)/healthz\": "
      let outcome = process(role, on: server.host).map { health(of: $0.id, at: .healthz) }
      switch outcome ?? .refused {
      case .refused:
        return HealthCheck(
          name, error: attempt + "dial tcp \(address): connect: connection refused")
      case .silent:
        return HealthCheck(
          name, error: attempt + "net/http: TLS handshake timeout",
          after: Connection.handshakeTimeout)
      case .reply(let reply): return HealthCheck(name, error: reply.isHealthy ? nil : reply.body)
      }
    }
    let etcdError: String? =
      switch etcdAccess(of: server.id) {
      case .unreachable: "context deadline exceeded"
      case .leaderless: Self.etcdCheckError
      case .working: nil
      }
    return [
      ask("controller-manager", .controllerManager, port: 10_257),
      HealthCheck("etcd-0", error: etcdError, after: Self.componentTimeout),
      ask("scheduler", .scheduler, port: 10_259),
    ]
  }

  /// What an HTTP client gets from a component; nil if the path is not about health.
  func healthPage(of id: ProcessID, at path: String?) -> Page? {
    guard let path, let url = try? RequestURL(path), url.isHealthCheck || url.segments == ["health"]
    else { return nil }
    var reply = HealthReply(body: "", delay: Self.endlessWait)
    if case .reply(let given) = health(of: id, at: url, askedAt: now) { reply = given }
    var page = Page(status: reply.status, body: reply.body)
    page.type = "text/plain; charset=utf-8"
    page.latency = reply.delay
    return page
  }
}
