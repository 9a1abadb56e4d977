import Basics
import ControllerRuntime
import Controllers
import KubeAPI
import Kubelet

/// The words for a controller's decision that has no kind of step of its own, from its values.
struct ControllerWording {
  struct Words {
    let phrase: Phrase
    let because: Clause?

    init(_ verb: Verb, _ object: String, because: Clause? = nil) {
      phrase = Phrase(verb, object)
      self.because = because
    }

    /// For an action that one step may do to several objects.
    init(_ verb: Verb, _ slot: Phrase.Slot, because: Clause? = nil) {
      phrase = Phrase(verb, slot: slot)
      self.because = because
    }
  }

  typealias Slot = Phrase.Slot

  let subject: ObjectReference?
  /// The object that the controller was reconciling, if that was recorded.
  let reconciled: APIObject?
  let comparison: Basis.Comparison?

  var name: String { subject?.key.name ?? "" }
  var object: String { "\(subject?.kind.singular ?? "object") \(name)" }

  /// A decision without words of its own is quoted from the trace.
  func words(for action: Note.ControllerAction, quoting note: Note) -> Words {
    words(for: action) ?? Words("record", "\"\(note.summary)\"")
  }

  private func words(for action: Note.ControllerAction) -> Words? {
    switch action {
    case .givesUp(let retries, let error):
      Words("give", "up on \(object) after \(retries) retries", because: Clause(error))
    case .adopts(let owner):
      Words("adopt", Slot(after: " for " + owner), because: Clause("the labels match"))
    case .releases(let owner):
      Words("release", Slot(), because: Clause("the labels no longer match " + owner))
    case .createdReplica: Words("create", Slot())
    case .deletes(let cause): Words("delete", Slot(), because: clause(cause))
    case .scaled(let set, let from, let to, _): Words("scale", "\(set) from \(from) to \(to)")
    case .hashCollision(let set): Words("find", "a hash collision on " + set)
    case .marksUnknown(let silence, _, _):
      Words(
        "mark", "\(name) NotReady",
        because: Clause(
          "its Lease has shown no newer heartbeat for \(silence.wholeSeconds) seconds"))
    case .suspendsEvictions:
      Words(
        "stop", "all evictions for node failures",
        because: Clause("no node that it counts is Ready"))
    case .resumesEvictions: Words("allow", "evictions again", because: Clause("a node is Ready"))
    case .zoneChanged(let zone, _, let notReady, let size, let interval):
      words(forZone: zone, notReady: notReady, size: size, evicts: interval != nil)
    case .nodeMissing(let quarantine):
      Words(
        "wait", "for the missing node " + name,
        because: Clause("its pods are deleted only after " + quarantine.brief))
    case .finishesDeletion:
      Words("allow", Slot("the deletion of "), because: Clause("no blocking dependent is left"))
    case .dropsMissingOwners: Words("remove", Slot("the stale owner references from "))
    case .emptiesNamespace: Words("empty", object)
    case .finalizesNamespace: Words("finalize", Slot(), because: Clause(state: "empty"))
    case .deletesLoadBalancer: Words("delete", "the load balancer of " + name)
    case .publishesAddress(let ip): Words("publish", "address \(ip) of \(name)")
    case .other(let decision): words(forOwn: decision.base)
    // These have kinds of their own, or are no steps.
    case .retries, .deletesReplica, .createsReplicaSet, .schedulesEviction, .evicts,
      .cancelsEviction, .orphans, .writesEndpoints, .createsMissing, .repairs, .addsTaint,
      .removesTaint, .assignsPodCIDR, .awaitsDependents, .awaitsEmptyNamespace, .issuesToken,
      .ensuresLoadBalancer, .createsRoute, .initializesNode, .addsShutdownTaint,
      .removesShutdownTaint, .instanceLookupFailed:
      nil
    }
  }

  private func words(forZone key: String, notReady: Int, size: Int, evicts: Bool) -> Words {
    // The controller's name for a zone begins with its region.
    let zone = key.split(separator: ":").last.map(String.init) ?? "the zone"
    guard notReady < size else {
      return Words("count", "\(zone) as lost", because: Clause("none of its nodes is Ready"))
    }
    return Words(
      evicts ? "slow" : "stop", "\(evicts ? "down " : "")tainting nodes for eviction in \(zone)",
      because: Clause("\(notReady) of its \(size) nodes are not Ready"))
  }

