import Basics
import Engine
import KubeAPI

/// What a node's files, or its user, have done to a process. Waiting does not end it.
struct Misconfiguration {
  /// A clause, with the process's own error.
  let problem: String
  let advice: String
}

extension World {
  func misconfiguration(of process: Process) -> Misconfiguration? {
    let host = hosts[process.host]
    guard host.isPowered, let node = nodes[host.id] else { return nil }
    let (role, launch) = (process.role.name, node.launches[process.id])
    let (subject, logIn) = ("\(role) on \(host.name)", "Log in to \(host.name)")
    if process.isHeldDown {
      guard suppressor(of: process) == nil else { return nil }
      return Misconfiguration(
        problem: "\(subject) is stopped", advice: "\(logIn) and run systemctl start \(role)")
    }
    let file = node.manifests.last { $0.component == role }?.path
    if process.isStaticPod, file == nil {
      guard let broken = node.manifests.first(where: { $0.pod == nil && $0.path.contains(role) })
      else { return nil }
      return Misconfiguration(
        problem: "the kubelet on \(host.name) cannot parse \(broken.path)",
        advice: "\(logIn) and correct that file; the kubelet's journal has the error")
    }
    if let failure = launch?.failure {
      return Misconfiguration(
        problem:
          "\(subject) fails: \(launch?.remarks.last { $0.hasPrefix("grpc") } ?? failure.message)",
        advice: "\(logIn) and correct " + (file ?? "the files that systemctl cat kubelet names"))
    }
    return launch?.dialError.map {
      Misconfiguration(
        problem: "\(subject) cannot reach an API server: \($0)",
        advice: "\(logIn), correct its kubeconfig in /etc/kubernetes, and restart it")
    }
  }
}
