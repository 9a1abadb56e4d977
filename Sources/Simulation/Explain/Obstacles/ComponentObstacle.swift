import Basics
import ContainerModel
import Engine
import KubeAPI

extension Obstacle {
  /// Why a component's process does not do its work.
  package struct Component: Sendable, Equatable {
    package enum Problem: Sendable, Equatable {
      case machineOff
      case lacksEtcd
      case failedProbe
      case exited(error: String)
      case notRunning(isStarting: Bool, StartWait?)
      case paused
      case noManifest(folder: String)
      // kube-proxy runs only where its DaemonSet puts a pod with its image.
      case noDaemonSet
      case untolerated(taint: String)
      case otherImage(String)
      /// Its kubeconfig names one master, which does not answer.
      case deadEndpoint(address: String, master: String, isPowered: Bool)
      /// It uses only the API server of its own master, which is stopped or not ready.
      case ownServerDown(isRunning: Bool)
      case unheard
      case unreachable

      // What a node's files, or its user, have done. Waiting does not end these.
      case notJoined
      case kubeadmFailed(KubeadmFailure)
      case heldDown
      case manifestShadowed(used: String, ignored: String)
      case manifestRefused(path: String, error: String)
      case fails(error: String, file: String?)
      case cannotDial(error: String)
      /// Its kubeconfig names another authority than the one that has signed the API servers.
      case trustsOtherCluster
    }

    package let role: Process.Role
    package let host: String
    package let problem: Problem
  }
}

extension Obstacle.Component: OneClause {
  package var long: String {
    let name = "\(role.name) on \(host)"
    return switch problem {
    case .machineOff: "\(host) is off"
    case .lacksEtcd: "\(name) cannot run without etcd"
    case .failedProbe: "\(name) has failed its probe"
    case .exited(let error): "\(name) has exited: \(error)"
    case .notRunning(let isStarting, let wait):
      name + (isStarting ? " is not running yet" : " is stopped")
        + (wait.map { ", and starts when " + $0.condition } ?? "")
    case .noDaemonSet: "\(name) does not run, since its DaemonSet does not exist"
    case .untolerated(let taint):
      "\(name) does not run, since its DaemonSet does not tolerate the node's taint \(taint)"
    case .otherImage(let image):
      "\(name) does not run: Orrery does not take its pod's image \(image) for kube-proxy"
    case .noManifest(let folder):
      "\(name) is stopped: its manifest is not in the kubelet's staticPodPath, "
        + (folder.isEmpty ? "which is not set" : folder)
    case .paused: "\(name) is paused"
    case .deadEndpoint(let address, let master, let isPowered):
      "\(name) dials \(address), which is \(master) alone, and that "
        + (isPowered ? "has no API server running" : "is off")
    case .ownServerDown(let isRunning):
      "\(name) uses only its own master's API server, which is not \(isRunning ? "ready" : "running")"
    case .unheard: "\(name) is running, but nothing is heard from it"
    case .unreachable: "\(host) is unreachable"
    case .notJoined: "\(host) is not joined to the cluster: it has no kubelet.conf"
    case .kubeadmFailed(let failure): "\(host) is not joined to the cluster: \(failure.clause)"
    case .heldDown: "\(name) is stopped"
    case .manifestShadowed(let used, let ignored):
      "the kubelet on \(host) runs \(role.name) from \(used), and ignores \(ignored.baseName), "
        + "which names the same pod"
    case .manifestRefused(let path, let error):
      "the kubelet on \(host) refuses \(path): \(error.trimmingPrefix(path + ": "))"
    case .fails(let error, _): "\(name) fails: \(error)"
    case .cannotDial(let error): "\(name) cannot reach an API server: \(error)"
    case .trustsOtherCluster:
      "\(name) has the kubeconfig of another cluster, and rejects the API server's certificate "
        + "as signed by an unknown authority"
    }
  }

  package var advice: Advice? {
    let logIn = "Log in to \(host)"
    return switch problem {
    case .notJoined:
      "Join it with kubeadm join; kubeadm token create --print-join-command has the line"
    case .heldDown:
      "Start it with \(Command.onNode(host, script: "systemctl enable --now \(role.name)"))"
    case .manifestShadowed(let used, _):
      "Move it out of the folder with \(Command.onNode(host, script: ShellWords.line(["mv", used, "/root/"])))"
    case .manifestRefused: "\(logIn) and correct that file"
    case .fails(_, let file):
      "\(logIn) and correct \(file ?? "the files that systemctl cat kubelet names")"
    case .trustsOtherCluster: "\(logIn), run kubeadm reset, and join it to this cluster"
    case .cannotDial: "\(logIn), correct its kubeconfig in /etc/kubernetes, and restart it"
    case .machineOff, .noDaemonSet, .untolerated, .otherImage, .lacksEtcd, .failedProbe, .exited,
      .notRunning, .noManifest, .paused, .deadEndpoint, .ownServerDown,
      .unheard, .unreachable, .kubeadmFailed:
      nil
    }
  }
}

extension [Obstacle.Component]: OneClause, ObstacleWords {
  package var long: String { map(\.long).joined(separator: ", and ") }
}

extension KubeadmFailure {
  fileprivate var clause: String {
    let longestQuote = 320
    let place = phase.map { " in its phase " + $0 } ?? ""
    let quote = message.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    return "kubeadm \(command.rawValue) failed\(place): \(quote.clipped(to: longestQuote))"
  }
}