  private func clause(_ cause: Note.DeletionCause) -> Clause {
    switch cause {
    case .instanceGone:
      Clause(one: "its machine no longer exists", several: "their machines no longer exist")
    case .nodeGone: Clause(one: "its node does not exist", several: "each is on a missing node")
    case .nodeOutOfService(let node):
      Clause(state: "terminating on \(node), which is out of service")
    case .neverScheduled: Clause(state: "terminating without a node")
    case .tooManyFinished(let limit): Clause("more than \(limit) pods have finished")
    case .historyLimit(let limit): Clause("history is limited to \(limit)")
    case .accountGone(let account): Clause("the ServiceAccount \(account) does not exist")
    case .ownerDeleted(let owner, true, _): Clause("\(owner) is gone")
    case .ownerDeleted(let owner, false, let policy):
      Clause("\(owner) is being deleted (\(policy))")
    }
  }

  // MARK: The decisions that a controller defines itself

  private func words(forOwn decision: any ControllerDecision) -> Words? {
    switch decision {
    case let own as WorkloadDecision: words(for: own)
    case let own as StorageDecision: words(for: own)
    case let own as NewWait: words(for: own.reason)
    case let own as AutoscalerDecision: words(for: own)
    case let own as Allowance: words(for: own)
    case let own as QuotaCount: words(for: own)
    case let own as EvictionDecision: words(for: own)
    case let own as StaticPodDecision: words(for: own)
    case let own as BootstrapDecision: words(for: own)
    case let own as RoleAggregation:
      Words("give", "\(object) the rules of \(counted(own.sources, "selected role"))")
    case let own as Availability:
      Words(
        "mark", "\(object) as \(own.condition.status == "True" ? "available" : "unavailable")",
        because: Clause(own.condition.message))
    default: nil
    }
  }

  private func words(for allowance: Allowance) -> Words {
    // A budget that expects no pods allows nothing, however many are healthy.
    let addsUp = allowance.allowed == max(allowance.healthy - allowance.desired, 0)
    return Words(
      "allow", "\(counted(allowance.allowed, "eviction")) under budget \(name)",
      because: addsUp ? Clause("\(allowance.healthy) healthy, \(allowance.desired) must stay") : nil
    )
  }

  private func words(for count: QuotaCount) -> Words {
    let shares = count.used.entries.compactMap { used in
      count.hard[used.name].map { "\(used.name) \(used.quantity.text) of \($0.text)" }
    }
    return Words(
      "count", "the usage of quota " + name,
      because: shares.isEmpty ? nil : Clause(shares.joined(separator: ", ")))
  }

  private func words(for decision: EvictionDecision) -> Words {
    switch decision {
    case .pressure(let resource, let available, let threshold):
      Words(
        "detect", "\(resource.condition) on \(name)",
        because: Clause("\(available) free, below \(threshold)"))
    case .relief(let resource):
      Words(
        "clear", "\(resource.condition) on \(name)",
        because: Clause("the shortage has not come back"))
    case .evict(let resource, let node, _, _):
      Words("evict", Slot(), because: Clause("\(node) is low on \(resource.noun)"))
    case .overLimit(_, let limit):
      Words(
        "evict", object,
        because: Clause("it has exceeded a disk limit of \(limit)"))
    }
  }

  private func words(for decision: StaticPodDecision) -> Words {
    switch decision {
    case .added: Words("find", "the manifest of static pod " + name)
    case .started: Words("start", "static pod " + name, because: Clause("its manifest is back"))
    case .stopped:
      Words("stop", "static pod " + name, because: Clause("its manifest is gone or invalid"))
    case .replaced:
      Words("replace", "static pod " + name, because: Clause("its manifest has changed"))
    case .mirrorReplaced: Words("recreate", "mirror pod " + name)
    case .mirrorOutdated:
      Words("delete", "mirror pod " + name, because: Clause("it matches no manifest"))
    case .mirrorRefused(let problem):
      Words("fail", "to create mirror pod " + name, because: Clause(problem))
    }
  }

  private func words(for decision: BootstrapDecision) -> Words {
    switch decision {
    case .signs(0): Words("remove", "the signatures from " + name)
    case .signs(let tokens): Words("sign", "\(name) with \(counted(tokens, "bootstrap token"))")
    case .deletesExpiredToken: Words("delete", object, because: Clause("its token has expired"))
    }
  }
}
