import KubeAPI

// Validates security contexts (pkg/apis/core/validation/validation.go).

extension Validator {
  /// Validates a container's security context.
  mutating func securityContext(_ path: Path, _ context: JSONValue?) {
    guard let context else { return }
    identity(path + ".runAsUser", context["runAsUser"])
    identity(path + ".runAsGroup", context["runAsGroup"])
    seccompProfile(path + ".seccompProfile", context["seccompProfile"])
    if context["allowPrivilegeEscalation"]?.boolValue == false { escalation(path, context) }
    appArmorProfile(path + ".appArmorProfile", context["appArmorProfile"])
  }

  private mutating func escalation(_ path: Path, _ context: JSONValue) {
    let start = "cannot set `allowPrivilegeEscalation` to false and "
    if context["privileged"]?.boolValue == true {
      invalid(path, context.internalForm("securityContext"), start + "`privileged` to true")
    }
    let added = context["capabilities"]?["add"]?.arrayValue ?? []
    if added.contains(.string("CAP_SYS_ADMIN")) {
      invalid(
        path, context.internalForm("securityContext"),
        start + "`capabilities.Add` CAP_SYS_ADMIN")
    }
  }

  mutating func podSecurityContext(_ path: Path, _ context: JSONValue?) {
    guard let context = context?.objectValue, !context.isEmpty else { return }
    identity(path + ".fsGroup", context["fsGroup"])
    identity(path + ".runAsUser", context["runAsUser"])
    identity(path + ".runAsGroup", context["runAsGroup"])
    for (index, group) in (context["supplementalGroups"]?.arrayValue ?? []).enumerated() {
      identity("\(path).supplementalGroups[\(index)]", group)
    }
    if let policy = context["fsGroupChangePolicy"]?.stringValue, policy != "Always",
      policy != "OnRootMismatch"
    {
      notSupported(path + ".fsGroupChangePolicy", policy.json, ["Always", "OnRootMismatch"])
    }
    seccompProfile(path + ".seccompProfile", context["seccompProfile"])
    appArmorProfile(path + ".appArmorProfile", context["appArmorProfile"])
  }

  private mutating func identity(_ path: Path, _ number: JSONValue?) {
    guard let number = number?.integerValue, !(0...Int64(Int32.max)).contains(number) else {
      return
    }
    invalid(path, number.json, "must be between 0 and 2147483647, inclusive")
  }

  private mutating func seccompProfile(_ path: Path, _ profile: JSONValue?) {
    guard let profile else { return }
    profileType(path + ".type", profile, "seccompProfile")
    let isLocal = profile["type"]?.stringValue == "Localhost"
    switch (isLocal, profile["localhostProfile"]) {
    case (true, nil):
      required(path + ".localhostProfile", "must be set when seccomp type is Localhost")
    case (false, _?):
      invalid(
        path + ".localhostProfile", profile.internalForm("seccompProfile"),
        "can only be set when seccomp type is Localhost")
    default: break
    }
  }

  private mutating func appArmorProfile(_ path: Path, _ profile: JSONValue?) {
    guard let profile else { return }
    profileType(path + ".type", profile, "appArmorProfile")
    let name = profile["localhostProfile"]?.stringValue
    switch profile["type"]?.stringValue {
    case "Localhost":
      if name?.isEmpty ?? true {
        required(path + ".localhostProfile", "must be set when AppArmor type is Localhost")
      }
    case "RuntimeDefault", "Unconfined":
      guard let name else { return }
      invalid(
        path + ".localhostProfile", name.json,
        "can only be set when AppArmor type is Localhost")
    default: break
    }
  }

  private mutating func profileType(_ path: Path, _ profile: JSONValue, _ field: String) {
    switch profile["type"]?.stringValue ?? "" {
    case "Localhost", "RuntimeDefault", "Unconfined": break
    case "": required(path, "type is required when \(field) is set")
    case let type: notSupported(path, type.json, ["Localhost", "RuntimeDefault", "Unconfined"])
    }
  }
}

extension JSONValue {
  /// The structs inside a security context, and their fields as the internal API declares them.
  private static let internalFields: [(name: String, fields: [String])] = [
    (
      "securityContext",
      [
        "capabilities", "privileged", "seLinuxOptions", "windowsOptions", "runAsUser", "runAsGroup",
        "runAsNonRoot", "readOnlyRootFilesystem", "allowPrivilegeEscalation", "procMount",
        "seccompProfile", "appArmorProfile",
      ]
    ),
    ("capabilities", ["add", "drop"]),
    ("seLinuxOptions", ["user", "role", "type", "level"]),
    ("seccompProfile", ["type", "localhostProfile"]),
    ("appArmorProfile", ["type", "localhostProfile"]),
  ]

  /// The value of the field `name` as errors show it. They use Go field names, because the internal
  /// API types have no JSON tags.
  fileprivate func internalForm(_ name: String) -> JSONValue {
    guard let type = Self.internalFields.first(where: { $0.name == name }) else { return self }
    return .object(
      JSONObject(
        type.fields.map { field in
          let shown =
            field == "seLinuxOptions"
            ? "SELinuxOptions" : field.prefix(1).uppercased() + String(field.dropFirst())
          return (shown, self[field]?.internalForm(field) ?? .null)
        }))
  }
}
