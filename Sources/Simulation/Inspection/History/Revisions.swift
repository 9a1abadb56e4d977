import Basics
import Engine
import KubeAPI
import MVCC
import SimulationKernel

/// One state of an object in etcd's history.
public struct ObjectRevision: Sendable {
  public let revision: Int64
  /// The number of writes to the object so far; 0 for a deletion.
  public let version: Int64
  /// Nil for the deletion.
  public let object: APIObject?
  /// The time and trace record of the write; nil if the trace no longer holds it.
  public let at: Tick?
  public let write: TraceID?
  /// The record's note: the operation and its requester.
  public let note: Note?

  public var isDeletion: Bool { object == nil }
}

extension World {
  /// The states of an object that etcd still has, oldest first, starting with the one that was
  /// current at the last compaction.
  public func revisions(of reference: ObjectReference) -> [ObjectRevision] {
    guard let store else { return [] }
    let found = store.revisions(of: Key(Self.storageKey(of: reference)))
    return found.map { kv in
      let entry = causeOf(revision: kv.modRevision).flatMap { trace[$0] }.flatMap { entry in
        let note = entry.record.note
        return note.kind == .write && note.subject == reference ? entry : nil
      }
      return ObjectRevision(
        revision: kv.modRevision, version: kv.version,
        object: kv.isTombstone
          ? nil : StoredObject.object(in: kv.value)?.at(resourceVersion: kv.modRevision),
        at: entry?.at, write: entry?.id, note: entry?.record.note)
    }
  }

  /// The changes to an object between two revisions; nil unless etcd still has both.
  public func diff(
    of reference: ObjectReference, from old: Int64, to new: Int64
  ) -> [FieldChange]? {
    let all = revisions(of: reference)
    guard let a = all.first(where: { $0.revision == old }),
      let b = all.first(where: { $0.revision == new })
    else { return nil }
    return FieldDiff.between(a.object, b.object)
  }
}
