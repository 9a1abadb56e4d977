import Crypto
import HummingbirdCore
import KubeAPI
import KubeREST
import NIOCore

/// Requests that take over their connection: exec, attach and port-forward.
extension RequestHandler {
  private static let forwarding: String = "portforward.k8s.io"

  /// Port forwarding over plain WebSocket channels, as the Python clients do it.
  private static let channels: String = "v4.channel.k8s.io"

  func upgrade(
    _ call: RESTCall, for caller: Caller, _ request: Request, _ writer: consuming ResponseWriter
  ) async throws {
    // Check this first, because after a refusal kubectl retries with SPDY and prints only the
    // second error.
    for await case .access(let refusal?, _) in ask(.precheck(call.request), for: caller).replies {
      return try await send(RESTResponse(refusal), to: request, writer)
    }
    let isSPDY = call.terminal == nil && request.values(of: "upgrade") == ["SPDY/3.1"]
    let known =
      call.terminal == nil
      ? ["SPDY/3.1+" + Self.forwarding, Self.channels] : TerminalProtocol.names
    guard
      let headers = isSPDY
        ? ["Upgrade: SPDY/3.1", "X-Stream-Protocol-Version: " + Self.forwarding]
        : request.webSocketHeaders(for: known)
    else {
      let refusal = APIStatus.badRequest(
        "Upgrade request required: Orrery serves this over WebSocket, with the protocol "
          + known.joined(separator: " or ") + ". Other protocols are not simulated")
      return try await send(RESTResponse(refusal), to: request, writer)
    }
    let socket = UpgradedSocket(
      connection.channel, isWebSocket: !isSPDY, stall: server.limits.stall)
    if var terminal = call.terminal {
      terminal.name = request.chosenProtocol(of: known) ?? terminal.name
      let link = TerminalLink(socket, speaking: terminal, inbox: server.inbox)
      try await socket.open(headers) { link.receive }
      for await _ in ask(.terminal(call.request, link), for: caller).replies {}
    } else {
      let relay: @Sendable (RelayedRequest) async throws -> APIResponse = { relayed in
        var request = call.request
        request.body = .relayed(relayed)
        return try await perform(request, for: caller).0
      }
      let ports = request.uri.queryParameters[values: "ports"].flatMap { $0.split(separator: ",") }
        .compactMap { UInt16($0) }
      try await socket.open(headers) {
        headers.contains { $0.hasSuffix(Self.channels) }
          ? ChannelForwarding(socket, ports: ports, relay: relay).receive
          : PortForwarding(socket, relay: relay).receive
      }
      if headers.contains(where: { $0.hasSuffix(Self.channels) }) {
        ChannelForwarding.announce(ports, on: socket)
      }
    }
    try await connection.channel.closeFuture.get()
  }
}

extension Request {
  /// The items in the headers with this lowercase name.
  fileprivate func values(of name: String) -> [String] {
    headers.filter { $0.name.canonicalName == name }
      .flatMap { $0.value.split { $0 == "," || $0 == " " }.map(String.init) }
  }

  fileprivate func chosenProtocol(of known: [String]) -> String? {
    known.first(where: values(of: "sec-websocket-protocol").contains)
  }

  /// The headers that accept a WebSocket handshake; nil unless it offers one of the protocols.
  func webSocketHeaders(for known: [String]) -> [String]? {
    guard values(of: "upgrade").first?.lowercased() == "websocket",
      let key = values(of: "sec-websocket-key").first,
      let chosen = chosenProtocol(of: known)
    else { return nil }
    let proof = Insecure.SHA1.hash(data: Array((key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11").utf8))
    return [
      "Upgrade: websocket", "Sec-WebSocket-Protocol: " + chosen,
      "Sec-WebSocket-Accept: " + Base64.encode(Array(proof)),
    ]
  }
}
