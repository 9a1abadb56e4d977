import Basics
import KubeAPI

extension APIServer {
  /// Holds a deleted CustomResourceDefinition until its objects are gone.
  static let cleanupFinalizer: String = "customresourcecleanup.apiextensions.k8s.io"

  /// Advances each terminating definition: deletes its objects, or removes its finalizer.
  mutating func finalizeDefinitions(_ time: HostTime, into effects: inout Effects) {
    for resource in registry.customResources
    where resource.isTerminating && !finalizing.contains(resource.name) {
      startCache(resource.storage, into: &effects)
      guard let request: APIRequest = nextCleanup(of: resource) else { continue }
      finalizing.append(resource.name)
      own(.finalizeDefinition(resource.name), request, time, into: &effects)
    }
  }

  private func nextCleanup(of resource: CustomResource) -> APIRequest? {
    let remaining: WatchCache = cache(resource.storage)
    guard remaining.isReady,
      let definition: APIObject = cached(.customResourceDefinition, ObjectKey(name: resource.name)),
      definition.metadata.finalizers.contains(Self.cleanupFinalizer)
    else { return nil }
    guard remaining.objects.isEmpty else {
      let hasLiveObjects: Bool = remaining.objects.contains {
        $0.1.metadata.deletionTimestamp == nil
      }
      return hasLiveObjects ? APIRequest(.deletecollection, resource.storage) : nil
    }
    var request: APIRequest = APIRequest(.update, .customResourceDefinition, name: resource.name)
    request.body = .object(
      definition.withMetadata { $0.finalizers.removeAll { $0 == Self.cleanupFinalizer } })
    return request
  }
}
