import KubeAPI

/// The parts of a Service whose change makes the controller ensure its load balancer again
/// (`needsUpdate`).
struct BalancerSettings: Sendable, Equatable {
  private static let carriedFields: [String] = [
    "externalIPs", "healthCheckNodePort", "loadBalancerIP", "loadBalancerSourceRanges",
    "sessionAffinityConfig",
  ]

  let uid: UID
  let ports: [ServicePort]
  private let annotations: StringMap
  private let sessionAffinity: String
  private let trafficPolicy: String
  private let familyCount: Int
  private let carried: [JSONValue?]

  init(_ service: Service) {
    uid = service.metadata.uid
    ports = service.spec.ports
    annotations = service.metadata.annotations
    sessionAffinity = service.spec.sessionAffinity
    trafficPolicy = service.spec.externalTrafficPolicy
    familyCount = service.spec.ipFamilies.count
    carried = Self.carriedFields.map { service.spec.carried[$0] }
  }
}
