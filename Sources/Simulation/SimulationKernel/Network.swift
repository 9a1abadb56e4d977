import Basics
import PersistentCollections

/// A host's index in the world's host table.
public typealias HostID = Int

/// The links between hosts, with latency, loss and cuts per direction.
///
/// Traffic is a reliable, ordered stream, as in TCP. A lost packet is retransmitted and appears as
/// delay. A cut link or a dead host appears as silence until a timeout. The engine, not this type,
/// handles refused connections.
public struct Network: Sendable {
  /// What is wrong with one direction of a link.
  public struct Fault: Sendable, Equatable {
    public var isCut = false
    public var delay = Span.zero
    public var lossPercent: UInt64 = 0
    public init() {}
    public var isNone: Bool { self == Fault() }
  }

  private struct Direction: Hashable, Comparable, Sendable {
    var from: HostID
    var to: HostID
    static func < (a: Direction, b: Direction) -> Bool {
      (a.from, a.to) < (b.from, b.to)
    }
  }

  /// The range of one-way latencies between two hosts in a rack, sampled uniformly.
  public var latency: (low: Span, high: Span) = (.microseconds(150), .microseconds(350))
  /// Within a host.
  public var loopback: (low: Span, high: Span) = (.microseconds(15), .microseconds(40))
  private var faults = PersistentMap<Direction, Fault>()
  private var isolated = PersistentMap<HostID, Bool>()
  /// Each host's partition. A host reaches only hosts in the same partition; 0 is the main network.
  private var islands = PersistentMap<HostID, Int>()
  private var seed: UInt64

  /// A packet's delay depends only on the seed, the link and the send time, not on other traffic.
  public init(seed: UInt64) { self.seed = seed }

  /// True while nothing is wrong with any link.
  public var isHealthy: Bool { faults.isEmpty && isolated.isEmpty && islands.isEmpty }

  public func fault(from: HostID, to: HostID) -> Fault {
    faults[Direction(from: from, to: to)] ?? Fault()
  }

  public mutating func setFault(_ fault: Fault, from: HostID, to: HostID) {
    faults[Direction(from: from, to: to)] = fault.isNone ? nil : fault
  }

  /// Disconnects a host from all others, or reconnects it.
  public mutating func setIsolated(_ value: Bool, host: HostID) {
    isolated[host] = value ? true : nil
  }

  public func isIsolated(_ host: HostID) -> Bool { isolated[host] == true }

  /// Moves a host to a partition. All hosts start in partition 0.
  public mutating func setIsland(_ island: Int, host: HostID) {
    islands[host] = island == 0 ? nil : island
  }

  public func island(of host: HostID) -> Int { islands[host] ?? 0 }

  /// Every direction with a fault.
  public var faultyDirections: [(from: HostID, to: HostID, fault: Fault)] {
    faults.map { ($0.key.from, $0.key.to, $0.value) }
  }

  /// Whether packets go from one host to the other at all.
  public func isOpen(from: HostID, to: HostID) -> Bool {
    if from == to || isHealthy { return true }
    if isIsolated(from) || isIsolated(to) || island(of: from) != island(of: to) { return false }
    return !fault(from: from, to: to).isCut
  }

  /// How long a message takes, retransmissions included. Only for an open direction.
  public func transit(from: HostID, to: HostID, at now: Tick) -> Span {
    var draws = Draws(seed, UInt64(from) << 32 | UInt64(to), now.microseconds)
    if from == to { return draws.span(loopback.low, loopback.high) }
    var span = draws.span(latency.low, latency.high)
    guard !faults.isEmpty else { return span }
    let fault = fault(from: from, to: to)
    span = span + fault.delay
    if fault.lossPercent > 0 {
      var timeout = Self.firstRetransmission
      var tries = 0
      while tries < 15, draws.chance(Ratio(fault.lossPercent, 100)) {
        span = span + timeout
        timeout = min(timeout * 2, Self.lastRetransmission)
        tries += 1
      }
    }
    return span
  }

  /// Changes the random delays from now on, to test whether an outcome depends on them.
  public mutating func reseed(_ salt: UInt64) {
    var draws = Draws(seed, salt)
    seed = draws.next()
  }

  /// The first retransmission after `now` of an undelivered message first sent at `sentAt`. TCP
  /// retransmits after 200 ms and doubles the delay each time, up to 120 s (Linux's TCP_RTO_MIN and
  /// TCP_RTO_MAX).
  public static func retransmission(sentAt: Tick, after now: Tick) -> Tick {
    var timeout = firstRetransmission
    var at = sentAt + timeout
    while at <= now {
      timeout = min(timeout * 2, lastRetransmission)
      at += timeout
    }
    return at
  }

  private static let firstRetransmission = Span.milliseconds(200)
  private static let lastRetransmission = Span.seconds(120)
}

extension Network: Digestible {
  public func digest(into digest: inout Digest) {
    for (from, to, fault) in faultyDirections {
      digest.combine(from)
      digest.combine(to)
      digest.combine(fault.isCut)
      digest.combine(Int(fault.delay.microseconds))
      digest.combine(fault.lossPercent)
    }
    for host in isolated.keys { digest.combine(host) }
    for (host, island) in islands {
      digest.combine(host)
      digest.combine(island)
    }
    digest.combine(seed)
  }
}
