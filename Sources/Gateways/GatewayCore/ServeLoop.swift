import Basics
import Engine

/// The main loop without a screen: lets virtual time pass and serves the gateway, on one thread.
public struct ServeLoop: Sendable {
  public private(set) var timeline: Timeline
  private var dispatcher: any ClientGateway
  private let wakeup: Wakeup
  /// Virtual microseconds per 1000 real ones; nil for as fast as it goes.
  private let perMille: Int?
  /// Time passes only as far as a question needs it.
  private let isPaused: Bool
  /// Virtual time owed, in thousandths of a microsecond below one.
  private var remainder: UInt64 = 0

  /// Where the machine falls behind, no more than this of real time is made up for.
  private static let mostBehind: UInt64 = 250_000
  /// Real microseconds between two looks while nothing is asked.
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

  /// Runs until `isOver`, then ends what is under way.
  ///
  /// - Parameters:
  ///   - clock: real microseconds.
  ///   - isOver: looked at between any two turns; whoever makes it true calls `Wakeup.signal`.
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
      advance(min(now - min(last, now), Self.mostBehind), clock, isOver)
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
      if isOver() || clock() > start + Self.mostBehind { break }
    }
    // What came meanwhile enters at the present.
    dispatcher.receiveRequests(&timeline)
  }

  /// Real microseconds until it is worth looking again.
  private var pause: Int {
    guard dispatcher.isWaiting(at: timeline.now), let perMille, let next = timeline.nextTick
    else { return Self.idleWait }
    let wait = (next - timeline.now).microseconds * 1000 / Int64(max(1, perMille))
    return Int(min(max(wait, 100), 5_000))
  }
}
