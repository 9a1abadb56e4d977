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
    case .patch(let patch)?:
      request.body = .patch(Patch(patch.format, Self.withoutIdentity(patch.document)))
    case .object(let object)? where verb == .update:
      request.body = .object(
        (try? APIObject(json: Self.withoutIdentity(object.json()), as: object.kind)) ?? object)
    default: break
    }
    return request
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
