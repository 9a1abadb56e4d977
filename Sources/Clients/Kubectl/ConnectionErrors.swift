import Basics
import KubeAPI

/// What client-go and kubectl make of a request that gets no response.
enum ConnectionError {
  /// How often client-go repeats a read whose connection broke, and how long it waits before each try.
  static let retryLimit: Int = 10
  static let retryInterval: Span = .seconds(1)
  /// The default of `--chunk-size`.
  private static let chunkSize: Int = 500

  /// Whether a connection was accepted and then broke. client-go tells that from the text, too.
  static func isBreak(_ cause: String) -> Bool {
    cause == "EOF"
      || ["connection reset by peer", "server sent GOAWAY", "client connection lost"].contains {
        cause.contains($0)
      }
  }

  /// When a read times out, its handler has nearly always begun an answer, so the server can only
  /// reset the stream. A write times out earlier, and gets the server's message.
  ///
  /// - Parameter stream: the ID of the request's HTTP/2 stream.
  static func cause(of response: APIResponse, to request: APIRequest, stream: Int) -> String? {
    guard let status: APIStatus = response.refusal else { return nil }
    if status.isTransport { return status.message }
    guard status.code == 504, status.retryAfterSeconds == 0, !request.isMutating else { return nil }
    return "stream error: stream ID \(stream); INTERNAL_ERROR; received from peer"
  }

  /// - Parameter previous: the cause of the attempt before the last.
  static func status(
    _ cause: String, after previous: String?, of request: APIRequest, in command: KubectlInvocation
  ) -> APIStatus {
    // The built-in kubectl does without these two parameters, which the real one sends.
    var shown: APIRequest = request
    if request.verb == .list, request.options.limit == 0 { shown.options.limit = chunkSize }
    if ["kubectl-create", "kubectl-client-side-apply"].contains(request.options.fieldManager) {
      shown.options.fieldValidation = .strict
    }
    let method: String = RequestLog.method(request.verb)
    let url: String = RequestLog.url(shown, at: command.server, timeout: command.requestTimeout)
    var status: APIStatus = .transport(
      "\(method.prefix(1))\(method.dropFirst().lowercased()) \"\(url)\": \(cause)")
    if let previous, previous != cause {
      status.message += " - error from a previous attempt: " + previous
      status.wrapping = .sentence
    } else {
      let host: Substring? = command.server.split(separator: "/").dropFirst().first
      status.wrapping = .call(host: host.map(String.init) ?? command.server, cause: cause)
    }
    return status
  }

  /// The line that kubectl prints (`cmdutil.StandardErrorMessage`).
  static func text(_ status: APIStatus) -> String {
    switch status.wrapping {
    case .call(let host, let cause)? where cause.contains("connection refused"):
      "The connection to the server \(host) was refused - did you specify the right host or port?"
    case .call(_, let cause)?: "Unable to connect to the server: " + cause
    case .sentence?: status.message
    case nil: "Unable to connect to the server: " + status.message
    }
  }
}
