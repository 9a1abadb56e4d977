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
    case .createsReplicaSet(_, let replicas):
      return Draft(.createsReplicaSet(Step.NewReplicaSet(replicas: replicas)), comparing: compared)
    case .releases where isAboutPod:
      return Draft(.releasesPod, because: Clause("the labels no longer match " + unmatched))
    case .adopts where isAboutPod:
      return Draft(.adoptsPod, because: selector.map { Clause("the labels match " + $0.text) })
    case .deletesReplica:
      let version = note.subject.flatMap(objects.version(ofPod:))
      return Draft(
        .deletesPod, comparing: compared, because: compared.flatMap { Clause($0, version: version) }
      )
    case .marksUnknown(_, _, clockLag: nil):
      var draft = Draft(.marksNotReady, comparing: compared)
      if let lack = lacked?.ofKubelet { draft.because = draft.because?.adding(lack) }
      return draft
    case .schedulesEviction(let node, _):
      return Draft(.schedulesEviction(node: node), comparing: compared, machine: node)
    case .evicts(let node, _): return Draft(.evicts(node: node), comparing: compared, machine: node)
    case .cancelsEviction(.taintsRemoved(let node)):
      return Draft(.cancelsEviction(node: node), because: Clause("the taint is gone from \(node)"))
    case .retries(let error): return Draft(.failsToReconcile(error: error), comparing: compared)
    case .other(let decision):
      if case StorageDecision.binds = decision.base { return draftOfBinding() }
      return draftInOwnWords(action, note)
    default: return draftInOwnWords(action, note)
    }
  }

  /// The labels by which the object that is being reconciled selects its pods.
  private var selector: StringMap? {
    let labels = motive?.reconciled?.workload?.selector?.matchLabels.withoutAutomaticLabels
    return labels.flatMap { $0.isEmpty ? nil : $0 }
  }

  /// The selector may also have expressions, and labels that a controller has added.
  private var unmatched: String {
    guard let selector, let pod = note.subject.flatMap({ objects[$0] }),
      !selector.isSubset(of: pod.metadata.labels)
    else { return "its selector" }
    return selector.text
  }

  /// It is about the pod that needs the volume, if there is one.
  private func draftOfBinding() -> Draft {
    guard let claim = note.subject else { return Draft(.bindsVolume) }
    // No pod can start with a claim that is being deleted.
    let isUsable = objects[claim]?.metadata.deletionTimestamp == nil
    let user = objects.all(.pod, in: claim.key.namespace).first {
      isUsable && $0.pod?.uses(claim: claim.key) == true
    }
    return Draft(
      .bindsVolume, about: [objects.target(user?.reference ?? claim)], comparing: compared)
  }

  // MARK: Any other decision

  private func draftInOwnWords(_ action: Note.ControllerAction, _ decision: Note) -> Draft {
    let reconciled = motive?.reconciled ?? decision.subject.flatMap { objects[$0] }
    let wording = ControllerWording(
      subject: decision.subject, reconciled: reconciled, comparison: compared)
    let words = wording.words(for: action, quoting: decision)
    var draft = Draft(
      saying: words.phrase, because: words.because, isTrouble: decision.kind == .failure)
    draft.comparison = action.comparison(among: compared)
    return draft
  }
}

extension Note.ControllerAction {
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
