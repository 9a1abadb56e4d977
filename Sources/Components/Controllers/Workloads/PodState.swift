import Basics
import KubeAPI

/// Pod predicates that controllers use (`pkg/api/v1/pod`, `controller_utils.go`).
extension Pod {
  var readySince: Timestamp? {
    guard let ready = status.conditions["Ready"], ready.status == "True" else { return nil }
    return ready.lastTransitionTime
  }

  /// Ready for at least `minReadySeconds` (`IsPodAvailable`).
  func isAvailable(minReadySeconds: Int32, now: Timestamp) -> Bool {
    guard isReady else { return false }
    if minReadySeconds == 0 { return true }
    guard let since = readySince else { return false }
    return since + .seconds(Int(minReadySeconds)) < now
  }
}

extension ObjectMeta {
  func isControlled(by uid: UID) -> Bool { controller?.uid == uid }
}

extension OwnerReference {
  /// An owner reference that names `object` as the controller.
  static func controller(of object: some Resource) -> OwnerReference {
    controller(of: object.boxed)
  }

  static func controller(of object: APIObject) -> OwnerReference {
    let kind: ResourceKind = object.kind
    return OwnerReference(
      apiVersion: kind.apiVersion, kind: kind.kind, name: object.metadata.name,
      uid: object.metadata.uid, controller: true, blockOwnerDeletion: true)
  }
}

extension APIRequest {
  static func create(_ object: some Resource) -> APIRequest { create(object: object.boxed) }

  static func create(object: APIObject) -> APIRequest {
    var request: APIRequest = update(object: object)
    request.verb = .create
    return request
  }

  /// Replaces the object, if it is still at the revision it was read at.
  static func update(_ object: some Resource, _ subresource: Subresource? = nil) -> APIRequest {
    update(object: object.boxed, subresource)
  }

  /// Replaces an object of any kind, if it is still at the revision it was read at.
  static func update(object: APIObject, _ subresource: Subresource? = nil) -> APIRequest {
    let key = object.key
    var request = APIRequest(.update, object.kind, namespace: key.namespace, name: key.name)
    request.subresource = subresource
    request.body = .object(object)
    return request
  }

  /// Patches the given fields, without a resource version check.
  static func patch(
    _ kind: ResourceKind, _ key: ObjectKey, _ fields: [(String, JSONValue)]
  ) -> APIRequest {
    var request = APIRequest(.patch, kind, namespace: key.namespace, name: key.name)
    request.body = .patch(Patch(.strategicMerge, .object(JSONObject(fields))))
    return request
  }

  static func delete(_ kind: ResourceKind, _ key: ObjectKey, uid: UID? = nil) -> APIRequest {
    var request = APIRequest(.delete, kind, namespace: key.namespace, name: key.name)
    request.options.preconditionUID = uid
    return request
  }

  static func get(_ kind: ResourceKind, _ key: ObjectKey) -> APIRequest {
    APIRequest(.get, kind, namespace: key.namespace, name: key.name)
  }
}

/// The name without its namespace, for use in messages.
extension ObjectReference {
  var name: String { key.name }
}
