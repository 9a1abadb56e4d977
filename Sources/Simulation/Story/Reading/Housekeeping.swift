import Engine
import Inspection
import KubeAPI

/// Why a write need not be a step. Any write for which no rule holds is one.
enum Housekeeping {
  /// A heartbeat, a Lease or an Event.
  case routine
  /// An object that only mirrors others or keeps their books.
  case bookkeeping
  /// The cluster's own components and their configuration.
  case system
  /// A status, an annotation, a finalizer, or what a controller notes on a node.
  case report
  /// It carries out what a step has told.
  case sequel
  /// A large cluster does not record what its components' writes change.
  case unrecorded

  private static let bookkeepingKinds: [ResourceKind] = [
    .endpoints, .controllerRevision, .volumeAttachment, .csiNode, .ipAddress,
  ]
  /// An API server writes these while it admits a request for something else.
  private static let chargedKinds: [ResourceKind] = [.podDisruptionBudget, .resourceQuota]
  private static let reportedFields: [String] = [
    "status.", "metadata.annotations", "metadata.finalizers",
  ]
  private static let reportedFieldsOfNodes: [String] = [
    "spec.taints", "spec.podCIDR", "spec.providerID", "metadata.labels",
  ]

  /// - Parameter client: nil for a component of the cluster.
  static func of(write note: Note, by client: RecordReading.Client?) -> Housekeeping? {
    guard let subject = note.subject else { return .bookkeeping }
    if note.isRoutine { return .routine }
    if let client, !client.actor.isOutside {
      let isAside = client.requested.map { $0 != subject.kind } ?? false
      return isAside && (bookkeepingKinds + chargedKinds).contains(subject.kind)
        ? .bookkeeping : nil
    }
    if subject.key.isSystemComponent { return .system }
    if bookkeepingKinds.contains(subject.kind) { return .bookkeeping }
    if note.subresource == .status { return subject.kind.isCustom ? nil : .report }
    if subject.kind == .endpointSlice { return note.changesPorts ? nil : .bookkeeping }
    return client == nil ? of(componentsWrite: note, to: subject) : nil
  }

  private static func of(componentsWrite note: Note, to subject: ObjectReference) -> Housekeeping? {
    guard let change = note.circumstances?.change else { return .unrecorded }
    let author = ActionText.author(of: note)
    if author == .apiServer || subject.key.namespace.hasPrefix("kube-") { return .system }
    switch note.circumstances?.decision?.telling {
    case .housekeeping?: return .bookkeeping
    case .atOnce?: return .sequel
    case .atWrite?, .atStatusWrite?, .afterWrite?, nil: break
    }
    // A node's registration, a mirror pod, a preemption and a rejection have their own records.
    if author == .kubelet || author == .scheduler && !note.isBinding { return .sequel }
    guard let before = change.before else { return nil }
    guard let after = change.after else {
      return before.metadata.deletionTimestamp == nil ? nil : .sequel
    }
    // Both halves of a binding are written, and the claim's is the step.
    let fields = ChangedField.between(before, after).filter { !$0.isIncidental }.map(\.path)
    let reported =
      reportedFields + (subject.kind == .node ? reportedFieldsOfNodes : [])
      + (subject.kind == .persistentVolume ? ["spec.claimRef"] : [])
    return fields.allSatisfy { reported.contains(where: $0.hasPrefix) } ? .report : nil
  }
}

extension Note {
  var isBinding: Bool { if case .write(.bound, _) = reason { true } else { false } }

  fileprivate var changesPorts: Bool {
    guard let old = circumstances?.change?.before?.endpointSlice,
      let new = circumstances?.change?.after?.endpointSlice
    else { return false }
    return old.ports != new.ports && !old.endpoints.isEmpty && !new.endpoints.isEmpty
  }
}
