import Basics
import Etcd
import KubeAPI
import MVCC

/// On SIGTERM, a server takes its address out of the `kubernetes` Service before it exits
/// (controlplane/controller/kubernetesservice, Stop).
extension APIServer {
  /// How long it waits for etcd.
  static let shutdownTimeout: Span = MasterLease.interval * 2

  mutating func beginShutdown(into effects: inout Effects) {
    guard masterLease.shutdownCause == nil else { return }
    masterLease.shutdownCause = effects.cause
    guard isReady else { return finishShutdown(into: &effects) }
    effects.arm(TimerID(tag: TimerTag.shutdown), after: Self.shutdownTimeout)
    // A renewal that is under way could put the key back, so its answer comes first.
    if masterLease.step == .idle { removeMasterKey(into: &effects) }
  }

  mutating func continueShutdown(
    _ answer: Result<EtcdResponse, EtcdError>, _ time: HostTime, into effects: inout Effects
  ) {
    switch (masterLease.step, answer) {
    case (.granting, _), (.putting, _), (.listing, _): removeMasterKey(into: &effects)
    case (.removing, .success):
      masterLease.step = .listingOthers
      listMasters(into: &effects)
    case (.listingOthers, .success(.range(let found))):
      publishMasters(found.kvs, time, into: &effects)
      masterLease.step = .publishingOthers
      if masterLease.pendingWrites == 0 { finishShutdown(into: &effects) }
    default: finishShutdown(into: &effects)
    }
  }

  mutating func finishShutdown(into effects: inout Effects) {
    guard let cause = masterLease.shutdownCause else { return }
    effects.because(cause)
    effects.append(.exit(code: 0, reason: "terminated"))
  }

  private mutating func removeMasterKey(into effects: inout Effects) {
    masterLease.step = .removing
    ask(.deleteRange(DeleteRangeRequest(key: masterKey)), for: .masterLease, into: &effects)
  }
}
