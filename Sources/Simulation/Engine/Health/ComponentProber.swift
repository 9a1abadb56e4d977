import Basics
import ContainerModel
import KubeAPI

/// The state of the kubelet's probes for one run of a control-plane component.
struct ComponentProber: Sendable {
  var workers: [ComponentProbe]
  /// How long the process has to exit after SIGTERM.
  let gracePeriod: Span
  /// Whether its API server had no etcd when it started.
  let startedWithoutEtcd: Bool
  /// Whether its startup probe has passed. The other probes wait for that.
  var hasStarted: Bool
  var isReady: Bool

  func index(of kind: ProbeKind) -> Int? { workers.firstIndex { $0.kind == kind } }
  func runs(_ kind: ProbeKind) -> Bool { (kind == .startup) != hasStarted }
}

/// One probe from a component's manifest.
struct ComponentProbe: Sendable {
  enum Target: Sendable {
    case endpoint(RequestURL)
    /// It passes whenever the port is open.
    case port
    /// It fails with this message, however well the component is.
    case mistaken(String)
  }

  enum State: Sendable, Equatable {
    /// It has no timer, because its result cannot change until something wakes it.
    case asleep
    case scheduled
    case awaitingReply(since: Tick)
  }

  let kind: ProbeKind
  private(set) var target: Target = .port
  var state: State = .asleep
  /// The results in a row.
  var failures: Int = 0
  var successes: Int = 0
  private let spec: Probe
  private let address: String
  /// How the errors of an HTTP probe begin.
  private var attempt: String = ""

  var initialDelay: Span { .seconds(Int(max(spec.initialDelaySeconds, 0))) }
  var period: Span { .seconds(spec.periodSeconds > 0 ? Int(spec.periodSeconds) : 10) }
  var timeout: Span { .seconds(Int(max(spec.timeoutSeconds, 1))) }
  var failureThreshold: Int { spec.failureThreshold > 0 ? Int(spec.failureThreshold) : 3 }
  var successThreshold: Int { Int(max(spec.successThreshold, 1)) }
  var gracePeriod: Span? { spec.terminationGracePeriodSeconds.map(Self.gracePeriod(seconds:)) }

  var refusal: String { attempt + "dial tcp \(address): connect: connection refused" }
  var timeoutError: String {
    attempt + "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"
  }

  static func statusError(_ code: Int) -> String { "HTTP probe failed with statuscode: \(code)" }
  static func gracePeriod(seconds: Int64) -> Span {
    .seconds(Int(max(Int32(clamping: seconds), 1)))
  }

  /// Nil unless the container has such a probe, by HTTP or TCP.
  ///
  /// - Parameter port: where the component serves its health endpoints.
  init?(_ kind: ProbeKind, of container: Container, role: Process.Role, ip: String, port: Int32) {
    guard let spec = kind.probe(of: container),
      let action = spec.carried["httpGet"] ?? spec.carried["tcpSocket"],
      let probed = container.number(of: action["port"] ?? .null)
    else { return nil }
    let host = action.string("host").isEmpty ? ip : action.string("host")
    self.kind = kind
    self.spec = spec
    address = "\(host):\(probed)"
    let isHTTP = spec.carried["httpGet"] != nil
    if isHTTP {
      let isSecure = action.string("scheme") == "HTTPS"
      let path = "/" + String(action.string("path").drop { $0 == "/" })
      attempt = "Get \"\(isSecure ? "https" : "http")://\(address)\(path)\": "
      target = resolve(path, isSecure: isSecure, of: role)
    }
    let isEtcdSocket = role == .etcd && !isHTTP && (probed == 2379 || probed == 2380)
    let isOpen = (probed == port || isEtcdSocket) && [ip, "127.0.0.1", "localhost"].contains(host)
    if !isOpen { target = .mistaken(refusal) }
  }

  private func resolve(_ path: String, isSecure: Bool, of role: Process.Role) -> Target {
    guard let url = try? RequestURL(path) else { return .mistaken(Self.statusError(400)) }
    if role == .etcd {
      if isSecure { return .mistaken(attempt + "http: server gave HTTP response to HTTPS client") }
      if url.segments == ["metrics"] { return .port }
    } else {
      guard isSecure else { return .mistaken(Self.statusError(400)) }
      if role == .apiServer, url.segments == ["version"] { return .port }
      // A probe has no credentials.
      let isPublic = url.isHealthCheck && url.segments.count == 1
      guard isPublic else { return .mistaken(Self.statusError(403)) }
    }
    let isServed = role.healthEndpoints.contains(url.segments.first ?? "")
    return isServed ? .endpoint(url) : .mistaken(Self.statusError(404))
  }

  /// The first time after `now` at which it runs, for a container that started at `start`.
  func nextRun(after now: Tick, start: Tick) -> Tick {
    let first = start + initialDelay
    guard now >= first else { return first }
    return first + period * (Int((now - first).microseconds / period.microseconds) + 1)
  }
}
