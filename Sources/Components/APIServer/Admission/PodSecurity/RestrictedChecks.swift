import KubeAPI

// The restricted level also makes a pod give up root, capabilities and most system calls.
extension SecurityChecks {
  private static let allowedVolumes: [String] = [
    "configMap", "csi", "downwardAPI", "emptyDir", "ephemeral", "image", "persistentVolumeClaim",
    "projected", "secret",
  ]

  mutating func checkRestricted() {
    let isLinux: Bool = minor < 25 || spec["os"]?.string("name") != "windows"
    if isLinux, minor >= 8 {
      report(
        "allowPrivilegeEscalation != false",
        offenders("allowPrivilegeEscalation") { $0 != .bool(false) }
          .map { "\($0.text) must set securityContext.allowPrivilegeEscalation=false" })
    }
    if isLinux, minor >= 22 {
      let kept: String? = offenders("capabilities") { !$0.strings("drop").contains("ALL") }
        .map { "\($0.text) must set securityContext.capabilities.drop=[\"ALL\"]" }
      let added: String? = addedCapabilities(beyond: ["NET_BIND_SERVICE"])
      report("unrestricted capabilities", [kept, added].compactMap(\.self).joined(separator: "; "))
    }
    checkVolumes()
    if !hasUserNamespace { checkUser() }
    if isLinux, minor >= 19 {
      report(
        "seccompProfile",
        unconfinedSeccomp ?? unset("seccompProfile", ".type to \"RuntimeDefault\" or \"Localhost\"")
      )
    }
  }

  private mutating func checkVolumes() {
    var (names, types): ([String], [String]) = ([], [])
    for volume in spec.items("volumes") {
      guard let type: String = volume.objectValue?.fields.first(where: { $0.key != "name" })?.key,
        !Self.allowedVolumes.contains(type)
      else { continue }
      names.append(volume.string("name"))
      types.append(type)
    }
    guard !names.isEmpty else { return }
    report(
      "restricted volume types",
      "\(names.quoted(after: "volume")) \(names.count == 1 ? "uses" : "use") "
        + types.distinct.quoted(after: "restricted volume type"))
  }

  private mutating func checkUser() {
    let explicit: String? = offenders("runAsNonRoot", includingPod: true) { $0 == .bool(false) }
      .map { "\($0.text) must not set securityContext.runAsNonRoot=false" }
    report("runAsNonRoot != true", explicit ?? unset("runAsNonRoot", "=true"))
    guard minor >= 23 else { return }
    report(
      "runAsUser=0",
      offenders("runAsUser", includingPod: true) { $0 == .integer(0) }.map {
        "\($0.text) must not set runAsUser=0"
      })
  }

  /// Names the containers that neither set a field nor inherit it from the pod.
  private func unset(_ field: String, _ expected: String) -> String? {
    guard spec["securityContext"]?[field] == nil else { return nil }
    return offenders(field) { $0 == .null }.map {
      "pod or \($0.text) must set securityContext.\(field)\(expected)"
    }
  }
}
