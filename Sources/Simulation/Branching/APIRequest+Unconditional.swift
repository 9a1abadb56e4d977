import Engine
import KubeAPI

extension APIRequest {
  /// The request without the resource versions and UIDs that tie it to the run that recorded it.
  package var unconditional: APIRequest {
    var request: APIRequest = self
    request.options.resourceVersion = nil
    request.options.preconditionUID = nil
    request.options.preconditionResourceVersion = nil
    switch body {
    case .scale(let replicas, _)?: request.body = .scale(replicas: replicas, resourceVersion: 0)
    case .binding(let node, _)?: request.body = .binding(node: node, uid: .none)
    case .tokenRequest(let seconds, let pod, _)?:
      request.body = .tokenRequest(expirationSeconds: seconds, boundPod: pod, podUID: .none)
    case .patch(let patch)?:
      request.body = .patch(Patch(patch.format, Self.withoutIdentity(patch.document)))
    case .object(let object)? where verb == .update:
      request.body = .object(
        (try? APIObject(json: Self.withoutIdentity(object.json()), as: object.kind)) ?? object)
    default: break
    }
    return request
  }

  /// The request with the UIDs that its pod and its object's owners have in `world`.
  ///
  /// A UID depends on when its object was created, so it differs in another run. A binding with the
  /// old one is refused, and the garbage collector deletes an object whose owner has the old one.
  package func withUIDs(of world: World) -> APIRequest {
    var request = self
    switch body {
    case .binding(let node, let uid)? where !uid.isNone:
      request.body = .binding(node: node, uid: world.object(.pod, key)?.metadata.uid ?? uid)
    case .object(let object)? where !object.metadata.ownerReferences.isEmpty:
      var owners = object.metadata.ownerReferences
      for index in owners.indices {
        if let uid = uid(of: owners[index], in: world) { owners[index].uid = uid }
      }
      request.body = .object(object.withMetadata { $0.ownerReferences = owners })
    default: break
    }
    return request
  }

  private func uid(of owner: OwnerReference, in world: World) -> UID? {
    guard let kind = world.registry.kind(apiVersion: owner.apiVersion, kind: owner.kind) else {
      return nil
    }
    let key = ObjectKey(namespace: kind.isNamespaced ? namespace : "", name: owner.name)
    return world.object(kind, key)?.metadata.uid
  }

  private static func withoutIdentity(_ document: JSONValue) -> JSONValue {
    guard var object: JSONObject = document.objectValue,
      var metadata: JSONObject = object["metadata"]?.objectValue
    else { return document }
    metadata["resourceVersion"] = nil
    metadata["uid"] = nil
    object["metadata"] = .object(metadata)
    return .object(object)
  }
}
