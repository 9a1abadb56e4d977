import Basics
import KubeAPI
import MVCC

/// What a restore of a snapshot took away: the difference between the last state of the cluster
/// before and the snapshot's.
public final class RestoreReport: Sendable {
  public struct Loss: Sendable, Equatable {
    public enum Kind: Sendable, Equatable {
      /// It was made after the snapshot: it is gone.
      case created
      /// It was changed after the snapshot: it is as it was.
      case changed
      /// It was deleted after the snapshot: it is back.
      case deleted
    }
    public let object: ObjectReference
    public let kind: Kind
    /// The newest revision of it before the restore; 0 for one that had been deleted.
    public let revision: Int64

    /// What the restore did to the object.
    public var text: String {
      switch kind {
      case .created:
        "\(object.text) was created after the snapshot (revision \(revision)) and is lost"
      case .changed:
        "\(object.text) was changed after the snapshot (revision \(revision)) and is rolled back"
      case .deleted: "\(object.text) was deleted after the snapshot and is back"
      }
    }
  }

  /// What tells the cluster before from the snapshot.
  struct Difference {
    let snapshotRevision: Int64
    let revisionBefore: Int64
    let losses: [Loss]
    let routine: Int
  }

  /// The record of the restore.
  public let record: TraceID
  public let at: Tick
  public let host: String
  public let snapshotRevision: Int64
  /// What the cluster's newest revision was before.
  public let revisionBefore: Int64
  /// Heartbeats and Events are counted only.
  public let losses: [Loss]
  public let routine: Int
  private let restore: EtcdRestore

  init(of restore: EtcdRestore, _ difference: Difference, record: TraceID, at: Tick) {
    self.record = record
    self.at = at
    host = restore.host
    snapshotRevision = difference.snapshotRevision
    revisionBefore = difference.revisionBefore
    losses = difference.losses
    routine = difference.routine
    self.restore = restore
  }

  /// Whether another member is given the same: the snapshot, and what is made of it.
  func isAlso(_ other: EtcdRestore) -> Bool {
    restore.bump == other.bump && restore.snapshot == other.snapshot
  }

  /// What became of an object; nil where the restore left it as it was.
  public func loss(of object: ObjectReference) -> Loss? { losses.first { $0.object == object } }
}

extension RestoreReport.Difference {
  /// What differs between two stores, in the order of the keys.
  init(from before: MVCC.Store, to restored: MVCC.Store) {
    let all = RangeRequest(prefix: Key("/registry/"), serializable: true)
    let old = (try? before.range(all))?.kvs ?? []
    let new = (try? restored.range(all))?.kvs ?? []
    var losses: [RestoreReport.Loss] = []
    var routine = 0
    func add(_ kv: KeyValue, _ kind: RestoreReport.Loss.Kind) {
      let stored: APIObject? = StoredObject.object(in: kv.value)
      // An allocated address comes and goes with its service.
      guard let object = World.reference(storedAs: kv.key.text) ?? stored?.reference,
        object.kind != .ipAddress
      else { return }
      if object.kind == .lease || object.kind == .event {
        routine += 1
      } else {
        losses.append(
          RestoreReport.Loss(
            object: object, kind: kind, revision: kind == .deleted ? 0 : kv.modRevision))
      }
    }
    var at = (old: 0, new: 0)
    while at.old < old.count || at.new < new.count {
      if at.new == new.count || at.old < old.count && old[at.old].key < new[at.new].key {
        add(old[at.old], .created)
        at.old += 1
      } else if at.old == old.count || new[at.new].key < old[at.old].key {
        add(new[at.new], .deleted)
        at.new += 1
      } else {
        // The same key: the same life of it, at another revision, or another life.
        let (a, b) = (old[at.old], new[at.new])
        if a.modRevision != b.modRevision { add(a, .changed) }
        at.old += 1
        at.new += 1
      }
    }
    snapshotRevision = restored.revision
    revisionBefore = before.revision
    self.losses = losses
    self.routine = routine
  }

  /// What the record of the restore rests on.
  var basis: Basis {
    Basis(
      "etcdutl snapshot restore",
      inputs: [
        Basis.Input("newest revision before", String(revisionBefore), .server),
        Basis.Input("revision of the snapshot", String(snapshotRevision), .server),
        Basis.Input("heartbeats and Events between them", String(routine), .server),
      ],
      alternatives: losses.prefix(40).map {
        Basis.Alternative($0.object.text, by: "left out", $0.text)
      })
  }
}

extension World {
  /// `/registry/pods/default/web-1` is a pod.
  public static func reference(storedAs path: String) -> ObjectReference? {
    ResourceRegistry().reference(storedAs: path)
  }
}
