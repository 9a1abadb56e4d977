import KubeAPI

extension ServiceSpec {
  /// `clusterIP` and the first of `clusterIPs` are one: a client that sets or clears only the older
  /// field means both (`NormalizeClusterIPs`).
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

  /// A PUT that leaves out what the server had allocated keeps it (`patchAllocatedValues`).
  mutating func keepAllocated(_ old: ServiceSpec) {
    if hasClusterIP, clusterIP.isEmpty, clusterIPs.isEmpty {
      clusterIP = old.clusterIP
      clusterIPs = old.clusterIPs
    }
    if needsHealthCheck, old.needsHealthCheck, healthCheckNodePort == 0 {
      healthCheckNodePort = old.healthCheckNodePort
    }
    guard drawsNodePorts, old.drawsNodePorts else { return }
    // A port is known by its name, whatever else of it has changed.
    let given = ports.map(\.nodePort)
    for at in ports.indices where ports[at].nodePort == 0 {
      let name = ports[at].name
      guard let same = old.ports.last(where: { $0.name == name }), !given.contains(same.nodePort)
      else { continue }
      ports[at].nodePort = same.nodePort
    }
  }

  /// What only the old type had goes with it, unless the client changed it too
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

  /// The families of a service on a cluster that knows IPv4 alone (`initIPFamilyFields`); what can't
  /// be is left as it is, for the validation to refuse.
  mutating func setFamilies(old: ServiceSpec?) {
    guard hasClusterIP else { return }
    let isOnItsOwn = isHeadless && selector.isEmpty
    if ipFamilyPolicy == nil {
      ipFamilyPolicy =
        old?.ipFamilyPolicy ?? (isOnItsOwn ? "RequireDualStack" : "SingleStack")
    }
    if let old, ipFamilyPolicy == "SingleStack" {
      if clusterIPs == old.clusterIPs { clusterIPs = Array(clusterIPs.prefix(1)) }
      if ipFamilies == old.ipFamilies { ipFamilies = Array(ipFamilies.prefix(1)) }
    }
    for (index, ip) in clusterIPs.enumerated() where index >= ipFamilies.count && ip != "None" {
      ipFamilies.append(ip.contains(":") ? "IPv6" : "IPv4")
    }
    if ipFamilies.isEmpty { ipFamilies = ["IPv4"] }
    // Whoever makes the endpoints of such a service may have addresses of both.
    if isOnItsOwn, ipFamilies.count == 1, ipFamilyPolicy != "SingleStack" {
      ipFamilies.append(ipFamilies[0] == "IPv4" ? "IPv6" : "IPv4")
    }
  }

  private var hasClusterIP: Bool { type != "ExternalName" }
  package var hasNodePorts: Bool { type == "NodePort" || type == "LoadBalancer" }
  /// A port that names no node port is given one.
  package var drawsNodePorts: Bool {
    type == "NodePort" || type == "LoadBalancer" && allocateLoadBalancerNodePorts ?? true
  }
  /// Only nodes with an endpoint are to get traffic: the balancer asks each of them whether it has
  /// one, at a node port for that alone (`NeedsHealthCheck`).
  package var needsHealthCheck: Bool { type == "LoadBalancer" && externalTrafficPolicy == "Local" }
  /// 0 where there is none.
  package var healthCheckNodePort: Int32 {
    get { Int32(clamping: carried["healthCheckNodePort"]?.integerValue ?? 0) }
    set { carried["healthCheckNodePort"] = newValue == 0 ? nil : .integer(Int64(newValue)) }
  }
}
