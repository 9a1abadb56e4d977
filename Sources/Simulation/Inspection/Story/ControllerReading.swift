import Basics
import Controllers
import Engine
import KubeAPI

// The controllers' decisions that are steps.
extension RecordReading {
  func draft(of action: Note.ControllerAction, by controller: String) -> Draft? {
    // It only mirrors the EndpointSlices.
    guard controller != "endpoints-controller" else { return nil }
    let object = note.subject.flatMap { world.object($0.kind, $0.key) }
    switch action {
    case .schedulesEviction where wasLeaving(object), .evicts where wasLeaving(object): return nil
    case .createsReplicaSet: return Draft(.createsReplicaSet, precedesWrite: true)
    case .scaled(_, let from, let to, let rule):
      return Draft(.scalesReplicaSet(Step.Scaling(from: from, to: to, rule: rule)))
    case .releases where note.subject?.kind == .pod: return Draft(.releasesPod, precedesWrite: true)
    case .adopts where note.subject?.kind == .pod: return Draft(.adoptsPod, precedesWrite: true)
    case .deletesReplica(let desired, let current):
      let version = note.subject.flatMap(world.version(ofPod:))
      let tally = Step.Tally(desired: desired, current: current, version: version)
      return Draft(.deletesPod(tally), precedesWrite: true)
    case .marksUnknown(let silence, _, nil):
      return Draft(.marksNotReady(silence: silence), precedesWrite: true)
    case .schedulesEviction(let node, let delay):
      return Draft(.schedulesEviction(node: node, delay: delay), machine: node)
    case .evicts(let node, let tolerated):
      return Draft(.evicts(node: node, tolerated: tolerated), machine: node, precedesWrite: true)
    case .cancelsEviction(.taintsRemoved(let node)) where !wasLeaving(object):
      return Draft(.cancelsEviction(node: node))
    case .retries(let error):
      let complaint = Complaint(error)
      guard complaint != .conflict, complaint != .notFound else { return nil }
      return Draft(.failsToReconcile(error: error))
    case .zoneChanged(_, "Normal", _, _, _): return nil
    case .zoneChanged(let zone, _, let notReady, let size, let interval):
      return draft(ofZone: zone, notReady: notReady, size: size, evicts: interval != nil)
    case .suspendsEvictions:
      let phrase = Phrase("stop", "all evictions", because: "no node in any zone is Ready")
      return Draft(.other(phrase, topic: note.summary, isTrouble: false))
    case .resumesEvictions:
      let phrase = Phrase("allow", "evictions again", because: "some nodes are Ready")
      return Draft(.other(phrase, topic: note.summary, isTrouble: false))
    // The first two are told at their writes.
    case .createdReplica, .writesEndpoints, .createsMissing, .repairs, .addsTaint, .removesTaint,
      .assignsPodCIDR, .createsRoute, .initializesNode, .addsShutdownTaint, .removesShutdownTaint,
      .issuesToken, .cancelsEviction, .instanceLookupFailed, .awaitsEmptyNamespace,
      .awaitsDependents, .ensuresLoadBalancer:
      return nil
    case .other(let decision):
      if case StorageDecision.binds(let volume) = decision.base { return draft(binding: volume) }
      return isRoutine(decision) ? nil : draftInOwnWords(action, about: object)
    default: return draftInOwnWords(action, about: object)
    }
  }

  private func draft(ofZone key: String, notReady: Int, size: Int, evicts: Bool) -> Draft {
    // The controller's name for a zone begins with its region.
    let zone = key.split(separator: ":").last.map(String.init) ?? "the zone"
    let phrase =
      notReady == size
      ? Phrase("count", "\(zone) as lost", because: "none of its nodes is Ready")
      : Phrase(
        evicts ? "slow" : "stop", "the evictions in \(zone)",
        because: "\(notReady) of its \(size) nodes are not Ready")
    return Draft(.other(phrase, topic: note.summary, isTrouble: false))
  }

  // MARK: Storage

