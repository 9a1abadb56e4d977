import Branching
import Engine
import SessionInterface

/// The main loop of a session that has no screen, only external clients.
public struct ServeLoop: Sendable {
  public private(set) var session: ClusterSession
  private let sleep: @Sendable (_ microseconds: Int) -> Void

  /// Real microseconds that the world runs before new requests are let in.
  private static let turn: UInt64 = 2_000

  /// - Parameter sleep: returns early when a request arrives or the loop has to end.
  public init(_ session: ClusterSession, sleep: @escaping @Sendable (_ microseconds: Int) -> Void) {
    self.session = session
    self.sleep = sleep
  }

  /// Serves a world that is already running.
  package init(
    _ world: World, gateway: any ClientGateway, speed: Speed?,
    sleep: @escaping @Sendable (_ microseconds: Int) -> Void
  ) {
    var options = ClusterSession.Options()
    (options.world, options.keepsHistory) = (world, false)
    (options.speed, options.isPaused) = (speed ?? .real, speed == nil)
    self.init(ClusterSession(options), sleep: sleep)
    session.set(.gateway(gateway))
  }

  /// Runs until `isOver`, then closes the gateway.
  ///
  /// - Parameter clock: returns real microseconds.
  public mutating func run(
    clock: () -> UInt64, until isOver: () -> Bool,
    afterTurn: (inout ClusterSession) -> Void = { _ in }
  ) {
    while !isOver() {
      let start = clock()
      let isActive = session.advance(now: start) { clock() < start + Self.turn }
      _ = session.takeEvents()
      afterTurn(&session)
      let idle = session.isRunning ? 10_000 : 100_000
      let wait = session.needsFullSpeed ? 0 : session.clientPollInterval ?? (isActive ? 0 : idle)
      if wait > 0 { sleep(wait) }
    }
    session.closeGateway()
  }
}
