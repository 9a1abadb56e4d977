import Basics
import ControllerRuntime
import Inspection
import KubeAPI

/// The words for a pass that is no step of the story: it does nothing, waits, or does something routine.
struct PassWords {

  let pass: Pass
  /// What its subject is called; empty if it has none.
  let name: String

  /// A status comes last.
  private var action: Pass.Action? {
    pass.actions.first { if case .updatesStatus = $0 { false } else { true } } ?? pass.actions.first
  }

  private var isIdle: Bool { action == nil && pass.failure == nil }

  var phrase: Phrase {
    if let failure = pass.failure {
      let isOvertaken = Complaint(failure) == .conflict
      return Phrase(
        "fail", "to reconcile " + name, because: isOvertaken ? "its copy was out of date" : nil)
    }
    return switch action {
    case nil:
      Phrase("do", name.isEmpty ? "nothing" : "nothing about " + name, because: reasonToRest)
    case .updatesStatus(let object)? where object != pass.subject:
      Phrase("update", "the status of " + Self.words(for: object))
    // The kubelet's status manager sends it later.
    case .updatesStatus? where pass.controller == nil: Phrase("note", "a new status for " + name)
    case .updatesStatus(let object)? where object.kind == .replicaSet:
      Phrase("update", "the ReplicaSet's status for " + name)
    case .updatesStatus?: Phrase("update", "the status of " + name)
    case .writes(.create, let object)?: Phrase("create", Self.words(for: object))
    case .writes(.delete, let object)?: Phrase("delete", Self.words(for: object))
    case .writes(.deletecollection, let object)?: Phrase("delete", object.kind.plural)
    case .writes(_, let object)?: Phrase("update", Self.words(for: object))
    case .callsCloud?: Phrase("call", name.isEmpty ? "the cloud" : "the cloud about " + name)
    case .rewritesRules?: Phrase("rewrite", "its rules for " + name)
    case .setsUpPod?: Phrase("begin", "to set up " + name)
    case .startsContainer(let container)?:
      Phrase("begin", "to start the container \(container) in \(name)")
    case .stopsContainer(let container)?: Phrase("stop", "the container \(container) in \(name)")
    case .stopsPod?: Phrase("begin", "to stop " + name)
    }
  }

  func fill(_ decision: inout OpenedDecision, explain: (ControllerWait) -> String) {
    decision.subject = name
    decision.saw = pass.sightings.compactMap(Sight.init).summaries
    decision.facts = []
    decision.comparison = pass.comparison
    if let failure = pass.failure {
      decision.limits = [
        Fact("gets", phrase.reason == nil ? failure : "a conflict with a newer write")
      ]
      return
    }
    if isIdle { decision.outcome = "does nothing" }
    if case .updatesStatus(let object)? = action, object == pass.subject {
      decision.outcome =
        pass.controller == nil ? "only notes a new status" : "only updates the status"
    }
    decision.limits = wait(explain).map { [$0] } ?? []
  }

  /// Nil unless the figures alone show that there is nothing to do.
  private var reasonToRest: String? {
    switch pass.comparison {
    case .count(let count)? where count.bound == .exactly && count.counted == count.wanted:
      "it wants \(count.wanted) and counts \(count.counted)"
    case .time(let patience)? where patience.elapsed < patience.limit:
      Clause(.time(patience))?.text(isPlural: false)
    default: nil
    }
  }

  private func wait(_ explain: (ControllerWait) -> String) -> Fact? {
    switch pass.wait {
    case nil: nil
    case .network?: Fact("waits", "for the node's pod network")
    case .initContainer(let container)?: Fact("waits", "for the init container " + container)
    case .container(let container, let reason)?: Fact("waits", "to start \(container) (\(reason))")
    case .controller(.staleCache)?, .controller(.ownChanges)?:
      isIdle ? Fact("waits", "for its cache to catch up") : nil
    case .controller(.podsNotReady(let pods))?:
      Fact("waits", "for \(counted(pods, "pod")) to become ready")
    case .controller(.replicaSet)?: Fact("waits", "for a ReplicaSet's pods")
    case .controller(.podsRunning(let pods))?:
      Fact("waits", "for \(counted(pods, "pod")) to finish")
    // The figures show these.
    case .controller(.scalingLimited)?, .controller(.stabilizing)?, .controller(.tooFewHealthy)?:
      nil
    case .controller(let reason)?:
      pass.subject.map {
        Fact("notes", explain(ControllerWait(pass.controller ?? "", on: $0, reason)))
      }
    }
  }

  /// An object whose name is generated has none yet.
  private static func words(for object: ObjectReference) -> String {
    object.key.name.isEmpty
      ? "a new " + object.kind.kind : "the \(object.kind.kind) \(object.key.name)"
  }
}
