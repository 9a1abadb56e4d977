import Basics
import Engine
import KubeAPI
import MVCC

/// The revisions of one key that etcd still keeps.
package struct KeyHistory: Sendable {
  package let key: String
  /// Newest first, with tombstones.
  package let revisions: [KeyValue]
  /// The revision that the row names, or else the newest.
  package let selected: KeyValue?
  package let compactRevision: Int64

  /// - Parameter row: a key, or `key@revision` from the list of newest writes.
  package init(row: String, in store: Store) {
    var key: String = row
    var wanted: Int64?
    if let mark: String.Index = row.lastIndex(of: "@"), store.revisions(of: Key(row)).isEmpty {
      key = String(row[..<mark])
      wanted = Int64(row[mark...].dropFirst())
    }
    self.key = key
    revisions = store.revisions(of: Key(key)).reversed()
    selected = revisions.first { wanted == nil || $0.modRevision == wanted }
    compactRevision = max(store.compactRevision, 0)
  }

  /// A summary of a revision: the start of its value, or the changed fields of an API object.
  package func summary(at index: Int) -> String {
    let revision: KeyValue = revisions[index]
    if revision.isTombstone { return "the key was deleted" }
    guard let object: APIObject = StoredObject.object(in: revision.value) else {
      return String(decoding: revision.value.encoded().prefix(120), as: UTF8.self).escapingControls
    }
    guard index + 1 < revisions.count,
      let old: APIObject = StoredObject.object(in: revisions[index + 1].value)
    else {
      return "\(object.kind.kind) \(object.key.text)"
    }
    let changes: [FieldChange] = FieldDiff.between(old, object).filter {
      $0.path != "metadata.generation"
    }
    let more: String = changes.count > 1 ? " and \(changes.count - 1) more" : ""
    return (changes.first?.text ?? "no change") + more
  }
}
