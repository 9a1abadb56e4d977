import KubeAPI

// The baseline level prevents known privilege escalations.
extension SecurityChecks {
  private static let defaultCapabilities: [String] = [
    "AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL", "MKNOD", "NET_BIND_SERVICE",
    "SETFCAP", "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT",
  ]

  /// Skips the checks that the restricted level replaces with stricter ones.
  mutating func checkBaseline() {
    checkAppArmor()
    if !isRestricted || minor < 22 {
      report("non-default capabilities", addedCapabilities(beyond: Self.defaultCapabilities))
    }
    checkHostAccess()
    report(
      "privileged",
      offenders("privileged") { $0 == .bool(true) }.map {
        "\($0.text) must not set securityContext.privileged=true"
      })
    if isRestricted || !hasUserNamespace {
      report(
        "procMount",
        offenders("procMount") { $0 != .null && $0 != .string("Default") }
          .map { "\($0.text) must not set securityContext.procMount to \($0.values.quoted)" })
    }
    checkSELinux()
    if !isRestricted, minor >= 19 { report("seccompProfile", unconfinedSeccomp) }
    let sysctls: [JSONValue] = spec.field("securityContext", "sysctls")
    report(
      "forbidden sysctls",
      sysctls.map { $0.string("name") }.filter { !isSafe($0) }.joined(separator: ", "))
    report(
      "hostProcess",
      offenders("windowsOptions.hostProcess", includingPod: true) { $0 == .bool(true) }
        .map { "\($0.text) must not set securityContext.windowsOptions.hostProcess=true" })
  }

  private mutating func checkAppArmor() {
    let annotated: [String] = annotations.entries.filter {
      $0.key.hasPrefix("container.apparmor.security.beta.kubernetes.io/") && !$0.value.isEmpty
        && $0.value != "runtime/default" && !$0.value.hasPrefix("localhost/")
    }.map { "\($0.key)=\"\($0.value)\"" }
    let found: Offenders? = unconfined("appArmorProfile")
    let values: [String] = (found?.values ?? []) + annotated
    guard !values.isEmpty else { return }
    let setters: [String?] = [
      found?.text, annotated.isEmpty ? nil : annotated.plural("annotation"),
    ]
    report(
      values.plural("forbidden AppArmor profile"),
      setters.compactMap(\.self).joined(separator: " and ")
        + " must not set AppArmor profile type to \(values.quoted)")
  }

  private mutating func checkHostAccess() {
    let shared: [String] = ["hostNetwork", "hostPID", "hostIPC"].filter(spec.isTrue)
    report("host namespaces", shared.map { $0 + "=true" }.joined(separator: ", "))
    let volumes: [String] = spec.items("volumes").filter { $0["hostPath"] != nil }.map {
      $0.string("name")
    }
    if !isRestricted, !volumes.isEmpty {
      report("hostPath volumes", volumes.quoted(after: "volume"))
    }
    report(
      "hostPort",
      offenders { $0.items("ports").compactMap { $0["hostPort"]?.text() } }
        .map { "\($0.use) \($0.values.plural("hostPort")) \($0.values.joined(separator: ", "))" })
    guard minor >= 34 else { return }
    let handlers: [String] = [
      "livenessProbe", "readinessProbe", "startupProbe", "lifecycle.postStart", "lifecycle.preStop",
    ]
    let paths: [String] = handlers.flatMap { [$0 + ".httpGet.host", $0 + ".tcpSocket.host"] }
    let reason: String = "probe or lifecycle host"
    report(
      reason,
      offenders { container in paths.compactMap { container.objectValue?[path: $0]?.stringValue } }
        .map { "\($0.use) \($0.values.quoted(after: reason))" })
  }

  private mutating func checkSELinux() {
    let allowed: [String] =
      ["", "container_t", "container_init_t", "container_kvm_t"]
      + (minor >= 31 ? ["container_engine_t"] : [])
    let found: Offenders? = offenders("seLinuxOptions", includingPod: true) {
      !allowed.contains($0.string("type")) || $0["user"] != nil || $0["role"] != nil
    }
    guard let found else { return }
    let types: Offenders? = offenders("seLinuxOptions.type", includingPod: true) {
      !allowed.contains(String(json: $0))
    }
    var problems: [String] = types.map { [$0.values.quoted(after: "type")] } ?? []
    for field in ["user", "role"]
    where offenders("seLinuxOptions." + field, includingPod: true, where: { $0 != .null }) != nil {
      problems.append("\(field) may not be set")
    }
    report(
      "seLinuxOptions",
      "\(found.text) set forbidden securityContext.seLinuxOptions: "
        + problems.joined(separator: "; "))
  }

  private func isSafe(_ sysctl: String) -> Bool {
    switch sysctl {
    case "kernel.shm_rmid_forced", "net.ipv4.ip_local_port_range", "net.ipv4.tcp_syncookies",
      "net.ipv4.ping_group_range", "net.ipv4.ip_unprivileged_port_start":
      true
    case "net.ipv4.ip_local_reserved_ports": minor >= 27
    case "net.ipv4.tcp_keepalive_time", "net.ipv4.tcp_fin_timeout", "net.ipv4.tcp_keepalive_intvl",
      "net.ipv4.tcp_keepalive_probes":
      minor >= 29
    case "net.ipv4.tcp_rmem", "net.ipv4.tcp_wmem": minor >= 32
    default: false
    }
  }
}
