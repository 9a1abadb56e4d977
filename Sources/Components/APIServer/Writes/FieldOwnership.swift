import Basics
import KubeAPI
import KubeRegistry

/// Keeps managedFields current. `DerivedManagers.swift` covers the writes that are skipped here.
extension APIServer {
  /// A new object, with its creator as the owner of its fields.
  mutating func withManagers(created object: APIObject, _ request: APIRequest, _ time: HostTime)
    -> APIObject
  {
    guard !request.options.fieldManager.isEmpty, !request.isApply else { return object }
    var managed: ManagedFields = ManagedFields()
    managed.recordUpdate(
      from: nil, to: object, by: request.manager, at: time.wall.truncatedToSeconds)
    let json: JSONValue? = managed.json
    if json != lastManagedFields { lastManagedFields = json }
    return object.withMetadata { $0.managedFields = lastManagedFields }
  }

  /// `object`, with the writer as the owner of whatever differs from `current`.
  /// - Parameter body: what the client sent, or what its patch produced.
  func withManagers(
    updated object: APIObject, from current: APIObject, body: APIObject, _ request: APIRequest,
    _ time: HostTime
  ) -> APIObject {
    if request.options.fieldManager.isEmpty,
      request.subresource == .status || current.metadata.carried.isEmpty
    {
      return object
    }
    let before: ManagedFields = ManagedFields(of: current)
    var managed: ManagedFields = before
    // A client may rewrite the list through the main resource, and `[{}]` clears it.
    if request.isApply || request.subresource == nil && body.metadata.managedFields != nil {
      managed = ManagedFields(json: body.metadata.managedFields)
    }
    let plain: APIObject = object.withMetadata { $0.managedFields = current.metadata.managedFields }
    if plain.body == current.body, managed == before { return current }
    if !request.isApply {
      managed.recordUpdate(
        from: current, to: object, by: request.manager, at: time.wall.truncatedToSeconds)
    }
    return object.withMetadata { $0.managedFields = managed.json }
  }
}

extension APIRequest {
  /// An apply computes its own field managers.
  fileprivate var isApply: Bool {
    if case .patch(let patch) = body {
      patch.format == .apply
    } else {
      false
    }
  }

  fileprivate var manager: FieldManager {
    FieldManager(
      options.fieldManager.isEmpty ? FieldManager.name(ofUser: user) : options.fieldManager,
      subresource: subresource?.rawValue ?? "", apiVersion: kind.apiVersion)
  }
}
