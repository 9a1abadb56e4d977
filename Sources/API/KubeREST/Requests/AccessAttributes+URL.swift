import KubeAPI

extension AccessAttributes {
  /// What a request asks for, even if it is malformed or its resource is not served. Nil for a
  /// non-resource URL.
  public init?(method: String, target: String) {
    guard let url = try? RequestURL(target), let root = url.segments.first,
      ["api", "apis"].contains(root)
    else { return nil }
    var rest = Array(url.segments.dropFirst(root == "api" ? 2 : 3))
    let isWatch = rest.first == "watch" || url.flag("watch")
    if rest.first == "watch" { rest.removeFirst() }
    let namespace = rest.count > 1 && rest[0] == "namespaces" ? rest[1] : ""
    if !namespace.isEmpty, rest.count > 2, !["status", "finalize"].contains(rest[2]) {
      rest.removeFirst(2)
    }
    guard let resource = rest.first else { return nil }
    let (name, subresource) = (rest.dropFirst().first ?? "", rest.dropFirst(2).first ?? "")
    let verb =
      switch method {
      case "POST": "create"
      case "GET" where ["exec", "attach", "portforward"].contains(subresource): "create"
      case "GET", "HEAD": !name.isEmpty ? "get" : isWatch ? "watch" : "list"
      case "PUT": "update"
      case "DELETE" where name.isEmpty: "deletecollection"
      default: method.lowercased()
      }
    self.init(
      verb: verb, group: root == "api" ? "" : url.segments[1], resource: resource,
      subresource: subresource, namespace: namespace, name: name)
  }
}
