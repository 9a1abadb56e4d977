import KubeAPI
import KubeRegistry

/// Where the object model's defaults and rules come in.
extension APIServer {
  /// Why a new object is refused; nil where it is not.
  func validationFailure(_ object: APIObject) -> APIStatus? {
    let causes = object.validateCreate()
    return causes.isEmpty ? nil : .invalid(object.kind, object.metadata.name, causes)
  }

  /// Why a change is refused; nil where it is not.
  func updateFailure(_ object: APIObject, _ current: APIObject) -> APIStatus? {
    let causes = object.validateUpdate(old: current)
    return causes.isEmpty ? nil : .invalid(object.kind, object.metadata.name, causes)
  }

  /// Keeps what the client is told of an object that is good enough.
  mutating func warn(of object: APIObject, old: APIObject?, _ call: Call) {
    let warnings = object.warnings(old: old)
    // A patch has begun this try's warnings; of a write that is tried again they are the last try's.
    let isPatch = call.request.verb == .patch
    if warnings.isEmpty, isPatch || call.warnings.isEmpty { return }
    calls.modify(call.id) { $0.warnings = (isPatch ? $0.warnings : []) + warnings }
  }
}

extension APIStatus {
  static func invalid(
    _ kind: ResourceKind, _ name: String, field: String, _ message: String,
    reason: String = "FieldValueInvalid"
  ) -> APIStatus {
    .invalid(kind, name, [Cause(reason: reason, message: message, field: field)])
  }

  /// 403: `pods "web" is forbidden: …`.
  static func forbidden(_ kind: ResourceKind, _ name: String, _ why: String) -> APIStatus {
    APIStatus(
      code: 403, reason: .forbidden,
      message: "\(kind.groupResource) \"\(name)\" is forbidden: \(why)", kind: kind.plural,
      name: name)
  }
}
