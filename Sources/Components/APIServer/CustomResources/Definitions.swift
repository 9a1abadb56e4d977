import Basics
import KubeAPI
import KubeRegistry

// Keeps the registry in step with the CustomResourceDefinitions, and serves requests from it.
extension APIServer {
  /// Sets the kind of a custom resource request from this server's registry.
  /// - Returns: false while the definitions are still being listed.
  mutating func resolve(_ request: inout APIRequest, into effects: inout Effects) throws(APIStatus)
    -> Bool
  {
    guard request.kind.isCustom || request.kind == .customResourceDefinition else { return true }
    startCache(.customResourceDefinition, into: &effects)
    guard cache(.customResourceDefinition).isReady else { return false }
    guard request.kind.isCustom else { return true }
    guard let resource: CustomResource = registry.customResource(request.kind) else {
      let definition: ObjectKey = ObjectKey(name: request.kind.groupResource)
      throw cache(.customResourceDefinition).readError(definition) ?? .unknownResource
    }
    let versions: [ResourceKind] =
      request.user == Self.loopbackUser ? [resource.storage] : resource.served
    guard let kind: ResourceKind = versions.first(where: { $0.version == request.kind.version })
    else { throw .unknownResource }
    request.kind = kind
    if case .object(let object) = request.body {
      request.body = .object(object.converted(to: kind))
    }
    if let refusal: APIStatus = Self.check(request) { throw refusal }
    return true
  }

  func inStorageVersion(_ object: APIObject) -> APIObject {
    guard object.kind.isCustom, let resource: CustomResource = registry.customResource(object.kind)
    else { return object }
    return object.converted(to: resource.storage)
  }

  /// The definitions were listed. Any of them may have changed since the last list.
  mutating func reloadDefinitions(into effects: inout Effects) {
    for resource in registry.customResources { stopCache(resource.storage, into: &effects) }
    registry = ResourceRegistry(definitions: objects(.customResourceDefinition).map { $0.1 })
  }

  mutating func definitionChanged(_ change: WatchCache.Change, into effects: inout Effects) {
    let name: String = change.object.key.name
    if change.isDeletion { registry.unregister(name) } else { registry.register(change.object) }
    guard let previous: APIObject = change.previous,
      let kind: ResourceKind = CustomResource(previous)?.storage, slots[kind] >= 0
    else { return }
    if registry.customResource(kind) == nil {
      stopCache(kind, into: &effects)
    } else if previous.unstructured?.fields["spec"] != change.object.unstructured?.fields["spec"] {
      // Open watches would go on converting objects by the old schema.
      closeWatches(kind, nil, into: &effects)
    }
  }
}

extension APIResponse {
  /// The response with its objects in the version that was asked for.
  func converted(to kind: ResourceKind) -> APIResponse {
    guard kind.isCustom || kind.definition.versionOf != nil else { return self }
    switch self {
    case .object(let object): return .object(object.converted(to: kind))
    case .list(let items, let revision, let token):
      return .list(
        items.map { $0.converted(to: kind) }, resourceVersion: revision, continueToken: token)
    default: return self
    }
  }
}
