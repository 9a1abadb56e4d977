import KubeAPI

/// A step of admission that runs after validation. It may refuse or warn, but changes nothing.
protocol ValidatingPlugin: Sendable {
  var name: String { get }
  func handles(_ kind: ResourceKind, _ call: Call, _ server: APIServer) -> Bool
  /// Nil lets the request go on. `call.current` is nil for a new object.
  func validate(_ object: APIObject, _ call: Call, _ server: APIServer, warnings: inout [String])
    -> Outcome?
}

extension APIServer {
  private static let validatingPlugins: [any ValidatingPlugin] = [
    EscalationCheck(), LimitRanger(), PodSecurity(), DefaultPriorityCheck(),
  ]

  /// Runs the validating plugins on the object that a create or update would write.
  mutating func validated(_ outcome: Outcome, _ call: Call) -> Outcome {
    guard call.request.subresource == nil, call.request.kind != .lease || call.authorization != nil,
      case .propose(let proposal) = outcome
    else { return outcome }
    let kind: ResourceKind = call.request.kind
    // An update or an apply that creates the object needs the verb create too.
    if proposal.action == .create, call.request.verb != .create,
      let authorization: AccessDecision = call.authorization
    {
      var access: AccessAttributes = authorization.access
      access.verb = "create"
      if let status: APIStatus = decide(authorization.user, access).refusal {
        return .refuse(status)
      }
    }
    var warnings: [String] = []
    for plugin in Self.validatingPlugins where plugin.handles(kind, call, self) {
      let result: Outcome? = plugin.validate(proposal.object, call, self, warnings: &warnings)
      if isAudited(call) { audit?.add(check: plugin.name, of: proposal.object, result) }
      if let result { return result }
    }
    if !warnings.isEmpty { calls.modify(call.id) { $0.admissionWarnings = warnings } }
    return outcome
  }
}
