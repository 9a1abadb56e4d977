import Basics
import ControllerRuntime
import KubeAPI
import Testing

@Suite struct LeaderElectorTests {
  private func time(_ seconds: Int, wallOffset: Span = .zero) -> HostTime {
    let tick = Tick.zero + .seconds(seconds)
    return HostTime(monotonic: tick, wall: .powerOn + (tick - .zero) + wallOffset)
  }

  private func held(by holder: String, revision: Int64) -> APIObject {
    var lease = Lease(name: "kube-scheduler", namespace: "kube-system")
    lease.resourceVersion = revision
    lease.spec.holderIdentity = holder
    lease.spec.leaseDurationSeconds = 15
    lease.spec.renewTime = .powerOn
    return lease.boxed
  }

  /// A candidate waits a full lease duration from when it saw the record change, ignoring the
  /// record's timestamps.
  @Test func theWaitCountsFromOnesOwnObservation() {
    var elector = LeaderElector(.init(leaseName: "kube-scheduler", identity: "b"))
    let skew = Span.hours(-3)
    var tookOverAt: Int?
    for second in 0..<40 {
      let now = time(second, wallOffset: skew)
      guard let (_, call) = elector.tick(now, seed: 1) else { continue }
      #expect(call == .get)
      let (next, _) = elector.answered(.get, .object(held(by: "a", revision: 5)), now)
      if next != nil {
        tookOverAt = second
        break
      }
    }
    let at = tookOverAt ?? 0
    #expect((15...20).contains(at), "took over after \(at) s")
  }

  @Test func theHoldersDurationIsTheLimit() {
    var elector = LeaderElector(.init(leaseName: "kube-scheduler", identity: "b"))
    var lease = Lease(name: "kube-scheduler", namespace: "kube-system")
    lease.spec.holderIdentity = "a"
    lease.spec.leaseDurationSeconds = 5
    #expect(elector.answered(.get, .object(lease.boxed), time(0)).next == nil)
    #expect(elector.answered(.get, .object(lease.boxed), time(6)).next != nil)
    let wait = Basis.Patience(.renewals, limit: .seconds(5), elapsed: .seconds(6))
    #expect(elector.basis(process: "kube-scheduler").comparison == .time(wait))
  }

  /// An elector that has just acquired a free lease.
  private func leader() -> LeaderElector {
    var elector = LeaderElector(.init(leaseName: "kube-scheduler", identity: "b"))
    #expect(elector.tick(time(0), seed: 1)?.call == .get)
    let missing = APIStatus.notFound(.lease, "kube-scheduler")
    let (create, _) = elector.answered(.get, .status(missing), time(0))
    #expect(create?.call == .create)
    let (_, outcome) = elector.answered(.create, .object(held(by: "b", revision: 2)), time(0))
    #expect(outcome == .startedLeading)
    return elector
  }

  /// The renew deadline counts from the renewal that fails, not from the last that succeeded.
  @Test func aLeaderThatTriesToRenewForTenSecondsHasLost() {
    var elector = leader()
    #expect(elector.tick(time(5), seed: 1)?.call == .update)
    #expect(!elector.hasLost(at: time(14).monotonic))
    #expect(elector.hasLost(at: time(15).monotonic))
  }

  /// There is no fencing: even after it sees another holder, it acts as leader until its renew
  /// deadline.
  @Test func aLeaderThatWasStoppedForAMinuteGoesOnForTenSeconds() {
    var elector = leader()
    #expect(!elector.hasLost(at: time(60).monotonic))
    #expect(elector.tick(time(60), seed: 1)?.call == .get)
    let (next, outcome) = elector.answered(.get, .object(held(by: "a", revision: 9)), time(60))
    #expect(next == nil)
    #expect(outcome == .newLeader("a"))
    #expect(elector.isLeader && !elector.hasLost(at: time(69).monotonic))
    #expect(elector.hasLost(at: time(70).monotonic))
  }
}
