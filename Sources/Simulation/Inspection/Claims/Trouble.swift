import Engine
import KubeAPI

/// Something that is not as it should be. The header and the caption both word it.
package enum Trouble: Sendable, Hashable {
  package enum NodeState: Sendable, Hashable {
    /// It is still marked Ready.
    case off, silent
    case unregistered, notReady
  }

  /// A pod that shows what is wrong with a workload.
  package struct Example: Sendable, Hashable {
    let pod: ObjectKey
    let status: String
    let restarts: Int
  }

  case noQuorum(healthy: Int, of: Int)
  case noAPIServer
  case noLeader(Process.Role)
  case alarm(String)
  case staleCaches
  case nodes([String], NodeState)
  case short(ObjectReference, available: Int, of: Int, Example?)
  case rollingOut(ObjectReference, Example?)
  case unsettled(ObjectReference, String, Example?)
  case pods(Int, Example)
  case noDNS
  /// Bare machines, on which `kubeadm init` has not run.
  case noCluster
  case controlPlaneStarting
  case noPodNetwork
  /// In the words of `World.convergence`.
  case other(String)

  // These can last in a cluster that has converged.
  case requests(Reach)
  case membersDown([String])
  case machinesOff([String])

  /// A few words.
  package var brief: String {
    switch self {
    case .noQuorum: "no quorum"
    case .noAPIServer: "no API server"
    case .noLeader(let role):
      "no \(role == .controllerManager ? "controller" : role.plainName) leader"
    case .alarm(let name): "alarm " + name
    case .staleCaches: "stale caches"
    case .nodes(let names, let state):
      (names.count == 1 ? names[0] : "\(names.count) nodes") + " "
        + [.off: "off but Ready", .silent: "silent but Ready", .unregistered: "not registered"][
          state, default: "NotReady"]
    case .short(let workload, let available, let wanted, _):
      "\(workload.key.name) \(available)/\(wanted) available"
    case .rollingOut(let workload, _): "\(workload.key.name) rolling out"
    case .unsettled(let workload, let state, _): "\(workload.key.name) \(state)"
    case .pods(let count, let example): "\(counted(count, "pod")) \(example.status)"
    case .noDNS: "CoreDNS unavailable"
    case .noCluster: "no cluster yet"
    case .controlPlaneStarting: "no control plane yet"
    case .noPodNetwork: "no pod network"
    case .other(let text): text
    case .requests: "requests fail"
    case .membersDown(let names): counted(names.count, "etcd member") + " down"
    case .machinesOff(let names): (names.count == 1 ? names[0] : "\(names.count) nodes") + " off"
    }
  }

  package var statement: Statement {
    var statement = Statement(sentence, claims)
    statement.isReason = true
    return statement
  }

  private var sentence: String {
    func subject(_ names: [String], _ noun: String = "nodes") -> String {
      names.count == 1 ? names[0] + " is" : "\(names.count) \(noun) are"
    }
    switch self {
    case .noQuorum(let healthy, let voters):
      return "etcd has \(healthy) of \(voters) members and no quorum, so nothing can be written."
    case .noAPIServer: return "No API server is ready and within reach."
    case .noLeader(.etcd): return "etcd has no leader, so writes must wait."
    case .noLeader(.scheduler): return "No scheduler leads, so new pods get no node."
    case .noLeader: return "No controller manager leads, so nothing is repaired."
    case .alarm(let name): return "etcd has raised the alarm \(name) and refuses writes."
    case .staleCaches: return "Components still hold the state from before the restore."
    case .nodes(let names, .off): return "\(subject(names)) off, but still marked Ready."
    case .nodes(let names, .silent): return "\(subject(names)) silent, but still marked Ready."
    case .nodes(let names, .unregistered): return "\(subject(names)) not registered."
    case .nodes(let names, .notReady): return "\(subject(names)) NotReady."
    case .short(let workload, let available, let wanted, let example):
      return
        "\(workload.key.name) has \(available) of \(counted(wanted, "pod")) available\(example?.clause ?? "")."
    case .rollingOut(let workload, let example):
      return "The rollout of \(workload.key.name) is not complete\(example?.clause ?? "")."
    case .unsettled(let workload, let state, let example):
      return "\(workload.key.name) is \(state)\(example?.clause ?? "")."
    case .pods(_, let example): return "The pod \(example.pod.name) \(example.predicate)."
    case .noDNS: return "CoreDNS has no available pod."
    case .noCluster: return "There is no cluster until kubeadm init has run on a master."
    case .controlPlaneStarting:
      return "The control plane is not up yet: the kubelet has to start its pods."
    case .noPodNetwork: return "Nodes stay NotReady until a network add-on has configured them."
    case .other(let text): return "The cluster has not converged: \(text)."
    case .requests(let reach): return reach.sentence
    case .membersDown(let names):
      return names.count == 1
        ? "etcd on \(names[0]) is out of the cluster's reach."
        : "\(names.count) etcd members are out of reach."
    case .machinesOff(let names): return "\(subject(names)) off."
    }
  }

  private var claims: [Claim] {
    switch self {
    case .noQuorum, .alarm, .noCluster: [.not(.writable)]
    case .noAPIServer: [.any([.not(.writable), .not(.serverReady)])]
    case .noLeader(let role): [.not(.leads(role, on: nil))]
    case .nodes(let names, let state):
      names.prefix(3).flatMap { name -> [Claim] in
        let ready = Claim.ready(Claim.node(name))
        return switch state {
        case .off: [ready, .not(.powered(name))]
        case .silent: [ready, .powered(name)]
        case .unregistered: [.not(.exists(Claim.node(name)))]
        case .notReady: [.not(ready)]
        }
      }
    case .short(let workload, let available, let wanted, let example):
      [.available(workload, available, of: wanted)] + (example?.claims ?? [])
    case .rollingOut(let workload, let example):
      [.not(.rolledOut(workload))] + (example?.claims ?? [])
    case .unsettled(_, _, let example): example?.claims ?? []
    case .pods(_, let example): example.claims
    case .other: [.not(.converged)]
    case .requests(let reach): [.requests(reach.target, percent: reach.percent)]
    case .machinesOff(let names): names.prefix(3).map { .not(.powered($0)) }
    case .staleCaches, .noDNS, .membersDown, .controlPlaneStarting, .noPodNetwork: []
    }
  }
}

extension Trouble.Example {
  fileprivate var predicate: String {
    let state =
      switch status {
      case "Running": "is not ready"
      case "Pending", "Terminating": "is " + status
      case "ContainerCreating": "is starting"
      default: "shows " + status
      }
    return state + (restarts > 0 ? " after \(counted(restarts, "restart"))" : "")
  }

  fileprivate var clause: String { ": a pod " + predicate }

  fileprivate var claims: [Claim] {
    [.podStatus(pod, status), .restarts(pod, atLeast: restarts)]
      + (status == "Running" ? [.not(.ready(ObjectReference(.pod, pod)))] : [])
  }
}

extension Reach {
  /// `33% of requests to web fail: they reach a pod that is not listening.`
  package var sentence: String {
    "\(percent == 0 ? "All" : "\(100 - percent)% of") requests to \(target.key.name) fail: \(reason)."
  }

  var reason: String {
    switch failure {
    case .refused: "they reach a pod that is not listening"
    case .noEndpoint: "it has no endpoint"
    case .denied: "a NetworkPolicy drops them"
    case .noAddress: "it has no address"
    case .noBackend: "its Service or port does not exist"
    case .noRules: "kube-proxy has no rule for it"
    default: "they time out"
    }
  }
}
