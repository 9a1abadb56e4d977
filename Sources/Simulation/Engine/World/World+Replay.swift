import APIServer
import Basics
import KubeAPI
import SimulationKernel

extension World {
  /// Advances to the moment of an input: `tick`, after `events` deliveries. Without a count, after
  /// every delivery due at that tick.
  public mutating func reach(_ tick: Tick, events: UInt64?) {
    while self.events < events ?? .max, step(through: tick) {}
    // A count that is too low, as in an edited recording, must not leave deliveries in the past.
    while let next: Tick = nextTick, next < tick { step(through: tick) }
    now = max(now, tick)
  }

  /// Moves the time on to the next delivery, if one is due by `deadline`, and hands it over. The
  /// caller must deliver it.
  package mutating func takeDelivery(through deadline: Tick) -> Delivery? {
    guard let (tick, delivery) = wheel.next(through: deadline) else { return nil }
    now = tick
    return delivery
  }

  /// Has an API server keep an account of a request that is about to arrive.
  package mutating func beginAudit(
    of request: APIRequest, _ connection: ConnectionID, _ id: APIServer.RequestID,
    at server: Process
  ) {
    let time = time(of: server.id)
    apiServers[server.index].beginAudit(of: request, connection, id, at: time)
  }

  /// Gives the packets other delays from now on, to tell what depends on timing alone.
  package mutating func varyNetworkDelays(salt: UInt64) { network.reseed(salt) }

  /// Applies an input, and leaves the world unchanged if it is refused. Refused inputs are not
  /// recorded, so anything they left behind would be missing from a replay.
  @discardableResult
  public mutating func applyAtomically(_ input: Input) throws(FaultProblem) -> UInt64? {
    switch input {
    // These are frequent, and are checked before anything changes: they need no copy.
    case .request, .hangUp, .terminal, .etcdOpen, .etcdRequest, .etcdClose: return try apply(input)
    default:
      var changed: World = self
      let number: UInt64? = try changed.apply(input)
      self = changed
      return number
    }
  }
}
