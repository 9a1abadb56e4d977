import KubeAPI

/// An object that a workload's pods use, or that governs them, with what it leads on to.
///
///     claim data ─ volume ─ disk   attached to worker-2
package struct Attachment: Sendable {
  package enum Topic: Sendable {
    case configMap, secret, claim, budget, autoscaler, quota, policy, ingress, service
    /// Every pod has an account, so the default one is a topic of its own.
    case account, defaultAccount
  }

  package enum State: Sendable { case well, trouble, missing }

  /// One box.
  package struct Link: Sendable {
    package let label: String
    /// Nil for what is no object of the API, such as a disk.
    package let reference: ObjectReference?
  }

  package let topic: Topic
  package let reference: ObjectReference
  package let state: State
  /// Never empty. The first is the object itself.
  package let links: [Link]
  /// From the longest form to the shortest.
  package let remarks: [String]

  package var isTrouble: Bool { state != .well }

  /// What its box asserts.
  package var claims: [Claim] {
    [Claim.exists(reference).holding(state != .missing)]
      + links.dropFirst().compactMap(\.reference).map(Claim.exists)
  }

  package init(
    _ topic: Topic, _ reference: ObjectReference, _ state: State = .well,
    leadingTo others: [Link] = [],
    remarks: [String]
  ) {
    self.topic = topic
    self.reference = reference
    self.state = state
    self.remarks = remarks
    links =
      [Link(label: "\(topic.noun(for: reference)) \(reference.key.name)", reference: reference)]
      + others
  }
}

extension Attachment.Topic {
  fileprivate func noun(for reference: ObjectReference) -> String {
    switch self {
    case .claim: reference.kind == .persistentVolume ? "volume" : "claim"
    case .budget: "budget"
    case .autoscaler: "autoscaler"
    case .quota: "quota"
    case .account, .defaultAccount: "account"
    case .configMap, .secret, .policy, .ingress, .service: reference.kind.kind
    }
  }
}
