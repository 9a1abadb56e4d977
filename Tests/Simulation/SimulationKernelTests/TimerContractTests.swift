import Basics
import SimulationKernel
import Testing

struct TimerContractTests {
  /// Each timer carries the host time at which it is due.
  @Test(arguments: 1...20 as ClosedRange<UInt64>)
  func timersFireOnTimeWhileTheClockRateChanges(seed: UInt64) {
    var prng = PRNG(seed: seed)
    var clock = HostClock()
    var wheel = TimingWheel<Tick>()
    var now = Tick.zero
    var fired = 0
    for round in 0..<30 {
      let span = Span(microseconds: Int64(prng.below(5_000_000)))
      wheel.schedule(clock.read(at: now).monotonic + span, at: now + clock.worldSpan(span))
      let rate = Int64(100_000 + prng.below(3_000_000))
      clock.setRate(perMillion: rate, at: now, timers: &wheel) { _ in true }
      now = now + (round == 29 ? .hours(1) : Span(microseconds: Int64(prng.below(700_000))))
      while let (tick, due) = wheel.next(through: now) {
        let late = clock.read(at: tick).monotonic - due
        #expect(late >= .zero && late < .milliseconds(1))
        fired += 1
      }
    }
    #expect(fired == 30)
  }

  @Test func otherDeliveriesKeepTheirTime() {
    var clock = HostClock()
    var wheel = TimingWheel<String>()
    for name in ["timer", "message"] { wheel.schedule(name, at: Tick.zero + .seconds(1)) }
    clock.setRate(perMillion: 500_000, at: .zero, timers: &wheel) { $0 == "timer" }
    #expect(wheel.next(through: Tick.zero + .seconds(1))?.payload == "message")
    #expect(wheel.nextTick == Tick.zero + .seconds(2))
  }

  @Test func aLongTimerOnTheSlowestClockDoesNotOverflow() {
    var clock = HostClock()
    var wheel = TimingWheel<Int>()
    let year = Tick.zero + .hours(24 * 365)
    wheel.schedule(0, at: year)
    clock.setRate(perMillion: 1, at: .zero, timers: &wheel) { _ in true }
    #expect(wheel.next(through: year) == nil)
    #expect(wheel.count == 1)
  }
}
