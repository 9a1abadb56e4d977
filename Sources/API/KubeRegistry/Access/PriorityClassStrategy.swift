import KubeAPI

struct PriorityClassStrategy: ExtendedStrategy {
  func check(_ object: APIObject, old: APIObject?, _ validator: inout Validator) {
    let (name, value): (String, Int32) = (
      object.key.name, Int32(json: object.fields["value"] ?? .null)
    )
    if let old {
      if old.fields["value"] != value.json {
        validator.forbidden("value", "may not be changed in an update.")
      }
    } else if name.hasPrefix("system-") {
      let reserved: Int32? = DefaultPolicy.systemPriority(name)
      guard reserved != value else { return }
      let error: String =
        reserved.map { "value of \(name) PriorityClass must be \($0)" }
        ?? "\(name) is not a known system priority class"
      validator.forbidden(
        "metadata.name",
        "priority class names with 'system-' prefix are reserved for system use only. error: "
          + error)
    } else if value > 1_000_000_000 {
      validator.forbidden("value", "maximum allowed value of a user defined priority is 1000000000")
    }
  }
}
