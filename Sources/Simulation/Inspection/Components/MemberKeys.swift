import Engine
import Etcd
import MVCC

/// A key in one etcd member's own store.
package struct MemberKey: Sendable {
  package let name: String
  /// The revision of its last change.
  package let revision: Int64
}

extension ClusterView {
  private static let objectPrefix: String = "/registry/"
  private static let usualPrefixes: [String] = [
    "/registry/deployments/default/", "/registry/pods/default/",
  ]

  /// The keys that a member has under some prefixes, the newest first.
  ///
  /// - Parameter prefixes: with none, the user's own keys, Deployments and pods.
  package func keys(of member: Process, under prefixes: [String]) -> [MemberKey] {
    let mostKeys = 500
    guard let store = world.etcd.members[member.index].store else { return [] }
    var ranges: [(low: Key, high: Key?)] = (prefixes.isEmpty ? Self.usualPrefixes : prefixes).map {
      (Key($0), Key($0).prefixEnd)
    }
    if prefixes.isEmpty {
      let objects = Key(Self.objectPrefix)
      ranges += [(Key(bytes: [0]), objects), (objects.prefixEnd, nil)]
    }
    let found = ranges.flatMap { store.newestRevisions(from: $0.low, to: $0.high, limit: mostKeys) }
    var seen: Set<String> = [Self.compactorKey]
    return found.filter { !$0.isTombstone && seen.insert($0.key.text).inserted }
      .map { MemberKey(name: $0.key.text, revision: $0.modRevision) }
      .sorted { ($1.revision, $0.name) < ($0.revision, $1.name) }
  }

  /// The same with every revision that the member still has, as `/color=red` if its value is a text.
  package func history(of member: Process, under prefixes: [String]) -> [MemberKey] {
    guard let store = world.etcd.members[member.index].store else { return [] }
    let writes = keys(of: member, under: prefixes).flatMap { store.revisions(of: Key($0.name)) }
    return writes.filter { !$0.isTombstone }.sorted { $0.modRevision > $1.modRevision }.map {
      write in
      var name = write.key.text
      if case .bytes(let bytes) = write.value, !name.hasPrefix(Self.objectPrefix) {
        name += "=" + String(decoding: bytes, as: UTF8.self)
      }
      return MemberKey(name: name, revision: write.modRevision)
    }
  }

  /// The API servers agree on compactions through it.
  private static let compactorKey: String = "compact_rev_key"
}
