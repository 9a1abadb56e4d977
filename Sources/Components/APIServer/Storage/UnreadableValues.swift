import KubeAPI
import MVCC

// A stored value that cannot be decoded fails every read that includes it. Treating it as absent
// would make the garbage collector delete its dependents.
extension KeyValue {
  /// Whether the value is anything but an object. Only for keys under a kind's prefix.
  var isUnreadable: Bool { object == nil && !isTombstone }

  fileprivate var decodingError: String {
    do { _ = try APIObject.stored(value.encoded(), underKey: key.text) } catch {
      return error.message
    }
    return "StorageError: corrupt object, Code: 7, Key: \(key.text)"
  }
}

extension APIStatus {
  /// The error for reading one object; nil if it is absent or can be decoded.
  static func unreadable(_ kv: KeyValue?) -> APIStatus? {
    guard let kv, kv.isUnreadable else { return nil }
    return .internalError(kv.decodingError)
  }

  /// The error for listing `kvs`; nil if all can be decoded (storage/errors/storage.go).
  static func unreadable(_ kind: ResourceKind, among kvs: [KeyValue]) -> APIStatus? {
    let corrupt: [KeyValue] = kvs.filter(\.isUnreadable)
    guard let first: KeyValue = corrupt.first else { return nil }
    return APIStatus(
      code: 500, reason: .storageReadError,
      message: "failed to read one or more \(kind.groupResource) from the storage: "
        + first.decodingError + (corrupt.count > 1 ? " (and \(corrupt.count - 1) more)" : ""),
      kind: kind.plural,
      causes: corrupt.prefix(100).map {
        Cause(reason: "UnexpectedServerResponse", message: $0.decodingError, field: $0.key.text)
      })
  }
}

extension WatchCache {
  /// The error for reading one object from the cache, if any.
  func readError(_ key: ObjectKey) -> APIStatus? {
    unreadable.isEmpty ? nil : .unreadable(unreadable[StorageKey.object(kind, key)])
  }

  /// The error for listing a selection from the cache, if any.
  func readError(_ selection: Selection) -> APIStatus? {
    guard !unreadable.isEmpty else { return nil }
    if let name = selection.name, !kind.isNamespaced || !selection.namespace.isEmpty {
      return readError(ObjectKey(namespace: selection.namespace, name: name))
    }
    let prefix: Key = StorageKey.prefix(kind, namespace: selection.namespace)
    return .unreadable(
      kind, among: unreadable.range(from: prefix, to: prefix.prefixEnd).map(\.value))
  }
}

extension Call {
  /// The error for the values that etcd returned in this stage, if any.
  func readError(_ found: RangeResponse) -> APIStatus? {
    switch stage {
    case .getting, .reading, .lookingUp: .unreadable(found.kvs.first)
    case .paging: .unreadable(request.kind, among: found.kvs)
    case .readingBudgets: .unreadable(.podDisruptionBudget, among: found.kvs)
    default: nil
    }
  }
}
