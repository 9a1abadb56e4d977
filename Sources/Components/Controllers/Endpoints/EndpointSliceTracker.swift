import Basics
import KubeAPI

/// The revision at which this controller last wrote each slice (`EndpointSliceTracker`). A Service
/// is not synced until the cache has caught up, and those writes do not trigger another sync.
struct EndpointSliceTracker: Sendable {
  private struct Written: Sendable {
    var name: String
    var resourceVersion: Int64
    var isDeleted: Bool
  }

  private var written = LookupTable<ObjectKey, [Written]>()

  /// Whether the slices in the cache are as this controller left them, or newer.
  func isFresh(_ service: ObjectKey, _ cached: [EndpointSlice]) -> Bool {
    guard let written = written[service] else { return true }
    return written.allSatisfy { record in
      let slice = cached.first { $0.metadata.name == record.name }
      if record.isDeleted { return slice == nil }
      return (slice?.resourceVersion ?? 0) >= record.resourceVersion
    }
  }

  /// Whether another writer changed this slice.
  func shouldSync(_ slice: EndpointSlice, of service: ObjectKey) -> Bool {
    guard let ours = record(slice.metadata.name, of: service) else { return true }
    return slice.resourceVersion > ours.resourceVersion
  }

  /// Records a slice's deletion, so that syncs stop waiting for it. Returns true if this controller
  /// wrote the slice but did not delete it.
  mutating func isUnexpected(deletionOf name: String, of service: ObjectKey) -> Bool {
    guard let ours = record(name, of: service) else { return false }
    written[service]?.removeAll { $0.name == name }
    return !ours.isDeleted
  }

  mutating func wrote(_ name: String, at resourceVersion: Int64, of service: ObjectKey) {
    put(Written(name: name, resourceVersion: resourceVersion, isDeleted: false), of: service)
  }

  mutating func deleted(_ name: String, of service: ObjectKey) {
    put(Written(name: name, resourceVersion: 0, isDeleted: true), of: service)
  }

  mutating func forget(_ service: ObjectKey) { written.removeValue(forKey: service) }

  private func record(_ name: String, of service: ObjectKey) -> Written? {
    written[service]?.first { $0.name == name }
  }

  private mutating func put(_ new: Written, of service: ObjectKey) {
    var records = written[service] ?? []
    records.removeAll { $0.name == new.name }
    // Drop the records of deleted slices, to bound memory.
    if records.count > 256 { records.removeAll(where: \.isDeleted) }
    records.append(new)
    written[service] = records
  }

  func digest(into digest: inout Digest) {
    digest.combine(table: written) { for slice in $1 { $0.combine(Int(slice.resourceVersion)) } }
  }
}
