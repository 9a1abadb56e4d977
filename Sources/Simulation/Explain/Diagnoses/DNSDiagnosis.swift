import Engine
import Inspection
import KubeAPI

/// Why a pod cannot look up a name.
package struct DNSDiagnosis {
  private let world: World

  package init(_ world: World) { self.world = world }

  /// Nil unless the pod is running and cannot look up the Service's name.
  package func whyNoDNS(in pod: Pod, for service: ObjectKey) -> WhyNot? {
    world.source(in: pod.key).flatMap { whyNoDNS(in: pod, from: $0, for: service) }
  }

  package func whyNoDNS(in pod: Pod, from source: TrafficSource, for service: ObjectKey) -> WhyNot?
  {
    let name = "\(service.name).\(service.namespace)"
    // Which server a lookup goes to is a matter of chance, and the diagnosis must not be.
    let usesClusterDNS = pod.spec.dnsPolicy.hasPrefix("ClusterFirst")
    let isUnlucky = usesClusterDNS && world.losesLookups(from: source.host)
    let failure = world.lookupFailure(of: name, by: pod, from: source)
    guard let error = failure ?? (isUnlucky ? "no DNS server answers" : nil) else { return nil }
    let chain = RequirementChain("why do DNS lookups fail?")
    let client = pod.key.name.isEmpty ? "pods" : "pod \(pod.key.name)"
    let always = isUnlucky && world.resolvesNames(from: source.host) ? " always" : ""
    let problem = "\(client) cannot\(always) look up \(name) in DNS (\(error))"
    let policy = pod.spec.dnsPolicy
    if policy != "ClusterFirstWithHostNet", policy != "ClusterFirst" || pod.spec.hostNetwork {
      return chain.blocked(
        problem, behind: .network(.dnsPolicy(policy, usesHostNetwork: pod.spec.hostNetwork)))
    }
    if let answer = dnsBlocked(from: source, chain, problem: problem) { return answer }
    let servers = ServiceDiagnosis(world).whyNotReachable(
      ObjectKey(namespace: "kube-system", name: "kube-dns"))
    guard world.resolvesNames(from: source.host), !isUnlucky else {
      return chain.blocked(problem, because: servers)
    }
    // A headless Service has no record while it has no ready pod.
    if world.object(.service, service)?.service?.spec.isHeadless == true {
      return chain.blocked(problem, because: EndpointsDiagnosis(world).whyNoEndpoints(service))
    }
    if let alias = world.object(.service, service)?.json()["spec"]?["externalName"]?.stringValue {
      return chain.blocked(problem, behind: .network(.unknownExternalName(alias)))
    }
    let exists = world.object(.service, service) != nil
    return chain.blocked(
      problem,
      behind: .network(exists ? .notInCorefile : .noSuchService))
  }

  /// Nil unless a NetworkPolicy drops the source's DNS queries.
  func dnsBlocked(from source: TrafficSource, _ chain: RequirementChain, problem: String) -> WhyNot?
  {
    let query: NetworkFlow = world.dnsQuery(from: source)
    let policies: [NetworkPolicy] = world.networkPolicies
    let rule: String = #"{"ports":[{"port":53,"protocol":"UDP"},{"port":53,"protocol":"TCP"}]}"#
    let command = policies.isolating(query, .egress).first.map {
      $0.rules(.egress).isEmpty
        ? $0.reference.patchSpec("\"egress\":[\(rule)]")
        : $0.reference.patch(adding: rule, at: "/spec/egress/-")
    }
    return NetworkPolicyDiagnosis(world).blockedByPolicy(
      [query], chain, problem: problem,
      advice: policies.denial(of: query) == .egress ? command.map { "Allow DNS with \($0)" } : nil)
  }
}
