import KubeAPI

extension ServiceSpec {
  /// Keeps `clusterIP` and `clusterIPs[0]` in sync if a client sets or clears only `clusterIP`
  /// (`NormalizeClusterIPs`).
  mutating func normalizeClusterIPs(old: ServiceSpec?) {
    guard let old else {
      if clusterIPs.isEmpty, !clusterIP.isEmpty { clusterIPs = [clusterIP] }
      return
    }
    if clusterIP != old.clusterIP, clusterIPs == old.clusterIPs {
      clusterIPs = clusterIP.isEmpty ? [] : [clusterIP]
    } else if clusterIPs.isEmpty, !clusterIP.isEmpty {
      clusterIPs = [clusterIP]
    }
  }

  /// Keeps server-allocated values that an update omits (`patchAllocatedValues`).
  mutating func keepAllocated(_ old: ServiceSpec) {
    if hasClusterIP, clusterIP.isEmpty, clusterIPs.isEmpty {
      clusterIP = old.clusterIP
      clusterIPs = old.clusterIPs
    }
    if needsHealthCheck, old.needsHealthCheck, healthCheckNodePort == 0 {
      healthCheckNodePort = old.healthCheckNodePort
    }
    guard allocatesNodePorts, old.allocatesNodePorts else { return }
    // Ports are matched by name, even if their other fields changed.
    let given = ports.map(\.nodePort)
    for at in ports.indices where ports[at].nodePort == 0 {
      let name = ports[at].name
      guard let same = old.ports.last(where: { $0.name == name }), !given.contains(same.nodePort)
      else { continue }
      ports[at].nodePort = same.nodePort
    }
  }

  /// Clears fields that only the old Service type uses, unless the client also changed them
  /// (`dropTypeDependentFields`).
  mutating func dropTypeDependent(_ old: ServiceSpec) {
    if old.hasClusterIP, !hasClusterIP {
      if clusterIP == old.clusterIP {
        clusterIP = ""
        clusterIPs = []
      }
      if ipFamilies == old.ipFamilies { ipFamilies = [] }
      if ipFamilyPolicy == old.ipFamilyPolicy { ipFamilyPolicy = nil }
    }
    if old.hasNodePorts, !hasNodePorts {
      let known = old.ports.map(\.nodePort)
      if ports.allSatisfy({ $0.nodePort == 0 || known.contains($0.nodePort) }) {
        for at in ports.indices { ports[at].nodePort = 0 }
      }
    }
    if old.needsHealthCheck, !needsHealthCheck, healthCheckNodePort == old.healthCheckNodePort {
      healthCheckNodePort = 0
    }
    if old.hasNodePorts, !hasNodePorts, externalTrafficPolicy == old.externalTrafficPolicy {
      externalTrafficPolicy = ""
    }
    if old.type == "LoadBalancer", type != "LoadBalancer" {
      if allocateLoadBalancerNodePorts == old.allocateLoadBalancerNodePorts {
        allocateLoadBalancerNodePorts = nil
      }
      if loadBalancerClass == old.loadBalancerClass { loadBalancerClass = nil }
    }
  }

  /// Defaults the IP families for an IPv4-only cluster (`initIPFamilyFields`). Invalid values are
  /// left for validation to reject.
  mutating func setFamilies(old: ServiceSpec?) {
    guard hasClusterIP else { return }
    let isHeadlessWithoutSelector = isHeadless && selector.isEmpty
    if ipFamilyPolicy == nil {
      ipFamilyPolicy =
        old?.ipFamilyPolicy ?? (isHeadlessWithoutSelector ? "RequireDualStack" : "SingleStack")
    }
    if let old, ipFamilyPolicy == "SingleStack" {
      if clusterIPs == old.clusterIPs { clusterIPs = Array(clusterIPs.prefix(1)) }
      if ipFamilies == old.ipFamilies { ipFamilies = Array(ipFamilies.prefix(1)) }
    }
    for (index, ip) in clusterIPs.enumerated() where index >= ipFamilies.count && ip != "None" {
      ipFamilies.append(ip.contains(":") ? "IPv6" : "IPv4")
    }
    if ipFamilies.isEmpty { ipFamilies = ["IPv4"] }
    // A headless Service without a selector may have endpoints of both families.
    if isHeadlessWithoutSelector, ipFamilies.count == 1, ipFamilyPolicy != "SingleStack" {
      ipFamilies.append(ipFamilies[0] == "IPv4" ? "IPv6" : "IPv4")
    }
  }

  private var hasClusterIP: Bool { type != "ExternalName" }
  package var hasNodePorts: Bool { type == "NodePort" || type == "LoadBalancer" }
  /// Whether node ports are allocated for ports that specify none.
  package var allocatesNodePorts: Bool {
    type == "NodePort" || type == "LoadBalancer" && allocateLoadBalancerNodePorts ?? true
  }
  /// Whether the Service needs a health check node port, which the load balancer probes to find the
  /// nodes with local endpoints (`NeedsHealthCheck`).
  package var needsHealthCheck: Bool { type == "LoadBalancer" && externalTrafficPolicy == "Local" }
  /// 0 if there is none.
  package var healthCheckNodePort: Int32 {
    get { Int32(clamping: carried["healthCheckNodePort"]?.integerValue ?? 0) }
    set { carried["healthCheckNodePort"] = newValue == 0 ? nil : .integer(Int64(newValue)) }
  }
}
