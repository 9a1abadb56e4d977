import KubeAPI

/// `kubectl set resources deployment/web --limits=cpu=200m,memory=512Mi --requests=…`.
struct SetResourcesVerb: ContainerVerb {
  static let done = "resource requirements updated"
  static let refused = "failed to patch resources update to pod template "

  var targets: ContainerTargets
  private let limits: ResourceList
  private let requests: ResourceList
  var isListing: Bool { false }

  init(_ arguments: KubectlArguments) throws(KubectlProblem) {
    targets = try ContainerTargets(Array(arguments.words.dropFirst()), arguments)
    let (limits, requests) = (arguments.nonEmpty("limits"), arguments.nonEmpty("requests"))
    guard limits != nil || requests != nil else {
      throw KubectlProblem(
        message: "error: you must specify an update to requests or limits (in the form of "
          + "--requests/--limits)")
    }
    self.limits = try Self.list(limits ?? "")
    self.requests = try Self.list(requests ?? "")
  }

  /// Parses a list such as `cpu=200m,memory=512Mi`.
  private static func list(_ text: String) throws(KubectlProblem) -> ResourceList {
    var list = ResourceList()
    for part in text.split(separator: ",", omittingEmptySubsequences: text.isEmpty) {
      let pair = part.split(separator: "=", omittingEmptySubsequences: false).map(String.init)
      guard pair.count == 2 else {
        throw KubectlProblem(
          message: "error: Invalid argument syntax \(part), expected <resource>=<value>")
      }
      do throws(Quantity.ParseError) { list[pair[0]] = try Quantity(parsing: pair[1]) } catch {
        throw KubectlProblem(message: "error: " + error.message)
      }
    }
    return list
  }

  func change(
    _ container: inout Container, of object: APIObject, _ io: inout KubectlIO
  ) -> String? {
    for entry in limits.entries { container.resources.limits[entry.name] = entry.quantity }
    for entry in requests.entries { container.resources.requests[entry.name] = entry.quantity }
    return nil
  }

  func reportNoMatchingContainer(in object: APIObject, _ io: inout KubectlIO) {
    io.fail(atEnd: .words("error: unable to find container named \(targets.pattern)"))
  }
}
