import Basics
import Engine
import KubeAPI
import MVCC
import SimulationKernel

/// What the etcd of one future held of each object since a moment of the past: etcd compacts its
/// history every five minutes, but a keyframe's store still has what was compacted after it.
struct BranchHistory {
  /// One write of an object, and how it was after it.
  struct Write {
    /// When it was written, or the latest moment at which it can have been.
    let at: BranchComparison.Since
    let record: TraceID?
    let kv: KeyValue
  }

  /// Copies of the world since then, the oldest first.
  private let copies: [Keyframe]
  /// The newest revision of each copy.
  private let revisions: [Int64]
  /// The places of the copies whose stores together hold the history, the oldest first.
  private let readers: [Int]
  private let startRevision: Int64
  /// Whether the history reaches back to its start: keyframes may be thinned out, and what was before
  /// a snapshot was restored is another history.
  let isWhole: Bool

  /// The history of a future from one moment of it to another.
  init(of branchLog: BranchLog, from start: World, to world: World) {
    let copies =
      branchLog.keyframes.filter {
        $0.world.now >= start.now && $0.world.now <= world.now
          && $0.world.events <= world.events
          && $0.world.etcd.restoreCount == world.etcd.restoreCount
      } + [Keyframe(world: world, inputs: 0)]
    let startRevision = start.store?.revision ?? 0
    let stores = copies.map { $0.world.store }
    let revisions = stores.map { $0?.revision ?? 0 }
    // From the end back: each reader is the oldest copy that had what the next one has no more.
    var readers = [copies.count - 1]
    var compacted = stores[copies.count - 1]?.compactRevision ?? 0
    while compacted > startRevision {
      let next = Self.first(revisions, reaching: compacted)
      let reach = stores[next]?.compactRevision ?? 0
      guard next < readers[0], reach < compacted else { break }
      readers.insert(next, at: 0)
      compacted = reach
    }
    self.copies = copies
    self.revisions = revisions
    self.readers = readers
    self.startRevision = startRevision
    isWhole = compacted <= startRevision && start.etcd.restoreCount == world.etcd.restoreCount
  }

  /// The last moment of it.
  var end: Tick { copies[copies.count - 1].world.now }

  /// What the store holds of a kind at the end, in the order of the keys.
  func newest(_ kind: ResourceKind) -> [KeyValue] {
    let all = RangeRequest(prefix: Key(kind.registryPrefix), serializable: true)
    return (try? copies[copies.count - 1].world.store?.range(all))?.kvs ?? []
  }

  /// The writes of an object since the start, the oldest first.
  func writes(of object: ObjectReference) -> [Write] {
    let key = Key(World.storageKey(of: object))
    var found: [KeyValue] = []
    for reader in readers {
      for kv in copies[reader].world.store?.revisions(of: key) ?? []
      where kv.modRevision > max(startRevision, found.last?.modRevision ?? 0) {
        found.append(kv)
      }
    }
    return found.map { kv in
      // The first copy that has the revision has its record, as long as keyframes are dense.
      let copy = copies[Self.first(revisions, reaching: kv.modRevision)].world
      let entry = copy.causeOf(revision: kv.modRevision).flatMap { copy.trace[$0] }
      return Write(
        at: entry.map { .at($0.at) } ?? .before(copy.now),
        record: entry?.id, kv: kv)
    }
  }

  /// The place of the first copy that has come to a revision.
  private static func first(_ revisions: [Int64], reaching revision: Int64) -> Int {
    min(revisions.partitioningIndex { $0 >= revision }, revisions.count - 1)
  }
}
