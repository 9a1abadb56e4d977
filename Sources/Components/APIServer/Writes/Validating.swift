import KubeAPI
import KubeRegistry

/// Applies the object model's defaults and validation rules.
extension APIServer {
  /// The validation error for a new object; nil if it is valid.
  func validationFailure(_ object: APIObject) -> APIStatus? {
    var causes = object.validateCreate()
    if causes.isEmpty, !object.kind.isEssential, object.kind == .certificateSigningRequest {
      let request = object.fields["spec"]?.string("request") ?? ""
      let text = String(decoding: Base64.decode(request) ?? [], as: UTF8.self)
      if !text.contains("-----BEGIN CERTIFICATE REQUEST-----") {
        causes.append(
          APIStatus.Cause(
            reason: "FieldValueInvalid",
            message:
              "Invalid value: \"\(request.prefix(80))\": PEM block type must be CERTIFICATE REQUEST",
            field: "spec.request"))
      }
    }
    return causes.isEmpty ? nil : .invalid(object.kind, object.metadata.name, causes)
  }

  /// The validation error for an update; nil if it is valid.
  func updateFailure(_ object: APIObject, _ current: APIObject) -> APIStatus? {
    let causes = object.validateUpdate(old: current)
    return causes.isEmpty ? nil : .invalid(object.kind, object.metadata.name, causes)
  }

  /// Records the warnings about a valid object, to be sent with the response.
  mutating func warn(of object: APIObject, old: APIObject?, _ call: Call) {
    var warnings = object.warnings(old: old)
    // Only users name a field manager. The simulated components do not.
    if !call.request.options.fieldManager.isEmpty {
      warnings += object.unsimulatedFieldWarnings(old: old) + gaps(in: object, old: old, call)
      warnings += imageGaps(in: object, old: old)
    }
    // A patch has already reset the warnings for this attempt. Other verbs must drop the old ones.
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
