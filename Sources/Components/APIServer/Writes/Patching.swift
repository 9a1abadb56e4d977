import Basics
import KubeAPI
import KubeRegistry

/// PATCH: encodes the current object as JSON, applies the patch, and decodes the result.
extension APIServer {
  enum PatchResult {
    case success(APIObject)
    case failure(APIStatus)
  }

  /// `current` is nil only for an apply, which then creates the object.
  mutating func patched(
    _ current: APIObject?, _ patch: Patch, _ call: Call, _ time: HostTime
  ) -> PatchResult {
    let request = call.request
    var unknown: [String]? = request.options.fieldValidation == .strict ? nil : []
    do throws(APIStatus) {
      let object = try changed(current, patch, request, time, &unknown).defaulted()
      calls.modify(call.id) {
        $0.warnings = request.options.fieldValidation == .warn ? unknown ?? [] : []
      }
      guard object.kind == request.kind, object.metadata.name == request.name else {
        throw .badRequest(
          "the name of the object (\(object.metadata.name)) does not match the name on the URL"
            + " (\(request.name))")
      }
      if request.kind.isNamespaced, object.key.namespace != request.namespace,
        !object.key.namespace.isEmpty
      {
        throw .namespaceMismatch
      }
      return .success(current.map(object.sharing) ?? object)
    } catch {
      return .failure(error)
    }
  }

  private func changed(
    _ current: APIObject?, _ patch: Patch, _ request: APIRequest, _ time: HostTime,
    _ unknown: inout [String]?
  ) throws(APIStatus) -> APIObject {
    if patch.format != .apply, let current {
      return try current.applying(patch, unknown: &unknown)
    }
    if let status = Self.undeclared(in: patch.document, request) { throw status }
    let document = try applied(current, patch.document, request, time)
    do { return try APIObject(json: document, as: request.kind) } catch { throw error.status }
  }

  /// The error for an applied document with unknown fields. Apply never drops such fields silently,
  /// because no manager could own them (`structuredMergeManager.Apply`).
  private static func undeclared(in document: JSONValue, _ request: APIRequest) -> APIStatus? {
    do throws(DecodingProblem) {
      _ = try APIObject(json: document, as: request.kind)
      return ServerSideApply.mistake(in: document, request.kind.root).map { untyped($0, request) }
    } catch {
      guard error.kind == .strict else {
        return ServerSideApply.mistake(in: document, request.kind.root).map { untyped($0, request) }
          ?? error.status
      }
      let places = error.details.map { detail in
        ListType.text(of: detail.path, in: document, request.kind.root)
          + ": field not declared in schema"
      }
      let list = places.count == 1 ? places[0] : "errors:" + places.map { "\n  " + $0 }.joined()
      return untyped(list, request)
    }
  }

  private static func untyped(_ problem: String, _ request: APIRequest) -> APIStatus {
    let kind: ResourceKind = request.kind
    return APIStatus(
      code: 500, reason: .unknown,
      message: "failed to create typed patch object (\(request.namespace)/\(request.name); "
        + "\(kind.group)/\(kind.version), Kind=\(kind.kind)): " + problem)
  }

  private func applied(
    _ current: APIObject?, _ document: JSONValue, _ request: APIRequest, _ time: HostTime
  ) throws(APIStatus) -> JSONValue {
    guard !request.options.fieldManager.isEmpty else {
      throw APIStatus(
        code: 422, reason: .invalid,
        message: "PatchOptions.meta.k8s.io \"\" is invalid: fieldManager: Required value: "
          + "is required for apply patch")
    }
    guard case .object(var wanted) = document else {
      throw .badRequest("an apply configuration is an object")
    }
    if case .object(let metadata)? = wanted["metadata"], metadata["managedFields"] != nil {
      throw .badRequest("metadata.managedFields must be nil")
    }
    if wanted[path: "metadata.name"] == nil {
      wanted[path: "metadata.name"] = .string(request.name)
    }
    if current == nil, let uid: String = wanted[path: "metadata.uid"]?.stringValue, !uid.isEmpty {
      throw .conflict(
        request.kind, request.name,
        "uid mismatch: the provided object specified UID \(uid), and no existing object was found")
    }
    return try ServerSideApply(request).apply(
      .object(wanted), to: current, at: time.wall.truncatedToSeconds)
  }

  /// An apply to `scale` claims the object's replica count, and may conflict with its owner. Nil for
  /// any other patch.
  func managersAfterApplyingScale(
    _ patch: Patch, to current: APIObject, _ request: APIRequest, _ time: HostTime
  ) throws(APIStatus) -> JSONValue? {
    guard patch.format == .apply, let path = request.kind.replicasPath,
      let replicas = patch.document["spec"]?["replicas"]
    else { return nil }
    var wanted = JSONObject()
    wanted[path: path] = replicas
    return try applied(current, .object(wanted), request, time)["metadata"]?["managedFields"]
  }

  /// The replica count and resource version of an object's Scale after a patch.
  static func patchedScale(of object: APIObject, _ patch: Patch) throws(APIStatus) -> (
    replicas: Int32, revision: Int64
  ) {
    var scale: JSONValue = object.scaleDocument
    if patch.format == .json {
      do { scale = try scale.jsonPatched(with: patch.document) } catch {
        throw .badRequest(error.message)
      }
    } else {
      scale = scale.mergePatched(with: patch.document)
    }
    if let mistake: String = Schema.typeError(in: scale, as: "Scale") {
      throw .badRequest(mistake)
    }
    let revision: String = scale.field("metadata", "resourceVersion")
    return (scale.field("spec", "replicas"), Int64(revision) ?? 0)
  }
}

extension APIObject {
  /// A copy that shares storage with `other` for all equal parts. For example, a status patch then
  /// does not duplicate the labels, owners or spec.
  func sharing(with other: APIObject) -> APIObject {
    switch (body, other.body) {
    case (.pod(var new), .pod(let old)):
      new.shareMetadata(with: old)
      if new.spec == old.spec { new.$spec = old.$spec }
      if new.status == old.status { new.$status = old.$status }
      return new.boxed
    case (.node(var new), .node(let old)):
      new.shareMetadata(with: old)
      if new.spec == old.spec { new.$spec = old.$spec }
      if new.status == old.status { new.$status = old.$status }
      return new.boxed
    case (.deployment(var new), .deployment(let old)):
      new.shareMetadata(with: old)
      if new.spec == old.spec { new.$spec = old.$spec }
      return new.boxed
    case (.replicaSet(var new), .replicaSet(let old)):
      new.shareMetadata(with: old)
      if new.spec == old.spec { new.$spec = old.$spec }
      return new.boxed
    case (.service(var new), .service(let old)):
      new.shareMetadata(with: old)
      if new.spec == old.spec { new.$spec = old.$spec }
      return new.boxed
    case (.event(var new), .event(let old)):
      new.share(with: old)
      return new.boxed
    default: return self
    }
  }
}

extension Resource {
  fileprivate mutating func shareMetadata(with old: Self) {
    if metadata == old.metadata { metadata = old.metadata }
  }
}