  /// All that it takes to get a new volume is one step, which is about the pod that needs it.
  private func draft(binding volume: String) -> Draft? {
    guard let claim = note.subject else { return nil }
    let users = world.objects(.pod, in: claim.key.namespace).compactMap(\.pod).filter {
      $0.uses(claim: claim.key)
    }
    let annotations = world.object(.persistentVolume, ObjectKey(name: volume))?.metadata.annotations
    return Draft(
      .bindsVolume(isNew: annotations?[StorageAnnotation.provisionedBy] != nil),
      about: [world.target(users.first?.reference ?? claim)], precedesWrite: true)
  }

  /// Whether another step tells what matters of it.
  private func isRoutine(_ decision: AnyControllerDecision) -> Bool {
    switch decision.base {
    case WorkloadDecision.createdDaemonPod, WorkloadDecision.createdClaim,
      WorkloadDecision.createdRevision, WorkloadDecision.awaitsReady,
      WorkloadDecision.awaitsTermination, StorageDecision.requestsVolume,
      StorageDecision.provisioned, StorageDecision.attaches, StorageDecision.attached,
      StorageDecision.detached, StorageDecision.detaches(_, .unmounted),
      StorageDecision.liftsProtection, StorageDecision.changesPhase(_, "Bound", _),
      StorageDecision.changesPhase(_, "Available", _):
      true
    default: false
    }
  }

  // MARK: Any other decision

  /// Whether its deletion began before this record. The world may be further on by now.
  private func wasLeaving(_ object: APIObject?) -> Bool {
    guard let object, object.metadata.deletionTimestamp != nil else { return false }
    let deletion = world.revisions(of: object.reference).first {
      $0.object?.metadata.uid == object.metadata.uid && $0.object?.metadata.deletionTimestamp != nil
    }
    return deletion?.write.map { $0 < entry.id } ?? true
  }

  /// NEXT gives a step's time, so a wait's length is not in the action.
  private func phrase(ofWait action: Note.ControllerAction, target: String) -> Phrase? {
    guard case .other(let decision) = action else { return nil }
    switch decision.base {
    case WorkloadDecision.backsOff(let failures, _):
      let reason = "it backs off after \(counted(failures, "failed pod"))"
      return Phrase("delay", "the next pod of \(target)", because: reason)
    case AutoscalerDecision.holds(_, let current, let wanted, let span, let evidence):
      let direction = wanted > current ? "up" : "down"
      return Phrase(
        "put", "off scaling \(target) \(direction)", because: "it waits \(span.brief) (\(evidence))"
      )
    default: return nil
    }
  }

  private func draftInOwnWords(_ action: Note.ControllerAction, about object: APIObject?) -> Draft {
    // An autoscaler's own decisions are about its target.
    let scaler: HorizontalPodAutoscaler? = if case .other = action { object?.view() } else { nil }
    let name = scaler?.targetName ?? note.subject?.key.name ?? ""
    let summary = note.summary(calling: name)
    let phrase = phrase(ofWait: action, target: name) ?? Phrase(summary: summary)
    let workload = note.subject.flatMap { $0.kind == .pod ? world.target($0).workload : nil }
    let topic = workload.map { note.summary(calling: $0).filter { !$0.isNumber } } ?? summary
    return Draft(
      .other(phrase, topic: topic, isTrouble: note.kind == .failure),
      precedesWrite: action.precedesWrite)
  }
}

extension Note.ControllerAction {
  /// Whether the decision takes effect only once a write has been committed.
  fileprivate var precedesWrite: Bool {
    switch self {
    case .adopts, .releases, .deletes, .marksUnknown, .finishesDeletion, .dropsMissingOwners,
      .finalizesNamespace, .publishesAddress:
      return true
    case .other(let decision):
      switch decision.base {
      case WorkloadDecision.deletes, WorkloadDecision.completesJob, WorkloadDecision.failsJob,
        AutoscalerDecision.scales, StorageDecision.detaches, StorageDecision.changesPhase:
        return true
      default: return false
      }
    default: return false
    }
  }
}

extension Note {
  /// The summary, with this name for its subject and without the default namespace.
  fileprivate func summary(calling name: String) -> String {
    guard var subject else { return summary }
    // It gives the subject's whole path.
    if case .controller(_, .givesUp) = reason { return summary }
    subject.key.name = name
    if subject.key.namespace == "default" { subject.key.namespace = "" }
    return Note(kind, subject, reason).summary
  }
}
