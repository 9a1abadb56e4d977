import Basics
import KubeAPI
import MVCC

/// The changes lost in a restore: the difference between the cluster's last state and the snapshot.
public final class RestoreReport: Sendable {
  public struct Loss: Sendable, Equatable {
    public enum Kind: Sendable, Equatable {
      /// Created after the snapshot, so the restore removed it.
      case created
      /// Changed after the snapshot, so the restore reverted it.
      case changed
      /// Deleted after the snapshot, so the restore brought it back.
      case deleted
    }
    public let object: ObjectReference
    public let kind: Kind
    /// The object's latest revision before the restore; 0 if it had been deleted.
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

  /// The difference between the previous cluster and the snapshot.
  struct Difference {
    let revisionAfter: Int64
    let revisionBefore: Int64
    let losses: [Loss]
    let routine: Int
  }

  /// The record of the restore.
  public let record: TraceID
  public let at: Tick
  public let host: String
  /// The snapshot's revision, plus any `--bump-revision`.
  public let revisionAfter: Int64
  /// The cluster's latest revision before the restore.
  public let revisionBefore: Int64
  /// Excludes heartbeats and Events, which are only counted in `routine`.
  public let losses: [Loss]
  public let routine: Int
  private let restore: EtcdRestore

  init(of restore: EtcdRestore, _ difference: Difference, record: TraceID, at: Tick) {
    self.record = record
    self.at = at
    host = restore.host
    revisionAfter = difference.revisionAfter
    revisionBefore = difference.revisionBefore
    losses = difference.losses
    routine = difference.routine
    self.restore = restore
  }

  /// Whether `other` restores the same snapshot with the same revision bump.
  func restoresSameSnapshot(_ other: EtcdRestore) -> Bool {
    restore.bump == other.bump && restore.snapshot == other.snapshot
  }

  /// How the restore changed an object; nil if it did not.
  public func loss(of object: ObjectReference) -> Loss? { losses.first { $0.object == object } }
}

extension RestoreReport.Difference {
  /// Compares two stores in key order.
  init(from before: MVCC.Store, to restored: MVCC.Store) {
    let all = RangeRequest(prefix: Key("/registry/"), serializable: true)
    let old = (try? before.range(all))?.kvs ?? []
    let new = (try? restored.range(all))?.kvs ?? []
    var losses: [RestoreReport.Loss] = []
    var routine = 0
    func add(_ kv: KeyValue, _ kind: RestoreReport.Loss.Kind) {
      let stored: APIObject? = StoredObject.object(in: kv.value)
      // Skip allocated IP addresses, which are created and deleted with their Service.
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
        // The key is in both stores. A different revision means that it was updated or recreated.
        let (a, b) = (old[at.old], new[at.new])
        if a.modRevision != b.modRevision { add(a, .changed) }
        at.old += 1
        at.new += 1
      }
    }
    revisionAfter = restored.revision
    revisionBefore = before.revision
    self.losses = losses
    self.routine = routine
  }

  /// The evidence for the restore's trace record.
  var basis: Basis {
    Basis(
      "etcdutl snapshot restore",
      inputs: [
        Basis.Input("newest revision before", .count(Int(revisionBefore)), .server),
        Basis.Input("revision after the restore", .count(Int(revisionAfter)), .server),
        Basis.Input("heartbeats and Events between them", .count(routine), .server),
      ],
      alternatives: losses.prefix(40).map {
        Basis.Alternative($0.object.text, by: "left out", $0.text)
      })
  }
}

extension World {
  /// The object that a key such as `/registry/pods/default/web-1` refers to.
  public static func reference(storedAs path: String) -> ObjectReference? {
    ResourceRegistry().reference(storedAs: path)
  }
}
