import Basics

/// The layer-4 load balancer in front of the API servers. It uses round robin over the backends
/// that pass its health check.
///
/// It checks every 2 s. Three failures in a row mark a backend down, and two successes mark it up
/// (HAProxy with `inter 2s fall 3 rise 2`). A backend that is marked down loses its connections,
/// unless it still answers.
public struct LoadBalancer: Sendable {
  public struct Backend: Sendable {
    public let server: ProcessID
    public var isUp = false
    public var successes = 0
    public var failures = 0
    /// When the last health check completed or timed out.
    public internal(set) var checkedAt: Tick?
    /// A health check is in flight.
    var isProbing = false
  }

  public internal(set) var backends: [Backend]
  private var turn = 0

  /// HAProxy's `inter`, `fall` and `rise`.
  public static let interval = Span.seconds(2)
  public static let fall = 3
  public static let rise = 2

  init(servers: [ProcessID]) { backends = servers.map { Backend(server: $0) } }

  /// How long it tries a backend before it retries once on another (`timeout connect 5s`, `retries
  /// 1` and `option redispatch`, as in kubeadm's guide).
  static let connectTimeout = Span.seconds(5)

  /// The next healthy backend in round-robin order, skipping `tried`.
  mutating func pick(after tried: ProcessID? = nil) -> ProcessID? {
    for _ in backends {
      let backend = backends[turn % backends.count]
      turn = (turn + 1) % backends.count
      if backend.isUp, backend.server != tried { return backend.server }
    }
    return nil
  }

  /// Records the result of a health check. Returns true if the backend went up or down.
  mutating func checked(_ index: Int, isReady: Bool, at now: Tick) -> Bool {
    backends[index].checkedAt = now
    backends[index].isProbing = false
    if isReady {
      backends[index].failures = 0
      backends[index].successes += 1
      if !backends[index].isUp, backends[index].successes >= Self.rise {
        backends[index].isUp = true
        return true
      }
    } else {
      backends[index].successes = 0
      backends[index].failures += 1
      if backends[index].isUp, backends[index].failures >= Self.fall {
        backends[index].isUp = false
        return true
      }
    }
    return false
  }

  mutating func restart() {
    for index in backends.indices { backends[index] = Backend(server: backends[index].server) }
    turn = 0
  }

  func digest(into digest: inout Digest) {
    for backend in backends {
      digest.combine(backend.isUp)
      digest.combine(backend.failures)
    }
    digest.combine(turn)
  }
}
