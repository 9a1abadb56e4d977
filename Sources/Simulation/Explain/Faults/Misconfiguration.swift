import Basics
import Engine
import KubeAPI

/// What a node's files, or its user, have done to a process. Waiting does not end it.
package struct Misconfiguration {
  /// A clause, with the process's own error.
  package let problem: String
  package let advice: Advice
}

extension World {
  package func misconfiguration(of process: Process) -> Misconfiguration? {
    let host = hosts[process.host]
    guard host.isPowered, let node = nodes[host.id] else { return nil }
    let role = process.role.name
    let launch = node.launches[process.id]
    let subject = "\(role) on \(host.name)"
    let logIn = "Log in to \(host.name)"
    if process.role == .kubelet, !self[filesOf: host.id].exists(NodePath.kubeletKubeconfig),
      process.isHeldDown || launch?.failure != nil
    {
      return Misconfiguration(
        problem: "\(host.name) is not joined to the cluster: it has no kubelet.conf",
        advice: "Join it with kubeadm join; kubeadm token create --print-join-command has the line")
    }
    if process.isHeldDown {
      guard suppressor(of: process) == nil else { return nil }
      let start = Command.onNode(host.name, script: "systemctl enable --now \(role)")
      return Misconfiguration(problem: "\(subject) is stopped", advice: "Start it with \(start)")
    }
    let files = node.manifests.filter { $0.component == role }
    let file = files.last?.path
    if let file, let hidden = files.first(where: { $0.pod != files.last?.pod }) {
      let move = Command.onNode(host.name, script: ShellWords.line(["mv", file, "/root/"]))
      return Misconfiguration(
        problem: "the kubelet on \(host.name) runs \(role) from \(file), and ignores "
          + "\(hidden.path.baseName), which names the same pod",
        advice: "Move it out of the folder with \(move)")
    }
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
        advice: "\(logIn) and correct \(file ?? "the files that systemctl cat kubelet names")")
    }
    if let file, let error = mistakenProbe(of: process.id) {
      return Misconfiguration(
        problem: "\(subject) fails: \(error)", advice: "\(logIn) and correct \(file)")
    }
    return launch?.dialError.map {
      Misconfiguration(
        problem: "\(subject) cannot reach an API server: \($0)",
        advice: "\(logIn), correct its kubeconfig in /etc/kubernetes, and restart it")
    }
  }
}
