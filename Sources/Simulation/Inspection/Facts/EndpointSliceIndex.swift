import Engine
import KubeAPI

/// The stored EndpointSlices of each Service. They are read in one pass, when the first is needed.
package final class EndpointSliceIndex {
  private let world: World
  private lazy var slices: [ObjectKey: [APIObject]] = Dictionary(
    grouping: world.objects(.endpointSlice)
  ) { slice in
    let service = slice.metadata.labels["kubernetes.io/service-name"] ?? ""
    return ObjectKey(namespace: slice.key.namespace, name: service)
  }

  init(_ world: World) { self.world = world }

  subscript(service: ObjectKey) -> [APIObject] { slices[service] ?? [] }
}
