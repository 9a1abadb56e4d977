import Basics
import Engine
import Inspection
import KubeAPI
import KubeScheduler

extension Obstacle {
  /// Why a pod has no node.
  package enum Scheduling: Sendable, Equatable {
    case otherScheduler(String)
    /// A program outside the simulation holds the scheduler's Lease.
    case outsideScheduler(String)
    case playedByUser
    case mayNotBind
    case notQueued
    /// The scheduler's watch of pods has ended, and it has not started another.
    case unwatched
    case gated(String)
    case queued
    case binding(node: String)
    case awaitsVictims(node: String)
    /// The clause says by whom, and the rejection why it finds no other node.
    case preempted(clause: String, Rejection)
    case unschedulable(Rejection)
  }

  /// The scheduler's verdict that matters.
  package enum Rejection: Sendable, Equatable {
    case noNodes
    case noNodeWithLabels(String)
    case volumeOutOfReach(claim: String, place: String, selector: String?)
    case closest(ClosestNode)
  }

  /// The node that came closest to fitting.
  package struct ClosestNode: Sendable, Equatable {
    package enum Problem: Sendable, Equatable {
      /// With `isOnly`, it would fit without the cordon.
      case cordon(isOnly: Bool)
      case taint(String)
      case lacks(resource: String)
      case labels(String)
      /// A pod of this Deployment's old template holds what the new one needs.
      case oldPod(of: ObjectReference)
      case other
    }

    /// Why the pod has few nodes to choose from.
    package enum Limit: Sendable, Equatable {
      case selector(String)
      case affinity
      case volume(claim: String, place: String)
    }

    package let name: String
    package let problem: Problem
    /// The scheduler's own words.
    package let reasons: String
    package let limit: Limit?
    package var objection: Objection? = nil
    /// The masters that have the labels too, and the control plane's taint.
    package var barredMasters: [String] = []
    /// Where the pods are that its affinity follows, as `Terminating on worker-2`.
    package var followedPods: String = ""
  }
}

extension Obstacle.Scheduling: ObstacleWords {
  package var short: String {
    switch self {
    case .otherScheduler(let name): "no scheduler here is named \(name)"
    case .outsideScheduler(let name): "a pod waits for \(name) to choose a node"
    case .playedByUser: "a pod waits for you to choose a node"
    case .mayNotBind: long
    case .notQueued, .queued: "it waits for the scheduler"
    case .unwatched: "the scheduler is not watching pods yet"
    case .binding: "the scheduler is placing a pod"
    case .gated: "a pod has a scheduling gate"
    case .awaitsVictims(let node): "a pod waits for those that it preempted on \(node) to stop"
    case .preempted(_, let rejection): "a pod was preempted, and \(rejection.short)"
    case .unschedulable(let rejection): rejection.short
    }
  }

  package var long: String {
    switch self {
    case .otherScheduler(let name): "the pod asks for the scheduler \(name), and none has that name"
    case .outsideScheduler(let name):
      "the scheduler is \(name), outside the simulation, and it has not bound the pod"
    case .playedByUser: "you have taken the scheduler's place, and have not bound the pod"
    case .mayNotBind: "RBAC does not allow the scheduler to bind the pod"
    case .notQueued: "the pod has not reached the scheduler's queue"
    case .unwatched:
      "the scheduler's watch of pods has not come back, so it has not heard of the pod"
    case .gated(let gate): "the pod is gated: \(gate)"
    case .queued: "the pod is waiting its turn in the scheduler's queue"
    case .binding(let node): "the scheduler has chosen \(node), and has yet to bind the pod"
    case .awaitsVictims(let node):
      "the pod is waiting for the lower-priority pods that it preempted on \(node) to terminate"
    case .preempted(let clause, let rejection): "\(clause), and now \(rejection.long)"
    case .unschedulable(let rejection): rejection.long
    }
  }

  package var claims: [Claim] { [.unscheduled(atLeast: 1)] }

  package var advice: Advice? {
    switch self {
    case .otherScheduler: "Name a scheduler that exists, or bind the pod yourself"
    case .playedByUser: "Bind the pod, or hand the work back"
    case .outsideScheduler, .mayNotBind, .notQueued, .unwatched, .queued, .binding,
      .awaitsVictims:
      nil
    case .gated: "Remove its scheduling gates, or wait for any preemption to finish"
    case .preempted:
      "Make room for both, or give the pod a priorityClassName that is higher still"
    case .unschedulable(let rejection): rejection.advice
    }
  }
}

extension Obstacle.Rejection {
  fileprivate var short: String {
    switch self {
    case .noNodes: "there is no node"
    case .noNodeWithLabels(let labels): "no node has \(labels)"
    case .volumeOutOfReach(let claim, _, _): "no suitable node can reach the volume of \(claim)"
    case .closest(let node): node.short
    }
  }

