import Basics
import KubeAPI

struct EndpointSliceStrategy: TypedStrategy {
  typealias Object = EndpointSlice

  func applyDefaults(_ slice: inout EndpointSlice) -> Bool { slice.applyDefaults() }

  func updated(_ object: EndpointSlice, old: EndpointSlice, subresource: APIRequest.Subresource?)
    -> EndpointSlice?
  {
    var slice: EndpointSlice = object
    let isSpecChange: Bool =
      slice.endpoints != old.endpoints || slice.ports != old.ports
      || slice.addressType != old.addressType
      || slice.metadata.labels != old.metadata.labels
      || slice.metadata.annotations != old.metadata.annotations
    slice.setGeneration(after: old, isSpecChange: isSpecChange)
    return slice
  }

  func checkCreate(_ slice: EndpointSlice, _ validator: inout Validator) {
    validator.metadata(slice.metadata, EndpointSlice.kind)
    validator.endpointSlice(slice)
  }

  func checkUpdate(_ slice: EndpointSlice, old: EndpointSlice, _ validator: inout Validator) {
    validator.metadataUpdate(slice.metadata, old.metadata)
    validator.endpointSlice(
      slice, hasOldEndpoints: slice.$endpoints.isIdentical(to: old.$endpoints))
    validator.immutable("addressType", slice.addressType, old.addressType)
  }

  func cells(_ slice: EndpointSlice, age: String, now: Timestamp) -> [String] {
    let ports: [String] = slice.ports.map { String($0.port ?? 0) }
    let addresses: [String] = slice.endpoints.flatMap(\.addresses)
    return [
      slice.metadata.name, slice.addressType, Cell.limited(ports, "<unset>"),
      Cell.limited(addresses, "<unset>"), age,
    ]
  }
}
