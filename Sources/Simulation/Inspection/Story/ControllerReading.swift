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
      return Draft(.failsToReconcile(reason: Complaint.refusal(in: error)))
    case .zoneChanged(_, "Normal", _, _, _): return nil
    // The first two are told at their writes.
    case .createdReplica, .writesEndpoints, .createsMissing, .repairs, .addsTaint, .removesTaint,
      .assignsPodCIDR, .createsRoute, .initializesNode, .addsShutdownTaint, .removesShutdownTaint,
      .issuesToken, .cancelsEviction, .instanceLookupFailed, .awaitsEmptyNamespace,
      .awaitsDependents, .ensuresLoadBalancer:
      return nil
    case .other(let decision) where decision.isToldAtWrite: return nil
    default: return draftInOwnWords(action, about: object)
    }
  }

  /// Whether its deletion began before this record. The world may be further on by now.
  private func wasLeaving(_ object: APIObject?) -> Bool {
    guard let object, object.metadata.deletionTimestamp != nil else { return false }
    let deletion = world.revisions(of: object.reference).first {
      $0.object?.metadata.uid == object.metadata.uid && $0.object?.metadata.deletionTimestamp != nil
    }
    return deletion?.write.map { $0 < entry.id } ?? true
  }

  /// NEXT gives a step's time, so a wait's length goes into the reason.
  private func phrase(ofWait action: Note.ControllerAction, target: String) -> Phrase? {
    guard case .other(let decision) = action else { return nil }
    switch decision.base {
    case WorkloadDecision.backsOff(let failures, let delay):
      let reason = "it waits \(delay.brief) after \(counted(failures, "failed pod"))"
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

extension AnyControllerDecision {
  fileprivate var isToldAtWrite: Bool {
    if case .createdDaemonPod? = base as? WorkloadDecision { true } else { false }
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
        AutoscalerDecision.scales, StorageDecision.binds, StorageDecision.attaches,
        StorageDecision.detaches, StorageDecision.changesPhase:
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
