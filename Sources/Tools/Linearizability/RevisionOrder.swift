import Basics

/// Checks etcd's ordering guarantee across keys. Revisions increase with every write to the store,
/// so a response must not have an older revision than any response received before its request was
/// sent. This shows that the whole history is linearizable in revision order, not only key by key.
public enum RevisionOrder {
  /// Describes the first violation in call order; nil if there is none.
  public static func breach(in history: [Operation]) -> String? {
    let answered = history.filter { $0.isAnswered && $0.revision > 0 }
    let byEnd = answered.sorted { ($0.end, $0.revision) < ($1.end, $1.revision) }
    var next = 0
    var newest: Operation?
    for operation in answered.sorted(by: { ($0.call, $0.end) < ($1.call, $1.end) }) {
      while next < byEnd.count, byEnd[next].end < operation.call {
        if byEnd[next].revision > newest?.revision ?? 0 { newest = byEnd[next] }
        next += 1
      }
      guard let newest else { continue }
      if operation.revision < newest.revision {
        return "\(operation) was asked after the answer to \(newest)"
      }
      if operation.isEffectiveWrite, operation.revision == newest.revision {
        return "\(operation) made a revision that \(newest) had seen before"
      }
    }
    return duplicateRevision(answered)
  }

  /// Two writes that made the same revision.
  private static func duplicateRevision(_ answered: [Operation]) -> String? {
    let writes = answered.filter(\.isEffectiveWrite).sorted { $0.revision < $1.revision }
    for (one, other) in zip(writes, writes.dropFirst()) where one.revision == other.revision {
      return "\(one) and \(other) made the same revision"
    }
    return nil
  }
}
