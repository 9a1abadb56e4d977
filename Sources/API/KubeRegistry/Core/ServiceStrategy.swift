import Basics
import KubeAPI

struct ServiceStrategy: TypedStrategy {
  typealias Object = Service

  func applyDefaults(_ service: inout Service) -> Bool { service.applyDefaults() }

  func created(_ object: Service, now: Timestamp) -> Service? {
    var service: Service = object
    service.status = ServiceStatus()
    service.spec.normalizeClusterIPs(old: nil)
    service.spec.setFamilies(old: nil)
    return service
  }

  func updated(_ object: Service, old: Service, subresource: APIRequest.Subresource?) -> Service? {
    var service: Service = object
    if subresource == .status {
      service.$spec = old.$spec
      return service
    }
    service.status = old.status
    if service.spec.type != "LoadBalancer", !old.status.ingress.isEmpty {
      // The load balancer is deleted later, but clients must stop using its address now.
      service.status.ingress = []
    }
    service.spec.normalizeClusterIPs(old: old.spec)
    service.spec.keepAllocated(old.spec)
    service.spec.dropTypeDependent(old.spec)
    service.spec.setFamilies(old: old.spec)
    return service
  }

  func checkCreate(_ service: Service, _ validator: inout Validator) {
    validator.service(service)
  }

  func checkUpdate(_ service: Service, old: Service, _ validator: inout Validator) {
    validator.serviceUpdate(service, old)
  }

  func warnings(about service: Service, old: Service?) -> [String] {
    service.spec.warnings
  }

  func cells(_ service: Service, age: String, now: Timestamp) -> [String] {
    let spec: ServiceSpec = service.spec
    let ports: [String] = spec.ports.map { port in
      let node: String = port.nodePort > 0 ? ":\(port.nodePort)" : ""
      return "\(port.port)\(node)/\(port.protocolName)"
    }
    let external: String
    switch spec.type {
    case "LoadBalancer":
      let ingress: [String] = service.status.ingress.map { $0.ip.isEmpty ? $0.hostname : $0.ip }
      external = ingress.isEmpty ? "<pending>" : ingress.joined(separator: ",")
    case "ExternalName": external = spec.externalName
    default: external = "<none>"
    }
    return [
      service.metadata.name, spec.type, Cell.orNone(spec.clusterIP), external,
      Cell.orNone(ports.joined(separator: ",")), age, Cell.orNone(Cell.pairs(spec.selector)),
    ]
  }
}
