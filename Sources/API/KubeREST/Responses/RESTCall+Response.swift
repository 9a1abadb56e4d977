import Basics
import KubeAPI
import KubeRegistry

extension RESTCall {
  /// The resources whose DELETE returns the object. All others return a Status once it is gone.
  private static let returnsDeletedObject: [String] = [
    "csidrivers", "csinodes", "deviceclasses", "namespaces", "persistentvolumeclaims",
    "persistentvolumes", "pods", "podtemplates", "resourceclaims", "resourceclaimtemplates",
    "resourcequotas", "resourceslices", "serviceaccounts", "services", "storageclasses",
    "volumeattachments", "volumeattributesclasses",
  ]

  /// - Parameter now: the cluster's time, for the ages in tables.
  public func response(_ answer: APIResponse, now: Timestamp, encoder: ListEncoder = .serial)
    -> RESTResponse
  {
    response(answer, warnings: warnings, now: now, encoder: encoder)
  }

  private func response(
    _ answer: APIResponse, warnings: [String], now: Timestamp, encoder: ListEncoder
  ) -> RESTResponse {
    var result: RESTResponse
    switch answer {
    case .warned(let more, let inner):
      return response(inner, warnings: warnings + more, now: now, encoder: encoder)
    case .status(let status): result = RESTResponse(status, about: request.kind)
    case .object(let object):
      result = representation.response(
        document(object, now: now), status: request.verb == .create ? 201 : 200)
    case .list(let objects, let revision, let token):
      result = representation.list(
        objects, of: objects.first?.kind ?? request.kind, at: revision, continueToken: token,
        now: now, encoder: encoder)
    case .token(let token, let expiration):
      let granted: JSONValue = .fields([
        "kind": "TokenRequest", "apiVersion": "authentication.k8s.io/v1",
        "metadata": JSONValue.fields([
          "name": request.name, "namespace": request.namespace, "creationTimestamp": now,
        ]),
        "spec": tokenSpec,
        "status": JSONValue.fields(["token": token, "expirationTimestamp": expiration]),
      ])
      result = representation.response(granted, status: 201)
    case .output(let output) where request.subresource == .proxy:
      result = RESTResponse(relaying: Array(output.stdout.utf8))
      result = proxy?.rewriting(result) ?? result
    case .output(let output):
      result = RESTResponse(type: MediaType.text, body: Array(output.stdout.utf8))
    }
    result.warn(warnings)
    return result
  }

  private func document(_ object: APIObject, now: Timestamp) -> JSONValue {
    let kind: ResourceKind = request.kind
    if request.subresource == .scale {
      return representation.document(scale: object.scaleDocument, now: now)
    }
    if request.subresource == .binding || request.subresource == .eviction
      || kind.groupResource == "bindings"
    {
      return APIStatus.envelope(isSuccess: true).adding(["code": Int64(201)])
    }
    guard request.verb == .delete, object.metadata.finalizers.isEmpty,
      kind.isCustom || !Self.returnsDeletedObject.contains(kind.plural)
    else { return representation.document(object, now: now) }
    let details: JSONValue = .fields([
      "name": request.name, "group": kind.group.nonEmpty, "kind": kind.plural,
      "uid": object.metadata.uid,
    ])
    return APIStatus.envelope(isSuccess: true).adding(["details": details])
  }

  // MARK: Streams

  /// The status and headers of a watch or a followed log.
  public var streamHead: RESTResponse {
    RESTResponse(type: request.subresource == .log ? MediaType.text : MediaType.json, body: [])
  }

  /// One line for each watch event.
  public mutating func chunk(_ events: [WatchEvent], now: Timestamp) -> [UInt8] {
    var bytes: [UInt8] = []
    for event in events {
      let type: String =
        switch event.kind {
        case .added: "ADDED"
        case .modified: "MODIFIED"
        case .deleted: "DELETED"
        case .bookmark: "BOOKMARK"
        }
      let object: JSONValue = representation.document(
        event.object, isBookmark: event.kind == .bookmark, now: now)
      bytes += JSONValue.fields(["type": type, "object": object]).line
      if event.kind != .bookmark { representation.omitsColumns = true }
    }
    return bytes
  }

  /// The last line of a watch that fails, such as with 410 Gone.
  public func chunk(ending status: APIStatus) -> [UInt8] {
    JSONValue.fields(["type": "ERROR", "object": status.document(about: request.kind)]).line
  }
}
