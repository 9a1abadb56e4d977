import KubeAPI

/// One path of an Ingress, or one rule of an HTTPRoute.
struct RoutePart {
  let backends: [(route: IngressRoute, weight: Int)]
  /// A path that its backends get.
  let samplePath: String

  /// In the order of `Answer.part`.
  static func all(of route: APIObject) -> [RoutePart] {
    guard route.kind == .httpRoute else {
      return Ingress(route).routes.map { RoutePart(backends: [($0, 1)], samplePath: $0.samplePath) }
    }
    return HTTPRule.all(of: route).map { rule in
      RoutePart(
        backends: rule.backends.map { (IngressRoute($0.reference, of: rule), $0.weight) },
        samplePath: rule.samplePath)
    }
  }
}
