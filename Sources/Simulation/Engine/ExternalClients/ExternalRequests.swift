import APIServer
import Basics
import ControllerRuntime
import KubeAPI
import SimulationKernel

/// The requests of external clients. Each travels on a connection of its own, which ends with the
/// response, so one recorded input holds all that a replay needs.
extension World {
  /// Returns the connection, or nil if it was refused.
  @discardableResult
  mutating func sendExternal(
    _ request: APIRequest, id: RequestID, from origin: RequestOrigin, cause: TraceID
  ) -> ConnectionID? {
    guard let server: Process = apiServerProcess(on: origin.master), server.isAlive else {
      let ip: String = host(named: origin.master)?.ip ?? origin.master
      let refusal: APIStatus = .transport("dial tcp \(ip):6443: connect: connection refused")
      stepClient(processes.user, .response(id, .status(refusal)), cause: cause)
      return nil
    }
    if let refusal: APIStatus = certificateRefusal(by: server) {
      stepClient(processes.user, .response(id, .status(refusal)), cause: cause)
      return nil
    }
    let connection: ConnectionID = openConnection(
      from: processes.user, to: server.id,
      via: origin.isBalanced ? processes[processes.balancer].host : nil)
    api.externalRequests[connection] = id
    transmit(
      connection, toServer: true, Message(.apiRequest(connection, id, request), at: now),
      extra: .zero, cause: cause)
    return connection
  }

  /// The outcome of an external request, if that is what `payload` carries.
  mutating func externalResponse(in payload: Payload) -> ClientEvent? {
    guard case .message(let message) = payload else { return nil }
    let connection: ConnectionID
    let response: APIResponse
    switch message.content {
    case .apiResponse(let id, _, let answer): (connection, response) = (id, answer)
    case .disconnected(let id, let reason):
      (connection, response) = (id, .status(.transport(reason)))
    default: return nil
    }
    guard let id: RequestID = api.externalRequests.removeValue(forKey: connection) else {
      return nil
    }
    if let open: Connection = api.connections[Int(connection)] { forget(open) }
    return .response(id, response)
  }

  /// A gateway's own certificate stays valid, so its client gets this error in the response.
  func certificateRefusal(by server: Process) -> APIStatus? {
    certificateError(of: server.id, seenFrom: processes[processes.user].host).map {
      APIStatus(code: 502, reason: .unknown, message: $0)
    }
  }

  package func apiServerProcess(on master: String) -> Process? {
    hostNumbers[master].flatMap { process(.apiServer, on: $0) }
  }
}

/// Where an external client can connect.
package struct APIEndpoints: Sendable, Equatable {
  /// The masters whose own port accepts connections.
  package var masters: [String] = []
  /// The masters that the load balancer forwards to; nil while its own port refuses.
  package var backends: [String]?

  package init() {}
}

// Gateways use these because reading `world` from another module would copy it.

extension World {
  package var apiEndpoints: APIEndpoints {
    func accepts(_ id: ProcessID, from host: HostID) -> Bool {
      processes[id].isListening && isOpen(host, processes[id].host)
    }
    let laptop: HostID = processes[processes.user].host
    var endpoints: APIEndpoints = APIEndpoints()
    for id in processes.apiServers where accepts(id, from: laptop) {
      endpoints.masters.append(hosts[processes[id].host].name)
    }
    guard accepts(processes.balancer, from: laptop) else { return endpoints }
    endpoints.backends = loadBalancer.backends
      .filter { $0.isUp && accepts($0.server, from: processes[processes.balancer].host) }
      .map { hosts[processes[$0.server].host].name }
    return endpoints
  }
}
