import Patterns

// The two annotations of ingress-nginx that courses rely on.
extension Ingress {
  private static let nginxPrefix: String = "nginx.ingress.kubernetes.io/"
  private static let rewriteAnnotation: String = nginxPrefix + "rewrite-target"
  private static let regexAnnotation: String = nginxPrefix + "use-regex"

  var rewriteTarget: String { object.metadata.annotations[Self.rewriteAnnotation] ?? "" }

  /// The hosts on which every path is a regular expression, including those of other Ingresses.
  var regexHosts: [String] {
    let usesRegex = object.metadata.annotations[Self.regexAnnotation] == "true"
    guard usesRegex || !rewriteTarget.isEmpty else { return [] }
    return routes.filter { usesRegex || $0.isRewritten }.map(\.host)
  }

  /// What ingress-nginx would do with this Ingress, and the simulated proxy will not.
  package var nginxGaps: [String] {
    let acting = [Self.rewriteAnnotation, Self.regexAnnotation]
    var gaps = object.metadata.annotations.entries.map(\.key)
      .filter { $0.hasPrefix(Self.nginxPrefix) && !acting.contains($0) }
      .map { "the annotation \($0) has no effect in this simulation" }
    let hosts = regexHosts
    for route in routes where hosts.contains(route.host) && route.pattern == nil {
      gaps.append("the regular expression \(route.path) is not simulated, so it matches no request")
    }
    if !rewriteTarget.isEmpty, !IngressRoute.isSimulated(target: rewriteTarget) {
      gaps.append("a rewrite-target with a URL or a variable other than $1 to $9 is not simulated")
    }
    return gaps
  }
}

extension IngressRoute {
  /// nginx has the variables `$1` to `$9`.
  private static let captureLimit: Int = 9

  /// The path as nginx reads it: from the start of the request's path, in any case.
  var pattern: Pattern? { try? Pattern(go: "(?i)^" + path, capturing: Self.captureLimit) }

  fileprivate var isRewritten: Bool {
    pathType != nil && !rewriteTarget.isEmpty && rewriteTarget != path
  }

  fileprivate static func isSimulated(target: String) -> Bool {
    let variables = target.split(separator: "$", omittingEmptySubsequences: false).dropFirst()
    return !target.hasPrefix("http") && variables.allSatisfy { $0.first?.isNumber == true }
  }

  /// The path and query that the backend is asked for. The target replaces the whole path.
  package func forwardedPath(for requested: String) -> String {
    guard isRewritten, Self.isSimulated(target: rewriteTarget) else { return requested }
    let original = Array(requested.prefix { $0 != "?" })
    guard let groups = pattern?.firstMatch(in: original) else { return requested }
    let pieces = rewriteTarget.split(separator: "$", omittingEmptySubsequences: false)
    var result = String(pieces[0])
    for piece in pieces.dropFirst() {
      if let number = piece.first?.wholeNumberValue, number < groups.count,
        let range = groups[number]
      {
        result += String(original[range])
      }
      result += piece.dropFirst()
    }
    let query = requested.dropFirst(original.count + 1)
    guard !query.isEmpty else { return result }
    return result + (result.contains("?") ? "&" : "?") + query
  }
}
