import APIServer
import Branching
import ControllerRuntime
import Engine
import Inspection
import KubeAPI

/// Who sends a write, and with which verb, in a cluster that kubeadm has set up.
///
/// The engine trusts its own components, so their requests have no credentials. The API server is
/// asked what it would decide if they had.
struct WriteSender {
  /// For the start of a sentence.
  let name: String
  private(set) var verb: APIRequest.Verb
  /// Nil if authentication has failed, or the request has reached no API server.
  private(set) var user: String?
  /// The account's name in kube-system, if a controller calls with one.
  private(set) var account: String?
  /// Nil for an add-on, whose roles are not part of the cluster.
  private(set) var decision: AccessDecision?
  /// Whether the engine has enforced the decision.
  private(set) var isEnforced: Bool = true

  /// The accounts that do not have their controller's name (`cmd/kube-controller-manager/app`).
  private static let accounts: [String: String] = [
    "daemonset-controller": "daemon-set-controller", "endpoints-controller": "endpoint-controller",
    "endpointslice-mirroring-controller": "endpointslicemirroring-controller",
    "garbage-collector-controller": "generic-garbage-collector",
    "pod-garbage-collector-controller": "pod-garbage-collector",
    "node-lifecycle-controller": "node-controller", "node-ipam-controller": "node-controller",
    "taint-eviction-controller": "node-controller",
    "persistentvolume-controller": "persistent-volume-binder",
    "serviceaccount-controller": "service-account-controller",
    "root-ca-certificate-publisher-controller": "root-ca-cert-publisher",
    "bootstrap-signer-controller": "bootstrap-signer", "token-cleaner-controller": "token-cleaner",
  ]
  /// It cannot have a token of its own, so it calls as the controller manager.
  private static let tokenController: String = "serviceaccount-token-controller"
  /// These are no part of a real controller manager.
  private static let addOns: [String] = [
    "ingress-controller", "gateway-controller", "apiservice-availability-controller",
  ]

  init(_ replay: RequestReplay, from pod: ObjectKey?) {
    let request = replay.request
    let world = replay.moments[0].world
    let process = world.processes[replay.client]
    let controller = world.controller(calling: replay.id, in: process)
    name = Self.name(of: replay, controller: controller, pod: pod)
    verb = request.verb
    user = replay.audit?.user
    decision = replay.audit?.authorization
    guard process.role != .user, request.credentials == nil else { return }
    if Self.isPatched(replay, by: process.role, controller) { verb = .patch }
    let isRefused = decision?.isAllowed == false && replay.answer?.refusal == decision?.refusal
    guard !isRefused, let server = replay.server else { return }
    isEnforced = false
    decision = nil
    guard process.role != .cloudControllerManager, !Self.addOns.contains(controller ?? "") else {
      return
    }
    var identity = UserInfo(name: request.user)
    if process.role == .kubelet { identity.groups = ["system:nodes"] }
    if let controller, controller != Self.tokenController {
      let own = Self.accounts[controller] ?? controller
      account = own
      identity = UserInfo(serviceAccount: ObjectKey(namespace: "kube-system", name: own))
    }
    var access = AccessAttributes(request)
    if verb != request.verb { access.verb = verb.rawValue }
    user = identity.name
    decision = world.apiServers[world.processes[server].index].auditedDecision(
      on: access, by: identity)
  }

  private static func name(of replay: RequestReplay, controller: String?, pod: ObjectKey?) -> String
  {
    let world = replay.moments[0].world
    let role = world.processes[replay.client].role
    if let pod { return "\(replay.request.clientName) in the pod \(pod.name)" }
    guard role != .user else { return replay.request.clientName }
    let actor = controller.map(Actor.init(controller:)) ?? Actor(role)
    return "\(actor.subject) on \(world.hostName(of: replay.client))"
  }

  /// The simulated components often send a whole object, where the real ones send what has changed.
  private static func isPatched(
    _ replay: RequestReplay, by role: Process.Role, _ controller: String?
  ) -> Bool {
    let request = replay.request
    guard request.verb == .update else { return false }
    if role == .kubelet { return request.subresource == .status }
    switch controller {
    case "attachdetach-controller", "cloud-node-lifecycle-controller", "csi-attacher",
      "garbage-collector-controller", "node-route-controller", "pod-garbage-collector-controller",
      "service-lb-controller":
      return true
    case "cloud-node-controller": return request.subresource == .status
    default:
      // An owner adopts or releases an object with a patch (`ControllerRefManager`).
      guard [.pod, .replicaSet].contains(request.kind), let change = replay.audit?.change,
        let before = change.before, let after = change.after
      else { return false }
      return before.metadata.controller?.uid != after.metadata.controller?.uid
    }
  }
}

extension World {
  fileprivate func controller(calling request: RequestID, in process: Process) -> String? {
    switch process.role {
    case .controllerManager: controllerManagers[process.index].host.controller(calling: request)
    case .cloudControllerManager:
      cloudControllerManagers[process.index].host.controller(calling: request)
    default: nil
    }
  }
}

extension RequestReplay {
  /// Nil if none has come.
  var answer: APIResponse? {
    for moment in moments {
      if case .answered(let answer) = moment.event { return answer }
    }
    return nil
  }
}
