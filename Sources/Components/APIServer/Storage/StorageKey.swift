import Basics
import KubeAPI
import MVCC

/// The etcd keys of objects, such as `/registry/pods/default/web-1` or
/// `/registry/minions/worker-1`.
enum StorageKey {
  /// The key prefix of a kind.
  static func prefix(_ kind: ResourceKind) -> Key { Key(bytes: kind.definition.storagePrefixBytes) }

  /// The key prefix of a kind in one namespace, or in all if `namespace` is empty.
  static func prefix(_ kind: ResourceKind, namespace: String) -> Key {
    guard kind.isNamespaced, !namespace.isEmpty else { return prefix(kind) }
    var bytes = prefix(kind).bytes
    bytes.append(contentsOf: namespace.utf8)
    bytes.append(UInt8(ascii: "/"))
    return Key(bytes: bytes)
  }

  static func object(_ kind: ResourceKind, _ key: ObjectKey) -> Key {
    let prefix: [UInt8] = kind.definition.storagePrefixBytes
    var bytes: [UInt8] = []
    bytes.reserveCapacity(prefix.count + key.namespace.utf8.count + 1 + key.name.utf8.count)
    bytes.append(contentsOf: prefix)
    if kind.isNamespaced {
      bytes.append(contentsOf: key.namespace.utf8)
      bytes.append(UInt8(ascii: "/"))
    }
    bytes.append(contentsOf: key.name.utf8)
    return Key(bytes: bytes)
  }

  /// The key's part after the kind's prefix: `default/web-1`.
  static func suffix(_ kind: ResourceKind, of key: Key) -> String {
    String(decoding: key.bytes.dropFirst(prefix(kind).count), as: UTF8.self)
  }

  /// The key that API servers use to coordinate compaction. It holds the revision of the last
  /// compaction (storage/etcd3/compact.go).
  static let compactRevision = Key("compact_rev_key")
  /// The addresses of the API servers that are alive, each under its own lease.
  static let masterLeases = Key("/registry/masterleases/")
  /// The node ports in use, one key each.
  static let nodePorts = Key("/registry/ranges/servicenodeports/")

  static func ipAddress(_ address: String) -> Key {
    object(.ipAddress, ObjectKey(name: address))
  }
  static func nodePort(_ port: Int32) -> Key {
    Key(bytes: nodePorts.bytes + Array(String(port).utf8))
  }
}

extension KeyValue {
  /// The stored object, with the revision of its last write as its resource version.
  var object: APIObject? {
    guard case .boxed(let content) = value else { return nil }
    return content as? APIObject
  }
}
