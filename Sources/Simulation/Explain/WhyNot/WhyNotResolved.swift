import Engine
import Inspection
import KubeAPI

/// Why a pod cannot look up a name.
extension World {
  /// Nil unless the pod is running and cannot look up the Service's name.
  package func whyNoDNS(in pod: Pod, for service: ObjectKey) -> WhyNot? {
    source(in: pod.key).flatMap { whyNoDNS(in: pod, from: $0, for: service) }
  }

  package func whyNoDNS(in pod: Pod, from source: TrafficSource, for service: ObjectKey) -> WhyNot?
  {
    let name = "\(service.name).\(service.namespace)"
    guard let error = lookupFailure(of: name, by: pod, from: source) else { return nil }
    var chain = RequirementChain("why do DNS lookups fail?")
    let client = pod.key.name.isEmpty ? "pods" : "pod \(pod.key.name)"
    let problem = "\(client) cannot look up \(name) in DNS (\(error))"
    let policy = pod.spec.dnsPolicy
    if policy != "ClusterFirstWithHostNet", policy != "ClusterFirst" || pod.spec.hostNetwork {
      chain.fail(
        problem,
        cause: "with dnsPolicy \(policy)\(pod.spec.hostNetwork ? " and hostNetwork" : ""), "
          + "it does not use the cluster's DNS as other pods do",
        advice: "Set dnsPolicy to ClusterFirst\(pod.spec.hostNetwork ? "WithHostNet" : "")")
      return chain.answer(.user())
    }
    if let answer = dnsBlocked(from: source, chain, problem: problem) { return answer }
    let servers = whyNotReachable(ObjectKey(namespace: "kube-system", name: "kube-dns"))
    guard resolvesNames(from: source.host) else { return chain.blocked(problem, because: servers) }
    // A headless Service has no record while it has no ready pod.
    if object(.service, service)?.service?.spec.isHeadless == true {
      return chain.blocked(problem, because: whyNoEndpoints(service))
    }
    let exists = object(.service, service) != nil
    return chain.blocked(
      problem,
      cause: exists
        ? "CoreDNS answers, but not for that name; its Corefile is in the ConfigMap coredns"
        : "there is no such Service")
  }

  /// Nil unless a NetworkPolicy drops the source's DNS queries.
  func dnsBlocked(from source: TrafficSource, _ chain: RequirementChain, problem: String) -> WhyNot?
  {
    let query: NetworkFlow = dnsQuery(from: source)
    let policies: [NetworkPolicy] = networkPolicies
    let rule: String = #"{"ports":[{"port":53,"protocol":"UDP"},{"port":53,"protocol":"TCP"}]}"#
    let command = policies.isolating(query, .egress).first.map {
      $0.rules(.egress).isEmpty
        ? $0.reference.patchSpec("\"egress\":[\(rule)]")
        : $0.reference.patch(adding: rule, at: "/spec/egress/-")
    }
    return blockedByPolicy(
      [query], chain, problem: problem,
      advice: policies.denial(of: query) == .egress ? command.map { "Allow DNS with \($0)" } : nil)
  }

  /// The headless Service through which a container looks for its peers, if that Service hides them
  /// until they are ready.
  func serviceHidingPeers(from name: String, of pod: Pod) -> Service? {
    let services: [Service] = objects(.service).compactMap(\.service).filter {
      $0.spec.isHeadless && !$0.spec.publishNotReadyAddresses && $0.selects(pod)
    }
    guard !services.isEmpty, let spec: JSONValue = object(.pod, pod.key)?.json()["spec"],
      let container: JSONValue = (spec.items("containers") + spec.items("initContainers"))
        .first(where: { $0.string("name") == name })
    else { return nil }
    var texts: [String] = ["readinessProbe", "startupProbe", "livenessProbe"].flatMap {
      container[$0]?["exec"]?.strings("command").dropFirst() ?? []
    }
    let command: [String] = container.strings("command") + container.strings("args")
    if command.first?.hasSuffix("sh") == true { texts += command.dropFirst() }
    let script: String = texts.joined(separator: " ")
    func words(_ text: String) -> [Substring] {
      text.split { !$0.isLetter && !$0.isNumber && !"-_./".contains($0) }
    }
    var mentioned: [Substring] = words(script)
    for variable in container.items("env") where mentioned.contains(variable.string("name")[...]) {
      mentioned += words(variable.string("value"))
    }
    // `db`, `db-1.db` or `http://db.default`, but not the path `/var/db`.
    let hosts: [[Substring]] = mentioned.map {
      ($0.hasPrefix("//") ? $0.dropFirst(2) : $0).prefix { $0 != "/" }.split(separator: ".")
    }
    return services.first { service in
      hosts.contains { $0.prefix(2).contains(service.key.name[...]) }
    }
  }

  func advice(toPublish service: Service, for pod: Pod) -> Advice {
    let set: StatefulSet? = pod.metadata.controller.flatMap {
      object(.statefulSet, ObjectKey(namespace: pod.key.namespace, name: $0.name))?.view()
    }
    let patch = service.reference.patchSpec(#""publishNotReadyAddresses":true"#)
    let caveat =
      ". To wait for later pods, the StatefulSet also needs podManagementPolicy: Parallel"
    return "Publish them with \(patch)\(set?.isOrdered == true ? caveat : "")"
  }
}
