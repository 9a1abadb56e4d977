import Basics
import KubeAPI

/// Endpoints that have the same ports, and so can share slices.
struct EndpointGroup {
  var ports: [EndpointPort]
  var endpoints: [Endpoint]

  /// The order of the ports does not matter.
  func hasPorts(of slice: EndpointSlice) -> Bool {
    ports.count == slice.ports.count && ports.allSatisfy(slice.ports.contains)
  }
}

/// All writes of one sync of a Service (`Reconciler.Reconcile`).
struct EndpointSliceWrites {
  private typealias Label = EndpointSliceController.Label

  private(set) var created: [EndpointSlice] = []
  private(set) var updated: [EndpointSlice] = []
  private(set) var deleted: [EndpointSlice] = []
  private(set) var figures: EndpointFigures = EndpointFigures()

  private let service: Service
  private let labels: StringMap

  var isEmpty: Bool { created.isEmpty && updated.isEmpty && deleted.isEmpty }
  private var addressType: String { service.spec.ipFamilies.first ?? "IPv4" }

  init(
    _ service: Service, desired groups: [EndpointGroup], existing: [EndpointSlice],
    trigger: Timestamp?
  ) {
    self.service = service
    labels = Self.labels(of: service)
    for group in groups {
      let plan = EndpointSlicePlan(
        desired: group.endpoints,
        existing: existing.filter { isReusable($0) && group.hasPorts(of: $0) },
        isOutdated: hasOutdatedLabels)
      created += plan.created.map { newSlice(group.ports, $0) }
      updated += plan.updated
      deleted += plan.deleted
      figures.add(plan.figures)
    }
    let unused = existing.filter { slice in
      !isReusable(slice) || !groups.contains { $0.hasPorts(of: slice) }
    }
    figures.removed += unused.reduce(0) { $0 + $1.endpoints.count }
    deleted += unused
    if created.isEmpty, existing.count == deleted.count { keepPlaceholder() }
    reuseDeleted()
    // The garbage collector may be deleting this Service's slices. Those that exist are kept current.
    if service.metadata.deletionTimestamp != nil { created = [] }
    created = created.map { stamped($0, trigger) }
    updated = updated.map { stamped($0, trigger) }
  }

  /// False for a slice of another address family, or of an earlier Service of the same name.
  private func isReusable(_ slice: EndpointSlice) -> Bool {
    slice.addressType == addressType
      && slice.metadata.ownerReferences.contains { $0.uid == service.metadata.uid }
  }

  /// The headless label alone is no reason for a write.
  private func hasOutdatedLabels(_ slice: EndpointSlice) -> Bool {
    var current = slice.metadata.labels
    current[Label.headless] = labels[Label.headless]
    return current != labels
  }

  /// Ensures that a Service always has at least one slice, even if it is empty.
  private mutating func keepPlaceholder() {
    if deleted.count == 1, isPlaceholder(deleted[0]) {
      deleted = []
    } else {
      created.append(newSlice([], []))
    }
  }

  private func isPlaceholder(_ slice: EndpointSlice) -> Bool {
    let isEmpty = slice.endpoints.isEmpty && slice.ports.isEmpty
    return isEmpty && slice.addressType == addressType && slice.metadata.labels == labels
  }

  /// Merges a create and a delete into one update, which saves a write.
  private mutating func reuseDeleted() {
    while let index = deleted.firstIndex(where: isReusable), var new = created.popLast() {
      let old = deleted.remove(at: index)
      new.metadata.name = old.metadata.name
      new.metadata.generateName = old.metadata.generateName
      new.metadata.uid = old.metadata.uid
      new.metadata.creationTimestamp = old.metadata.creationTimestamp
      new.metadata.generation = old.metadata.generation
      new.resourceVersion = old.resourceVersion
      updated.append(new)
    }
  }

  /// Without a trigger time, the previous annotation is removed.
  private func stamped(_ slice: EndpointSlice, _ trigger: Timestamp?) -> EndpointSlice {
    var slice = slice
    slice.metadata.labels = labels
    slice.metadata.annotations[EndpointTriggers.annotation] = trigger?.rfc3339
    return slice
  }

  private static func labels(of service: Service) -> StringMap {
    var labels = service.metadata.labels
    labels[Label.serviceName] = service.metadata.name
    labels[Label.managedBy] = Label.controller
    labels[Label.headless] = service.spec.clusterIP == "None" ? "" : nil
    return labels
  }

  private func newSlice(_ ports: [EndpointPort], _ endpoints: [Endpoint]) -> EndpointSlice {
    var slice = EndpointSlice()
    slice.metadata.generateName = service.metadata.name + "-"
    slice.metadata.namespace = service.metadata.namespace
    slice.metadata.ownerReferences = [.controller(of: service)]
    slice.addressType = addressType
    slice.ports = ports
    slice.endpoints = endpoints
    return slice
  }
}
