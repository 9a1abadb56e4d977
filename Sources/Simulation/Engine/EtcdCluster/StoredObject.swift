import Basics
import Etcd
import KubeAPI
import MVCC

/// Objects as they lie in etcd.
package enum StoredObject {
  /// Where API servers keep objects.
  static let registry = Key("/registry/")

  /// What the store holds for a person's bytes: the object they describe, where they describe one.
  static func box(_ key: Key, _ bytes: [UInt8]) -> Blob {
    guard bytes.first == UInt8(ascii: "{"), key.bytes.starts(with: registry.bytes),
      let object = object(under: key, bytes: bytes)
    else { return .bytes(bytes) }
    return .boxed(object)
  }

  /// The object that JSON under one of the registry's keys describes; nil where it is none of the
  /// key's kind.
  package static func object(under key: Key, bytes: [UInt8]) -> APIObject? {
    APIObject.stored(bytes, underKey: key.text)
  }

  package static func object(in blob: Blob) -> APIObject? {
    guard case .boxed(let content) = blob else { return nil }
    return content as? APIObject
  }
}

extension World {
  /// The most advanced store any member holds: what the cluster knows.
  public var store: MVCC.Store? {
    var best = etcd.lastStore
    for member in etcd.members
    where member.config.clusterID == etcd.clusterID && member.revision > (best?.revision ?? 0) {
      best = member.store
    }
    return best
  }

  /// The objects of a kind as etcd holds them, in the order of their keys.
  public func objects(_ kind: ResourceKind) -> [APIObject] {
    guard let store else { return [] }
    guard
      let found = try? store.range(
        RangeRequest(prefix: Key(kind.registryPrefix), serializable: true))
    else { return [] }
    var objects: [APIObject] = []
    objects.reserveCapacity(found.kvs.count)
    for kv in found.kvs {
      if let object = StoredObject.object(in: kv.value) {
        objects.append(object.at(resourceVersion: kv.modRevision))
      }
    }
    return objects
  }

  /// One object as etcd holds it.
  public func object(_ kind: ResourceKind, _ key: ObjectKey) -> APIObject? {
    let path = Self.storageKey(of: ObjectReference(kind, key))
    guard let kv = store?.get(Key(path)) else { return nil }
    return StoredObject.object(in: kv.value)?.at(resourceVersion: kv.modRevision)
  }

  /// `/registry/pods/default/web-1`.
  package static func storageKey(of reference: ObjectReference) -> String {
    reference.kind.registryPrefix
      + (reference.kind.isNamespaced
        ? reference.key.namespace + "/" + reference.key.name : reference.key.name)
  }

  /// The API object that a value of etcd's holds, as read at a revision; nil where it holds none.
  public static func object(storedAs value: Blob, revision: Int64) -> APIObject? {
    StoredObject.object(in: value)?.at(resourceVersion: revision)
  }
}
