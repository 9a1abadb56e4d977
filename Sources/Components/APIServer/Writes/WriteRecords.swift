import KubeAPI

extension APIServer {
  /// What the record of a committed write keeps besides its subject.
  func circumstances(of call: Call, storing object: APIObject) -> Circumstances? {
    guard configuration.recordsChanges, let proposal = call.proposal, !proposal.isHeartbeat,
      object.kind != .lease, object.kind != .event || proposal.action == .create
    else { return call.request.circumstances }
    var circumstances = call.request.circumstances ?? Circumstances()
    circumstances.change =
      switch proposal.action {
      case .create: ObjectChange(from: nil, to: object)
      case .replace: ObjectChange(from: call.current, to: object)
      case .remove: ObjectChange(removing: call.current ?? object)
      }
    return circumstances
  }
}
