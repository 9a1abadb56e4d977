import Basics
import Etcd
import KubeAPI
import MVCC

// etcd's client does not fail a call for lack of a connection. It waits for one until the caller
// gives up (clientv3, WaitForReady).
extension APIServer {
  private static let refusal: EtcdError = EtcdError(.unavailable, "connect: connection refused")

  mutating func refused(
    _ id: UInt64, _ request: EtcdRequest, _ time: HostTime, into effects: inout Effects
  ) {
    guard let purpose = asked.removeValue(forKey: id) ?? feeds.removeValue(forKey: id) else {
      return
    }
    guard waitingCall(for: purpose) != nil else { return giveUp(purpose, time, into: &effects) }
    unsent.append((request, purpose))
  }

  /// Sends the requests again that a client still waits for.
  mutating func redial(_ time: HostTime, into effects: inout Effects) {
    let waiting = unsent
    unsent = []
    for (request, purpose) in waiting {
      guard let call: Call = waitingCall(for: purpose) else {
        giveUp(purpose, time, into: &effects)
        continue
      }
      effects.because(call.cause)
      ask(request, for: purpose, into: &effects)
    }
  }

  private mutating func giveUp(
    _ purpose: EtcdRequestPurpose, _ time: HostTime, into effects: inout Effects
  ) {
    if case .call(let id) = purpose, calls[id]?.isOrphan == true {
      // Its transaction was never sent, so it cannot commit.
      calls[id] = nil
    } else {
      answered(purpose, .failure(Self.refusal), time, into: &effects)
    }
  }

  /// A client's call that needs the response. The server's own tasks have their own retries.
  private func waitingCall(for purpose: EtcdRequestPurpose) -> Call? {
    let ids: [UInt64] =
      switch purpose {
      case .call(let id): [id]
      case .quota: quotaQueue.pending.map { [$0.call] } ?? []
      case .eventLease: eventLease.waiting
      default: []
      }
    for id in ids {
      if let call: Call = calls[id], case .client = call.requester { return call }
    }
    return nil
  }
}
