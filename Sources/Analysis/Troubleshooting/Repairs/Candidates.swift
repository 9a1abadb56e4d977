import Basics
import Engine
import Explain
import Inspection
import KubeAPI

// Guesses. None is shown unless it has cured a copy.
extension World {
  /// The usual repairs for a symptom, likeliest first.
  func usualRepairs(for symptom: Symptom) -> [Repair] {
    var lists: [[Command]] = []
    switch symptom {
    case .staleCaches: lists = [[.restart(includesNodes: false)], [.restart(includesNodes: true)]]
    case .configuration(let workload): lists = [[workload.kubectl("rollout", "restart")]]
    case .access(let user, let access) where access.path == nil: lists = [grant(access, to: user)]
    case .deletion(let pod, _) where pod.kind == .pod:
      lists = [[pod.kubectl("delete", with: ["--force"])]]
    case .deletion(let object, _):
      lists = [[object.patch("merge", #"{"metadata":{"finalizers":null}}"#)]]
    default: break
    }
    if let subject = symptom.subject {
      let called =
        if case .request(_, let service) = symptom { ObjectReference(.service, service) } else {
          subject
        }
      lists += services(behind: called).prefix(2).flatMap(corrections(of:)).map { [$0] }
    }
    if let workload = suspect(of: symptom) {
      if workload.kind == .deployment, workload.metadata.deploymentRevision ?? 1 > 1 {
        lists.append([workload.reference.kubectl("rollout", "undo")])
      }
      if pods(behind: workload.reference).first?.spec.nodeName == "" {
        let cordoned = objects(.node).filter { $0.node?.spec.unschedulable == true }
        lists += cordoned.prefix(2).map { [.kubectl(["uncordon", $0.key.name])] }
        lists.append([.addWorker])
      }
    }
    let heals = activeFaults.reversed().map { Command.heal($0.target) }
    lists += heals.prefix(3).map { [$0] } + ((2...6).contains(heals.count) ? [heals] : [])
    return lists.map { Repair($0) }
  }

  /// What an administrator does about expired certificates. `:heal` would do too.
  var certificateRenewal: [Repair] {
    let script =
      "kubeadm certs renew all; cp /etc/kubernetes/admin.conf ~/.kube/config; crictl stop $(crictl ps -q)"
    let hosts = activeFaults.filter { $0.effect == .expireCertificates }.map(\.target.place)
    return hosts.isEmpty ? [] : [Repair(hosts.map { .onNode($0, script: script) })]
  }

  private func grant(_ access: AccessAttributes, to user: String) -> [Command] {
    let kind = access.namespace.isEmpty ? "clusterrole" : "role"
    let name = "\(access.verb)-\(access.resource)"
    let resource =
      access.resource + (access.group.isEmpty ? "" : "." + access.group)
      + (access.subresource.isEmpty ? "" : "/" + access.subresource)
    return [
      ["create", kind, name, "--verb=\(access.verb)", "--resource=\(resource)"],
      ["create", kind + "binding", name, "--\(kind)=\(name)", "--user=\(user)"],
    ].map { .kubectl($0, in: access.namespace) }
  }

  /// The selectors and target ports that a Service may have been meant to have.
  private func corrections(of service: Service) -> [Command] {
    guard !service.spec.selector.isEmpty else { return [] }
    let pods = livePods(in: service.key.namespace)
    guard let selected = pods.first(where: service.selects) else {
      // Any pods would answer, so only those count whose name or labels are close.
      let meant = pods.first { pod in
        workload(of: pod.boxed).key.name.editDistance(to: service.key.name) <= 1
          || service.spec.selector.entries.contains { wanted in
            pod.metadata.labels.entries.contains { $0.value.editDistance(to: wanted.value) <= 1 }
          }
      }.flatMap { object(workload(of: $0.boxed).kind, workload(of: $0.boxed).key) }
      let labels = meant?.workload?.selector?.matchLabels ?? meant?.metadata.labels
      return labels.map { [service.selecting($0)] } ?? []
    }
    guard selected.status.conditions.isTrue("Ready") else { return [] }
    let declared = selected.spec.containers.flatMap(\.ports).map(\.containerPort)
    return (declared + [80, 8080].filter { !declared.contains($0) }).prefix(3).map {
      service.reference.patch(
        "json", #"[{"op":"replace","path":"/spec/ports/0/targetPort","value":\#($0)}]"#)
    }
  }

  /// The command that makes a workload try again at once, instead of after its back-off.
  func nudge(for symptom: Symptom) -> Repair? {
    guard let workload = suspect(of: symptom), reading(of: .workload(workload.reference)).isFailure
    else { return nil }
    if workload.kind == .deployment {
      return Repair([workload.reference.kubectl("rollout", "restart")])
    }
    guard let pod = pods(behind: workload.reference).first, workload.kind != .pod else {
      return nil
    }
    return Repair([pod.reference.kubectl("delete")])
  }
}

extension Service {
  func selecting(_ labels: StringMap) -> Command {
    .kubectl(["set", "selector", "service", key.name, labels.text], in: key.namespace)
  }
}
