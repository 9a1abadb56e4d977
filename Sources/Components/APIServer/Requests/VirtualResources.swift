import Basics
import KubeAPI
import KubeRegistry

// Resources without storage of their own: alternate versions, Bindings and ComponentStatuses.
extension APIServer {
  /// Rewrites a request for a virtual resource as a request for the stored resource.
  /// - Returns: the response, if the request needs no stored object.
  func translate(_ request: inout APIRequest) -> APIResponse? {
    let kind: ResourceKind = request.kind
    guard !kind.isEssential, !kind.isCustom else { return nil }
    guard kind.definition.verbs.contains(request.verb.rawValue) else {
      return .status(.unsupportedMethod)
    }
    if request.nonResourceURL != nil {
      let reply: APIStatus? = request.healthURL == nil ? nil : healthReply
      return .status(reply ?? APIStatus(code: 200, reason: .unknown, message: ""))
    }
    if kind == .componentStatus {
      return componentStatuses(request).presented(to: request, warnings: [])
    }
    if kind == .binding {
      guard case .object(let body)? = request.body, !body.key.name.isEmpty else {
        return .status(.badRequest("a Binding needs the name of its pod"))
      }
      request.kind = .pod
      request.name = body.key.name
      request.subresource = .binding
      request.body = .binding(
        node: body.fields["target"]?.string("name") ?? "", uid: body.metadata.uid)
    } else if let stored: ResourceKind = kind.storedVersion {
      request.kind = stored
      if case .object(let body)? = request.body { request.body = .object(body.inVersion(stored)) }
      request.options.fieldSelector = request.options.fieldSelector?.renamed(from: kind)
    } else {
      return nil
    }
    request.options.clientKind = kind
    return nil
  }

  /// A patch applies to the object in the version that the client used.
  mutating func patchedInClientVersion(
    _ current: APIObject?, _ patch: Patch, _ call: Call, _ time: HostTime
  ) -> PatchResult {
    guard let kind: ResourceKind = call.request.options.clientKind else {
      return patched(current, patch, call, time)
    }
    var original: Call = call
    original.request.kind = kind
    let result: PatchResult = patched(current?.inVersion(kind), patch, original, time)
    guard case .success(let object) = result else { return result }
    let stored: APIObject = object.inVersion(call.request.kind)
    return stored.kind == call.request.kind
      ? .success(stored.defaulted())
      : .failure(.badRequest("the object cannot be converted to \(call.request.kind.apiVersion)"))
  }

  private func componentStatuses(_ request: APIRequest) -> APIResponse {
    let all: [APIObject] = componentErrors.entries.map { entry in
      let isHealthy: Bool = entry.value.isEmpty
      // The HTTP prober reports a failure as a message, and etcd's client as an error.
      let field: String = !isHealthy && entry.key.hasPrefix("etcd") ? "error" : "message"
      let condition: JSONValue = .fields([
        field: isHealthy ? "ok" : entry.value, "status": isHealthy ? "True" : "False",
        "type": "Healthy",
      ])
      return .make(
        .componentStatus, ObjectMeta(name: entry.key),
        JSONObject([("conditions", .array([condition]))]))
    }
    let selection: Selection
    do throws(APIStatus) { selection = try Selection(request) } catch { return .status(error) }
    let found: [APIObject] = all.filter(selection.matches)
    guard request.verb == .get else { return .list(found, resourceVersion: 0, continueToken: "") }
    return found.first.map(APIResponse.object) ?? .status(.notFound(request.kind, request.name))
  }
}

extension APIStatus {
  static let unsupportedMethod: APIStatus = APIStatus(
    code: 405, reason: .methodNotAllowed,
    message: "the server does not allow this method on the requested resource")
}

extension FieldSelector {
  fileprivate func renamed(from kind: ResourceKind) -> FieldSelector {
    FieldSelector(
      requirements.map { requirement in
        let head: String = String(requirement.field.prefix { $0 != "." })
        let stored: String = kind.definition.entry["renamed"]?[head]?.stringValue ?? head
        return Requirement(
          stored + requirement.field.dropFirst(head.count), isEqual: requirement.isEqual,
          requirement.value)
      })
  }
}

extension APIResponse {
  /// The response in the version that the client asked for, with its warnings.
  func presented(to request: APIRequest, warnings: [String]) -> APIResponse {
    let kind: ResourceKind = request.options.clientKind ?? request.kind
    guard !kind.isEssential else { return warnings.isEmpty ? self : .warned(warnings, self) }
    var response: APIResponse = converted(to: kind)
    if kind == .binding, case .object(let object) = self, let pod: Pod = object.pod {
      let target: JSONValue = .fields(["kind": "Node", "name": pod.spec.nodeName])
      let metadata: ObjectMeta = ObjectMeta(name: pod.key.name, namespace: pod.key.namespace)
      response = .object(.make(kind, metadata, JSONObject([("target", target)])))
    }
    let all: [String] = (kind.definition.deprecation.map { [$0] } ?? []) + warnings
    return all.isEmpty ? response : .warned(all, response)
  }
}
