import Engine
import KubeAPI

/// Where an ExternalName Service leads, through any others of its type.
enum Alias {
  case outside
  /// To a name in the cluster that no Service has, or round in a circle.
  case nowhere
  /// To a Service, or to the one pod of a headless Service that has the host name `member`.
  case inside(Service, member: String?, through: [Service])

  private static let serviceSuffixes: [[String]] = [["svc", "cluster", "local"], ["svc"]]

  /// Nil for a Service of another type.
  init?(_ service: Service, in world: World) {
    guard service.isAlias else { return nil }
    var chain = [service]
    var step = Self.step(from: service, in: world)
    while case .inside(let next, let member, _) = step {
      guard next.isAlias else {
        self = .inside(next, member: member, through: chain)
        return
      }
      let isCircle = chain.contains { $0.key == next.key }
      chain.append(next)
      step = isCircle ? .nowhere : Self.step(from: next, in: world)
    }
    self = step
  }

  /// A short name is completed as a pod's resolver would, because some proxies resolve it that way.
  private static func step(from alias: Service, in world: World) -> Alias {
    var labels = alias.spec.externalName.split(separator: ".").map(String.init)
    let suffix = serviceSuffixes.first { labels.suffix($0.count).elementsEqual($0) }
    labels.removeLast(suffix?.count ?? 0)
    // NAME.NAMESPACE or MEMBER.NAME.NAMESPACE, and the same without the namespace.
    let readings = suffix == nil ? [labels + [alias.key.namespace], labels] : [labels]
    for reading in readings where (2...3).contains(reading.count) {
      let key = ObjectKey(namespace: reading[reading.count - 1], name: reading[reading.count - 2])
      let member = reading.count == 3 ? reading[0] : nil
      guard let service = world.object(.service, key)?.service,
        member == nil || service.spec.isHeadless
      else { continue }
      return key == Service.apiKey ? .outside : .inside(service, member: member, through: [])
    }
    let endsInNamespace = world.object(.namespace, ObjectKey(name: labels.last ?? "")) != nil
    let isInDomain = labels.suffix(2).elementsEqual(["cluster", "local"])
    return suffix != nil || labels.count == 1 || endsInNamespace || isInDomain ? .nowhere : .outside
  }
}

extension Service {
  /// The API server's Service, which is judged as the control plane.
  static let apiKey: ObjectKey = ObjectKey(namespace: "default", name: "kubernetes")

  var isAlias: Bool { spec.type == "ExternalName" }

  /// The position of a port among its answers. A headless Service need not list a port.
  func part(at port: IntOrString) -> Int? {
    let index = spec.ports.firstIndex { port == .integer($0.port) || port == .string($0.name) }
    guard spec.isHeadless else { return index }
    return index.map { $0 + 1 } ?? 0
  }

  /// The number of a port that it has named.
  func numbered(_ port: IntOrString) -> IntOrString {
    spec.ports.first { port == .string($0.name) }.map { .integer($0.port) } ?? port
  }
}
