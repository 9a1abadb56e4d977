import Basics
import SimulationKernel

/// The ID of a connection between an API client and an API server.
public typealias ConnectionID = UInt64

/// A client's connection to an API server, straight or through the load balancer.
package struct Connection: Sendable {
  let id: ConnectionID
  package let client: ProcessID
  let clientIncarnation: UInt32
  package let server: ProcessID
  let serverIncarnation: UInt32
  /// The load balancer's host, when the connection goes through it.
  package let via: HostID?
  let openedAt: Tick
  /// The messages waiting for a cut link to recover.
  package var held: [Held] = []
  /// The user is holding one of its messages, which blocks all later ones.
  var isStalled = false
  var stalledBy: DeliveryID?
  /// When the path broke; nil while it works.
  package var silentSince: Tick?

  package struct Held: Sendable {
    let isToServer: Bool
    package let message: World.Message
    package let cause: TraceID
    let sentAt: Tick
  }

  /// Go's HTTP/2 transport pings after 30 s without a frame and gives up 15 s later (ReadIdleTimeout
  /// and PingTimeout as client-go sets them).
  static let silenceLimit = Span.seconds(45)
  /// The dialer's time-out (client-go's default transport).
  static let dialTimeout = Span.seconds(30)
  /// How long a client waits for a load balancer that accepted the connection but found no backend
  /// (client-go's `TLSHandshakeTimeout`).
  static let handshakeTimeout = Span.seconds(10)
  /// The error of a request that was still open when a server that was shutting down got killed.
  static let goAwayError: String =
    "http2: server sent GOAWAY and closed the connection; LastStreamID=1, ErrCode=NO_ERROR, debug=\"\""
  /// The send buffer's capacity in messages. If more wait on a cut link, they are dropped with the
  /// connection.
  static let heldLimit = 4096
}