  fileprivate var long: String {
    switch self {
    case .noNodes: "no node is available"
    case .noNodeWithLabels(let labels): "the pod needs \(labels); no node has it"
    case .volumeOutOfReach(let claim, let place, let selector?):
      "the volume of claim \(claim) is \(place), but the pod's nodeSelector \(selector) matches no node there"
    case .volumeOutOfReach(let claim, let place, nil):
      "the volume of claim \(claim) is \(place), where the pod has no node to run on"
    case .closest(let node): node.long
    }
  }

  fileprivate var advice: Advice? {
    switch self {
    case .noNodes, .volumeOutOfReach: nil
    case .noNodeWithLabels: "Label a node, or change the pod"
    case .closest(let node): node.advice
    }
  }
}

extension Obstacle.ClosestNode {
  fileprivate var short: String {
    switch problem {
    case .cordon: "no node fits, and \(name) is cordoned"
    case .taint(let taint): "no node fits, and \(name) has the taint \(taint)"
    case .lacks(let resource): "no suitable node has enough \(resource)"
    case .labels(let labels): "no node has \(labels)"
    case .oldPod: "an old pod is in the way"
    case .other: "no node fits (\(name): \(reasons))"
    }
  }

  fileprivate var long: String {
    verdict + (objection.map { "; " + $0.clause(about: name) } ?? "")
      + (followedPods.isEmpty ? "" : ", " + followedPods)
  }

  /// The scheduler's own words do not name a taint.
  private var grounds: String {
    guard case .taint(let taint) = problem else { return reasons }
    return "\(name) has the untolerated taint \(taint)"
  }

  private var verdict: String {
    let state =
      if case .cordon = problem { "is cordoned" } else { "does not fit the pod: \(grounds)" }
    let verb = barredMasters.count == 1 ? "has" : "have"
    let masters =
      barredMasters.isEmpty ? "" : ", and \(barredMasters.listed) \(verb) the control plane's taint"
    return switch limit {
    case nil: "no node fits the pod: \(grounds)"
    case .selector(let labels)?: "no node with \(labels) fits the pod: \(grounds)" + masters
    case .affinity?: "the pod can run only on \(name), and \(name) \(state)"
    case .volume(let claim, let place)?:
      "the volume of claim \(claim) is \(place), and \(name) \(state)"
    }
  }

  fileprivate var advice: Advice? {
    func oldPodsFirst(in rollout: ObjectReference) -> Command {
      let field = rollout.kind == .daemonSet ? "updateStrategy" : "strategy"
      return rollout.patchSpec(#""\#(field)":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":1}}"#)
    }
    if case .skew(_, _, _, .emptiest(_, _, isTainted: true))? = objection {
      return "Set the constraint's nodeTaintsPolicy to Honor, so that such nodes do not count"
    }
    return switch problem {
    case .cordon(isOnly: true): "Uncordon \(name) with \(Command.kubectl(["uncordon", name]))"
    case .lacks: "Make room on a node, or request less"
    case .labels: "Label a node, or change the pod"
    case .oldPod(let rollout):
      "An old pod is in the way; let it go first with \(oldPodsFirst(in: rollout))"
    case .cordon(isOnly: false), .taint, .other: nil
    }
  }
}

extension Objection {
  fileprivate func clause(about node: String) -> String {
    switch self {
    case .portInUse(let port, let holder):
      "pod \(holder.name) holds the hostPort \(port) on \(node)"
    case .missingTopologyKey(let key): "\(node) has no label \(key)"
    case .affinity(let term, let namespaces):
      "its affinity needs a pod with \(term.selector) \(term.place(near: node)), and there is none"
        + (namespaces.isEmpty ? "" : " in namespace " + namespaces.joined(separator: " or "))
    case .affinityElsewhere(let term, let pods):
      "its affinity keeps it near a pod with \(term.selector), and there "
        + "\(pods.count == 1 ? "is" : "are") only \(pods.map(\.name).listed(limit: 2))"
    case .antiAffinity(let term, let other):
      "its anti-affinity avoids pods with \(term.selector), and pod \(other.name) is "
        + term.place(near: node)
    case .existingAntiAffinity(let term, let other):
      "the anti-affinity of pod \(other.name) allows no pod with \(term.selector) "
        + term.place(near: node)
    case .skew(let domain, let pods, let maxSkew, .emptiest(let emptiest, let least, let isTainted)):
      "\(domain) has \(counted(pods, "such pod")) and \(emptiest) has \(least), with maxSkew \(maxSkew)"
        + (isTainted
          ? ", and \(emptiest) counts although the pod does not tolerate its taint (nodeTaintsPolicy)"
          : "")
    case .skew(_, _, let maxSkew, .missingDomains(let domains, let needed)):
      "with \(domains) of \(needed) domains (minDomains), each may hold only \(counted(maxSkew, "such pod"))"
    }
  }
}

extension Objection.Term {
  fileprivate func place(near node: String) -> String {
    topologyKey == "kubernetes.io/hostname" ? "on \(node)" : "in the \(topologyKey) of \(node)"
  }
}
