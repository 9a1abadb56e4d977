import Basics
import KubeAPI
import MVCC

/// Writes that ended with a time-out of etcd or a broken connection: whether they were carried out
/// the server learns from its own watch, when everybody has stopped waiting.
extension APIServer {
  /// Of more than these the oldest count as lost.
  private static let unansweredLimit = 256

  mutating func keepUnanswered(_ call: Call) {
    guard call.proposal != nil, !call.request.options.dryRun else { return }
    if unanswered.count == Self.unansweredLimit { unanswered.removeFirst() }
    unanswered.append(call)
  }

  /// The same is asked of etcd again: that answer counts.
  mutating func forgetUnanswered(like proposal: Proposal) {
    unanswered.removeAll { $0.proposal?.isSame(as: proposal) ?? true }
  }

  /// Gives a write that was carried out after all its record, before the cache takes it in.
  mutating func recognize(_ event: MVCC.Event, _ kind: ResourceKind, into effects: inout Effects) {
    let index = unanswered.firstIndex { call in
      guard let proposal = call.proposal, proposal.object.kind == kind else { return false }
      let before = cache(kind).get(proposal.object.key)?.resourceVersion ?? 0
      return cache(kind).storageKey(proposal.object.key) == event.kv.key
        && proposal.expected == before && proposal.made(event)
    }
    guard let index, let proposal = unanswered[index].proposal else { return }
    let call = unanswered.remove(at: index)
    let cause = effects.cause
    var note = Note(
      wrote: proposal.object.reference, change: proposal.change, revision: event.kv.modRevision,
      subresource: call.request.subresource, user: call.request.user)
    note.isHeartbeat = proposal.isHeartbeat
    note.basis = Basis(
      "GuaranteedUpdate",
      inputs: [
        Basis.Input("etcd's answer", "none in time; carried out all the same", .memory)
      ])
    effects.because(call.cause)
    effects.note(note)
    effects.because(cause)
  }
}

extension Proposal {
  fileprivate func isSame(as other: Proposal) -> Bool {
    action == other.action && object.reference == other.object.reference
      && object.at(resourceVersion: 0).body == other.object.at(resourceVersion: 0).body
  }

  /// Whether this is what the event tells of.
  fileprivate func made(_ event: MVCC.Event) -> Bool {
    guard let written = event.kv.object else { return action == .remove }
    return action != .remove
      && written.body == object.at(resourceVersion: event.kv.modRevision).body
  }
}
