import Basics
import Controllers
import Engine
import KubeAPI

// The controllers' decisions. Each says itself whether it is a step, and when.
extension RecordReading {
  func outcome(of action: Note.ControllerAction, by controller: String) -> Outcome {
    // It only mirrors the EndpointSlices.
    guard controller != "endpoints-controller", !isIdle(action) else { return .housekeeping }
    // No write to a Lease is read, so the decision would seem never to be stored.
    guard note.subject?.kind != .lease else { return .housekeeping }
    // The writes to the dependents tell it.
    if case .orphans = action { return .partOfStep }
    let awaited: AwaitedWrite?
    switch action.telling {
    case .housekeeping: return .housekeeping
    case .afterWrite: return .partOfStep
    case .atOnce: awaited = nil
    case .atWrite: awaited = .object
    case .atStatusWrite: awaited = .status
    }
    var draft = draft(of: action)
    // The kubelet acts first, and reports it later.
    draft.awaits = process?.role == .kubelet ? nil : awaited
    return .step(draft)
  }

  /// For a decision that is noted only after its write.
  func draft(carryingOut action: Note.ControllerAction) -> Draft {
    let decision = Note(
      .decision, note.subject, .controller(motive?.controller ?? "", action), basis: motive?.basis)
    var draft = draftInOwnWords(action, decision)
    draft.decision = decision
    return draft
  }

  /// Whether nothing comes of it.
  private func isIdle(_ action: Note.ControllerAction) -> Bool {
    var isLeaving: Bool { note.subject.flatMap { objects[$0] }?.metadata.deletionTimestamp != nil }
    return switch action {
    case .schedulesEviction, .evicts, .cancelsEviction(.taintsRemoved): isLeaving
    case .cancelsEviction, .zoneChanged(_, "Normal", _, _, _): true
    case .retries(let error): Complaint(error) == .conflict || Complaint(error) == .notFound
    default: false
    }
  }

  /// Any decision that has no kind of its own is told in its controller's words.
  private func draft(of action: Note.ControllerAction) -> Draft {
    let isAboutPod = note.subject?.kind == .pod
    switch action {
    case .createsReplicaSet: return Draft(.createsReplicaSet, comparing: compared)
    case .releases where isAboutPod:
      return Draft(
        .releasesPod, because: selector.map { Clause("the labels no longer match " + $0) })
    case .adopts where isAboutPod:
      return Draft(.adoptsPod, because: selector.map { Clause("the labels match " + $0) })
    case .deletesReplica:
      let version = note.subject.flatMap(objects.version(ofPod:))
      return Draft(
        .deletesPod, comparing: compared, because: compared.flatMap { Clause($0, version: version) }
      )
    case .marksUnknown(_, _, clockLag: nil): return Draft(.marksNotReady, comparing: compared)
    case .schedulesEviction(let node, _):
      return Draft(.schedulesEviction(node: node), comparing: compared, machine: node)
    case .evicts(let node, _): return Draft(.evicts(node: node), comparing: compared, machine: node)
    case .cancelsEviction(.taintsRemoved(let node)):
      return Draft(.cancelsEviction(node: node), because: Clause("the taint is gone from \(node)"))
    case .retries(let error): return Draft(.failsToReconcile(error: error), comparing: compared)
    case .zoneChanged(let zone, _, let notReady, let size, let interval):
      return draft(ofZone: zone, notReady: notReady, size: size, evicts: interval != nil)
    case .suspendsEvictions:
      let phrase = Phrase("stop", "all evictions", because: "no node in any zone is Ready")
      return Draft(.other(phrase, topic: note.summary, isTrouble: false))
    case .resumesEvictions:
      let phrase = Phrase("allow", "evictions again", because: "some nodes are Ready")
      return Draft(.other(phrase, topic: note.summary, isTrouble: false))
    case .other(let decision):
      if case StorageDecision.binds = decision.base { return draftOfBinding() }
      return draftInOwnWords(action, note)
    default: return draftInOwnWords(action, note)
    }
  }

  /// The labels by which the object that is being reconciled selects its pods.
  private var selector: String? {
    let labels = motive?.reconciled?.workload?.selector?.matchLabels.withoutAutomaticLabels
    return labels.flatMap { $0.isEmpty ? nil : $0.text }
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

  /// It is about the pod that needs the volume, if there is one.
  private func draftOfBinding() -> Draft {
    guard let claim = note.subject else { return Draft(.bindsVolume) }
    let user = objects.all(.pod, in: claim.key.namespace).first {
      $0.pod?.uses(claim: claim.key) == true
    }
    return Draft(
      .bindsVolume, about: [objects.target(user?.reference ?? claim)], comparing: compared)
  }

  // MARK: Any other decision

  /// Where the record says too much. NEXT gives a step's time, so a wait's length is not in the action.
  private func shortPhrase(of action: Note.ControllerAction, target: String) -> Phrase? {
    guard case .other(let decision) = action else { return nil }
    switch decision.base {
    case WorkloadDecision.createdClaim: return Phrase(summary: "created claim " + target)
    case WorkloadDecision.backsOff(let failures, _, _):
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

  private func draftInOwnWords(_ action: Note.ControllerAction, _ decision: Note) -> Draft {
    let subject = decision.subject
    // An autoscaler's own decisions are about its target.
    let scaler: HorizontalPodAutoscaler? = subject.flatMap { objects[$0] }?.view()
    let name = (action.isControllersOwn ? scaler?.targetName : nil) ?? subject?.key.name ?? ""
    let summary = decision.summary(calling: name)
    let phrase = shortPhrase(of: action, target: name) ?? Phrase(summary: summary)
    let workload = subject.flatMap { $0.kind == .pod ? objects.target($0).workload : nil }
    let topic = workload.map { decision.summary(calling: $0).filter { !$0.isNumber } } ?? summary
    var draft = Draft(.other(phrase, topic: topic, isTrouble: decision.kind == .failure))
    draft.comparison = action.comparison(among: compared)
    return draft
  }
}

extension Note.ControllerAction {
  fileprivate var isControllersOwn: Bool { if case .other = self { true } else { false } }

  /// A workload's controller notes its count of pods with each decision, whatever has made it act.
  fileprivate func comparison(among recorded: Basis.Comparison?) -> Basis.Comparison? {
    guard case .other(let decision) = self, let own = decision.base as? WorkloadDecision else {
      return recorded
    }
    return switch own {
    case .completesJob, .backsOff, .deletes(.expired): recorded
    default: nil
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
