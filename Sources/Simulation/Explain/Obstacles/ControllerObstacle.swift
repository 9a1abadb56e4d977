import Engine
import Inspection
import KubeAPI

extension Obstacle {
  /// Why a workload's controller does not bring about what is wanted.
  package enum Controller: Sendable, Equatable {
    /// `--controllers` leaves it out.
    case switchedOff(String)
    case playedByUser(PlayedRole)
    /// A program outside the simulation holds the controller manager's Lease.
    case outside(String)
    case generationNotObserved(Int64)
    /// Nothing is in the way of the next pod.
    case aboutToCreate
    case paused(ObjectReference)
    case suspended(ObjectReference)
    case refused(controller: String, ObjectReference, error: String?)
    /// The cause of its last error is gone. `nudge` makes it try again at once.
    case backingOff(controller: String, change: String, nudge: Command?)
    case noNodeForDaemon
    /// A StatefulSet replaces a pod only once it is ready.
    case outdatedPodNotReady(ObjectReference)
    /// With `losesLogs`, the Job has deleted its pod.
    case jobFailed(message: String, lastExit: String?, losesLogs: Bool)
  }
}

extension Obstacle.Controller: ObstacleWords {
  package var short: String {
    switch self {
    case .switchedOff(let name): "\(name) is switched off"
    case .playedByUser(let role): "the \(role.title)'s work waits for you"
    case .outside(let name): "\(name) has yet to act"
    case .generationNotObserved: "its controller has yet to report on the change"
    case .aboutToCreate: "its controller has yet to create a pod"
    case .paused: "the rollout is paused"
    case .suspended: "it is suspended"
    case .refused(let controller, _, let error):
      error.map(Complaint.refusal) ?? "\(controller) fails to reconcile it"
    case .backingOff(_, let change, _): "\(change), but its controller is backing off"
    case .noNodeForDaemon: "no node suits its pods"
    case .outdatedPodNotReady(let pod): "the outdated \(pod.key.name) must be ready to be replaced"
    case .jobFailed(let message, let lastExit, _): lastExit ?? message
    }
  }

  package var long: String {
    switch self {
    case .switchedOff(let name):
      "\(name) is switched off by the controller manager's flag --controllers"
    case .playedByUser(let role): "you have taken the \(role.title)'s place, and it waits for you"
    case .outside(let name):
      "the controller manager is \(name), outside the simulation, and it has yet to act"
    case .generationNotObserved(let generation):
      "the controller has not seen generation \(generation) yet"
    case .aboutToCreate: "its controller has yet to create the next pod"
    case .paused: "the deployment is paused"
    case .suspended: "it is suspended"
    case .refused(let controller, let object, let error):
      "\(controller) fails to reconcile \(object.text)" + (error.map { ": " + $0 } ?? "")
    case .backingOff(let controller, let change, _):
      "\(change), but \(controller) is still backing off"
    case .noNodeForDaemon:
      "no node matches its nodeSelector and affinity and has only taints that it tolerates"
    case .outdatedPodNotReady(let pod):
      "pod \(pod.key.name) has an old template, and is not replaced until it is ready"
    case .jobFailed(let message, let lastExit, _):
      lastExit.map { "\($0) (\(message))" } ?? "its controller reports: " + message
    }
  }

  package var claims: [Claim] {
    switch self {
    case .paused(let object), .suspended(let object), .refused(_, let object, _): [.exists(object)]
    case .outdatedPodNotReady(let pod): [.not(.ready(pod))]
    case .switchedOff, .playedByUser, .outside, .generationNotObserved, .aboutToCreate, .backingOff,
      .noNodeForDaemon, .jobFailed:
      []
    }
  }

  package var advice: Advice? {
    let again = "Fix the cause, then delete the job and create it again"
    return switch self {
    case .switchedOff: "Switch it on again in the controller manager's manifest"
    case .playedByUser: "Do its work, or hand it back"
    case .paused(let deployment): "Resume it with \(deployment.kubectl("rollout", "resume"))"
    case .suspended(let object):
      "Set spec.suspend to false with \(object.patchSpec(#""suspend":false"#))"
    case .backingOff(_, _, let nudge): nudge.map { "Trigger a retry with \($0)" }
    case .outdatedPodNotReady(let pod):
      "If it cannot become ready, delete it with \(pod.kubectl("delete"))"
    case .jobFailed(_, _, losesLogs: false): "\(again)"
    case .jobFailed(_, _, losesLogs: true):
      "With restartPolicy OnFailure, the job deletes its pod and the logs; Never keeps them. \(again)"
    case .outside, .generationNotObserved, .aboutToCreate, .refused, .noNodeForDaemon: nil
    }
  }
}
