import Engine
import Inspection
import KubeAPI

extension Obstacle {
  /// Why a pod that has a node is not running and ready.
  package enum Pod: Sendable, Equatable {
    case beingDeleted
    case noSuchMachine(String)
    /// Its kubelet or its container runtime is down.
    case processDown(Component)
    /// Its containers are well, but its kubelet's reports do not arrive.
    case unheard(node: String)
    case notReceived(node: String)
    case evictedForItsLimit(node: String, message: String)
    case evictedForShortage(node: String)
    case finished(status: PodSummary.Status)
    case noNetwork(problem: String)
    case noSandbox(error: String)
    case mountFails(error: String)
    case cannotStop(error: String)
    /// With the message of its condition Ready.
    case readinessGate(message: String)
    case container(String, ContainerProblem)
    /// One container has done its work, and another keeps the pod from finishing.
    case outlived(running: String, finished: String)
    case statusLags(hasFinished: Bool)
  }

  package enum ContainerProblem: Sendable, Equatable {
    case notCreated
    case cannotPull(image: String)
    /// With the reason and the message of its status.
    case waiting(reason: String, message: String)
    case keepsExiting
    case exited(code: Int, reason: String)
    case killedByLiveness
    case failsProbe(kind: String, port: String?)
    case initializing
    case notReady
  }
}

extension Obstacle.Pod: ObstacleWords {
  package var short: String {
    switch self {
    case .beingDeleted: "the pod is being deleted"
    case .noSuchMachine(let name): "there is no machine named \(name)"
    case .processDown(let process): process.long
    case .unheard(let node): "a pod still runs on \(node), whose reports do not arrive"
    case .notReceived: "a pod is starting"
    case .evictedForItsLimit: "a pod was evicted for exceeding its limit"
    case .evictedForShortage(let node): "\(node) ran short, and evicted a pod"
    case .finished(let status) where Complaint.isRejection(status.text):
      "a kubelet has rejected a pod"
    case .finished(let status): "a pod has finished (\(status))"
    case .noNetwork: "a pod's node has no pod network"
    case .noSandbox: "a pod's sandbox cannot be created"
    case .cannotStop: "a container cannot be stopped"
    case .readinessGate: "a pod waits for its readiness gate"
    case .mountFails(let error): "a volume failed to mount at the last try (\(error))"
    case .container(let name, let problem): problem.short(container: name)
    case .outlived: long
    case .statusLags: "the stored status has yet to catch up"
    }
  }

  package var long: String {
    switch self {
    case .beingDeleted: "the pod is being deleted"
    case .noSuchMachine(let name): "there is no machine named \(name)"
    case .processDown(let process): "\(process.long), so the pod cannot be started or checked"
    case .unheard(let node):
      "the pod still runs on \(node), but the API server does not hear from its kubelet"
    case .notReceived(let node): "the kubelet on \(node) has not received the pod"
    case .evictedForItsLimit(let node, let message):
      "the kubelet on \(node) evicted the pod: \(message)"
    case .evictedForShortage(let node): "the kubelet on \(node) evicted the pod"
    case .finished(let status): "the pod has finished with status \(status)"
    case .noNetwork(let problem): "the kubelet starts no pod without a pod network: \(problem)"
    case .noSandbox(let error): "the kubelet cannot create the pod's sandbox: \(error)"
    case .cannotStop(let error): "the kubelet cannot stop a container: \(error)"
    case .readinessGate(let message):
      "the containers are ready, but a readiness gate is not met (\(message))"
    case .mountFails(let error): "the kubelet cannot mount a volume: \(error)"
    case .container(let name, let problem): "the container \(name) \(problem.predicate)"
    case .outlived(let running, let finished):
      "the container \(running) is still running, although \(finished) has finished"
    case .statusLags(let hasFinished):
      "the containers \(hasFinished ? "have finished" : "are ready"), but the pod's status does not say so yet"
    }
  }

  package var claims: [Claim] {
    switch self {
    case .unheard(let node): [.powered(node)]
    case .container(let name, _), .outlived(let name, _): [.unreadyContainer(name)]
    case .noSuchMachine(let name): [.not(.powered(name))]
    case .processDown, .notReceived, .evictedForItsLimit, .evictedForShortage,
      .finished, .mountFails, .statusLags, .beingDeleted, .noNetwork,
      .noSandbox, .cannotStop, .readinessGate:
      []
    }
  }

  package var advice: Advice? {
    switch self {
    case .noSuchMachine: "Recreate the pod with a valid nodeName"
    case .evictedForItsLimit: "Raise that limit, or let the program write less"
    case .evictedForShortage: "Free the node's memory or disk, and request what the pod really uses"
    case .finished(let status) where Complaint.isRejection(status.text): nil
    case .finished: "Recreate it to run it again"
    case .outlived(let running, _):
      "If \(running) never exits, make it a sidecar: move it to initContainers with restartPolicy: Always"
    case .container(_, .killedByLiveness):
      "If the program only needs longer to start, give it a startupProbe; otherwise correct the probe"
    case .readinessGate: "Run the controller that sets that condition, or remove the gate"
    case .processDown, .unheard, .notReceived, .mountFails, .container, .statusLags, .beingDeleted,
      .noNetwork, .noSandbox, .cannotStop:
      nil
    }
  }
}

extension Obstacle.ContainerProblem {
  fileprivate func short(container: String) -> String {
    switch self {
    case .notCreated, .waiting("ContainerCreating", _), .waiting("PodInitializing", _):
      "a pod is starting"
    case .cannotPull(let image): "the image \(image) cannot be pulled"
    // The message stays until the kubelet tries again, even if its cause has gone.
    case .waiting("CreateContainerConfigError", let message): message + " at the last try"
    case .waiting(let reason, let message): message.isEmpty ? "a pod shows " + reason : message
    case .killedByLiveness: "\(container) has failed its liveness probe"
    case .failsProbe(let kind, let port):
      "\(container) fails its \(kind) probe" + (port.map { " on port " + $0 } ?? "")
    case .keepsExiting, .exited, .initializing, .notReady: "the container \(container) \(predicate)"
    }
  }

  fileprivate var predicate: String {
    switch self {
    case .notCreated: "has not been created yet"
    case .cannotPull: "cannot pull its image (ImagePullBackOff)"
    case .waiting(let reason, _): "is waiting (\(reason))"
    case .keepsExiting: "keeps exiting (CrashLoopBackOff)"
    case .exited(let code, let reason): "exited with code \(code) (\(reason))"
    case .killedByLiveness: "was killed for failing its liveness probe"
    case .failsProbe: "is failing a probe"
    case .initializing: "(an init container) is still running"
    case .notReady: "is not ready yet"
    }
  }
}
