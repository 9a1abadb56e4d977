import Basics
import Etcd
import KubeAPI
import MVCC

/// Converts between API objects and etcd values.
package enum StoredObject {
  /// The prefix under which API servers store objects.
  static let registry = Key("/registry/")

  /// The value to store for bytes that the user wrote: the decoded object if they describe one.
  static func box(_ key: Key, _ bytes: [UInt8]) -> Blob {
    guard bytes.first == UInt8(ascii: "{"), key.bytes.starts(with: registry.bytes),
      let object = object(under: key, bytes: bytes)
    else { return .bytes(bytes) }
    return .boxed(object)
  }

  /// Decodes the JSON under a registry key; nil unless it is an object of the key's kind.
  package static func object(under key: Key, bytes: [UInt8]) -> APIObject? {
    APIObject.stored(bytes, underKey: key.text)
  }

  package static func object(in blob: Blob) -> APIObject? {
    guard case .boxed(let content) = blob else { return nil }
    return content as? APIObject
  }
}

extension World {
  /// The store of the most up-to-date member.
  public var store: MVCC.Store? {
    var best = etcd.lastStore
    for member in etcd.members
    where member.config.clusterID == etcd.clusterID && member.revision > (best?.revision ?? 0) {
      best = member.store
    }
    return best
  }

  /// The objects of a kind in etcd, in key order.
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

  /// An object's etcd key, such as `/registry/pods/default/web-1`.
  package static func storageKey(of reference: ObjectReference) -> String {
    reference.kind.registryPrefix
      + (reference.kind.isNamespaced
        ? reference.key.namespace + "/" + reference.key.name : reference.key.name)
  }

  /// The API object in an etcd value, as read at a revision; nil if the value is not an object.
  public static func object(storedAs value: Blob, revision: Int64) -> APIObject? {
    StoredObject.object(in: value)?.at(resourceVersion: revision)
  }
}
