import Basics
import ControllerRuntime
import KubeAPI

/// Keeps a controller from acting on a cached object that its own status write has superseded. The
/// write's watch event brings the key back.
struct StatusWrites: Sendable {
  private var superseded: LookupTable<ObjectKey, Range<Int64>> = LookupTable()

  /// A status update with these fields; nil if it would change nothing.
  static func request(_ object: APIObject, _ values: KeyValuePairs<String, any FieldValue>)
    -> APIRequest?
  {
    let updated: APIObject = object.withFields { fields in
      var status: JSONObject = fields["status"]?.objectValue ?? JSONObject()
      for (key, value) in values where !value.isOmitted || status[key] != nil {
        status[key] = value.json
      }
      fields["status"] = .object(status)
    }
    return updated === object ? nil : .update(object: updated, .status)
  }

  mutating func isStale(_ key: ObjectReference, _ context: ControllerContext) -> Bool {
    let cached: Int64 = context[key.kind][key.key]?.resourceVersion ?? -1
    if superseded[key.key]?.contains(cached) == true { return true }
    superseded.removeValue(forKey: key.key)
    return false
  }

  /// A conflict needs no retry, because the newer version is on its way.
  mutating func answered(_ response: APIResponse, _ context: ControllerContext) -> CallOutcome {
    if let written: APIObject = response.object,
      let cached: Int64 = context[written.kind][written.key]?.resourceVersion,
      cached < written.resourceVersion
    {
      superseded[written.key] = cached..<written.resourceVersion
    }
    return response.refusal?.isConflict == true ? .ok : .unlessGone(response)
  }

  func digest(into digest: inout Digest) {
    digest.combine(table: superseded) { $0.combine(Int($1.upperBound)) }
  }
}
