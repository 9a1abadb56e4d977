import Basics

/// Confirms that entries and a snapshot are on the member's disk. It comes from a
/// `storageAppendResp`, or from `advance()` in synchronous mode.
struct StableNotice: Sendable {
  /// The term in which the write was requested; 0 if none.
  let term: UInt64
  /// The last entry written; nil if there were none.
  let last: EntryID?
  let snapshot: Snapshot?
}

extension StableNotice {
  init(_ message: Message) {
    term = message.term
    last = message.index == 0 ? nil : EntryID(term: message.logTerm, index: message.index)
    snapshot = message.snapshot
  }
}

/// Confirms that committed entries are applied: the content of a `storageApplyResp`.
struct AppliedNotice: Sendable {
  /// The index of the last applied entry.
  let index: UInt64
  /// The encoded size of the entries in bytes.
  let size: UInt64
  /// The size of their payloads in bytes.
  let payload: UInt64
}

extension AppliedNotice {
  /// Nil if nothing was applied.
  init?(_ message: Message) {
    guard let last = message.entries.last else { return nil }
    index = last.index
    size = message.entries.encodedSize
    payload = message.entries.payloadSize
  }
}

extension StableNotice: Digestible {
  func digest(into digest: inout Digest) {
    for word in [term, last?.term ?? 0, last?.index ?? 0] { digest.combine(word) }
    snapshot?.digest(into: &digest)
  }
}

extension AppliedNotice: Digestible {
  func digest(into digest: inout Digest) {
    for word in [index, size, payload] { digest.combine(word) }
  }
}
