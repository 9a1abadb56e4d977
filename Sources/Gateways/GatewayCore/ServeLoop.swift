import Basics
import Engine

/// The main loop without a screen: lets virtual time pass and serves the gateway, on one thread.
public struct ServeLoop: Sendable {
  public private(set) var timeline: Timeline
  private var dispatcher: any ClientGateway
  private let wakeup: Wakeup
  /// Virtual microseconds per 1000 real microseconds; nil for maximum speed.
  private let perMille: Int?
  /// If set, virtual time advances only as far as requests need it to.
  private let isPaused: Bool
  /// The fraction of a virtual microsecond carried over to the next iteration, in thousandths.
  private var remainder: UInt64 = 0

  /// The maximum real time, in microseconds, that the loop catches up on after falling behind.
  private static let maximumCatchUp: UInt64 = 250_000
  /// The polling interval in real microseconds while no request is waiting.
  private static let idleWait = 10_000

  public init(
    _ timeline: Timeline, dispatcher: any ClientGateway, wakeup: Wakeup, perMille: Int?,
    isPaused: Bool
  ) {
    self.timeline = timeline
    self.dispatcher = dispatcher
    self.wakeup = wakeup
    self.perMille = perMille
    self.isPaused = isPaused
  }

  /// Runs until `isOver` returns true, then shuts down the gateway.
  ///
  /// - Parameters:
  ///   - clock: real microseconds.
  ///   - isOver: checked on every iteration. Call `Wakeup.signal` after making it true.
  ///   - eachTurn: may give the timeline other inputs, such as faults.
  public mutating func run(
    clock: () -> UInt64, until isOver: () -> Bool, eachTurn: (inout Timeline) -> Void = { _ in }
  ) {
    var last = clock()
    while !isOver() {
      eachTurn(&timeline)
      if isPaused {
        answer(isOver)
        wakeup.wait(microseconds: 500_000)
        continue
      }
      let now = clock()
      advance(min(now - min(last, now), Self.maximumCatchUp), clock, isOver)
      last = now
      if perMille != nil { wakeup.wait(microseconds: pause) }
    }
    dispatcher.shut()
  }

  /// While paused, each request gets as much virtual time as its response needs.
  private mutating func answer(_ isOver: () -> Bool) {
    dispatcher.receiveRequests(&timeline)
    dispatcher.sendResponses(&timeline)
    var steps: Int = 0
    while dispatcher.isWaiting(at: timeline.now), !isOver() {
      timeline.step(through: timeline.now + .milliseconds(20))
      steps += 1
      if dispatcher.sendResponses(&timeline) || steps % 16 == 0 {
        dispatcher.receiveRequests(&timeline)
      }
    }
  }

  private mutating func advance(_ elapsed: UInt64, _ clock: () -> UInt64, _ isOver: () -> Bool) {
    let deadline: Tick
    if let perMille {
      let owed = elapsed * UInt64(perMille) + remainder
      remainder = owed % 1000
      deadline = timeline.now + Span(microseconds: Int64(owed / 1000))
    } else {
      deadline = timeline.now + .milliseconds(100)
    }
    let start = clock()
    while timeline.now < deadline {
      let slice: Span =
        dispatcher.isWaiting(at: timeline.now) ? Span(microseconds: 500) : .milliseconds(10)
      timeline.advance(to: min(deadline, timeline.now + slice))
      dispatcher.sendResponses(&timeline)
      dispatcher.receiveRequests(&timeline)
      if isOver() || clock() > start + Self.maximumCatchUp { break }
    }
    // Requests that arrived meanwhile enter at the current virtual time.
    dispatcher.receiveRequests(&timeline)
  }

  /// How long to sleep before the next iteration, in real microseconds.
  private var pause: Int {
    guard dispatcher.isWaiting(at: timeline.now), let perMille, let next = timeline.nextTick
    else { return Self.idleWait }
    let wait = (next - timeline.now).microseconds * 1000 / Int64(max(1, perMille))
    return Int(min(max(wait, 100), 5_000))
  }
}
