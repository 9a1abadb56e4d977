import Basics
import Etcd
import KubeAPI
import MVCC

/// Every five minutes, compacts etcd to the revision from five minutes earlier. The servers use a
/// compare-and-swap on one key's version to decide which of them does it
/// (storage/etcd3/compact.go).
struct Compactor: Sendable {
  /// The last seen version of the key, which serves as a logical clock for all compactors.
  var time: Int64 = 0
  /// The last seen revision, which is the target of the next compaction.
  var revision: Int64 = 0
}

extension APIServer {
  mutating func compact(into effects: inout Effects) {
    effects.arm(TimerID(tag: TimerTag.compactor), after: configuration.compactionInterval)
    let key = StorageKey.compactRevision
    let put = PutRequest(key: key, value: Blob(String(compactor.revision)))
    let txn = TxnRequest(
      compare: [Compare(key: key, .equal, .version(compactor.time))], success: [.put(put)],
      failure: [.range(RangeRequest(key: key))])
    ask(.txn(txn), for: .compactor, into: &effects)
  }

  mutating func compacted(
    _ answer: Result<EtcdResponse, EtcdError>, into effects: inout Effects
  ) {
    guard case .success(.txn(let result)) = answer else { return }
    guard result.succeeded else {
      // Another server won this round, so adopt the version that it wrote.
      if case .range(let found)? = result.responses.first, let kv = found.kvs.first {
        compactor.time = kv.version
      }
      compactor.revision = result.revision
      return
    }
    let target = compactor.revision
    compactor.time += 1
    compactor.revision = result.revision
    guard target > 0 else { return }
    effects.note(.decision, nil, .compactionRequested(revision: target))
    ask(.compact(revision: target), for: .compactor, into: &effects)
  }
}
