import Basics
import KubeAPI

/// The names of the cached slices that the controller manages, by Service. Labels decide which
/// Service a slice is for, whoever owns it.
struct EndpointSliceIndex: Sendable {
  private var names: LookupTable<ObjectKey, [String]> = LookupTable()

  subscript(service: ObjectKey) -> [String] { names[service] ?? [] }

  mutating func replace(_ old: EndpointSlice?, with new: EndpointSlice?) {
    guard old?.managedService != new?.managedService else { return }
    if let old, let service = old.managedService {
      let others = self[service].filter { $0 != old.metadata.name }
      names[service] = others.isEmpty ? nil : others
    }
    if let new, let service = new.managedService, !self[service].contains(new.metadata.name) {
      names[service] = (self[service] + [new.metadata.name]).sorted()
    }
  }
}

extension EndpointSlice {
  /// The Service that it is labelled for; nil if the EndpointSlice controller does not manage it.
  var managedService: ObjectKey? {
    typealias Label = EndpointSliceController.Label
    guard metadata.labels[Label.managedBy] == Label.controller else { return nil }
    return metadata.labels[Label.serviceName].map {
      ObjectKey(namespace: metadata.namespace, name: $0)
    }
  }
}
