import Basics
import Engine
import Inspection
import KubeAPI

extension Obstacle {
  /// Why requests or lookups fail.
  package enum Network: Sendable, Equatable {
    // The Service's endpoints.
    case noSelector
    case selectsNoPod(namespace: String, selector: String)
    case noNamedPort(String, others: [String])
    case sliceLacksPods
    case sliceStillLists(address: String)
    case publishesUnready(pod: String)
    /// With what has made its node fall silent, if anything has.
    case stillAnEndpoint(Component?)
    /// The pod is named by its workload.
    case cutOff(clients: String, pod: String, node: String)

    // The nodes' rules, and the pods behind them.
    case cachesFromBeforeRestore
    case staleRules(proxy: String)
    case staleRulesOnNodes(Int)
    case rulesNotUpdated(proxy: String)
    case onlyLocalNodesAnswer
    case balancerHasNoNodes(areExcluded: Bool)
    case noLocalPod(node: String)
    /// The pod's obstacle is nil if it has been deleted.
    indirect case stillRouted(pod: String, Obstacle?, proxy: String)
    case nothingListens(port: Int32, target: String)
    case listensOnLoopback(port: Int32, target: String)
    case errorPage(status: Int, target: String)
    case isolated(pod: String, policies: [String], connection: String)
    case noClient(pod: ObjectKey)

    // Load balancers, Ingresses and Gateways.
    case noLoadBalancer
    case neverBalanced(MissingBalancer)
    case noAddress(of: String)
    case noIngressRule(url: String?)
    /// With the namespace of another Service of that name.
    case noBackendService(ObjectKey?, elsewhere: String?)
    case noServicePort(service: String, port: String, others: [Int32])
    case noRoute(gateway: String)
    case noParent(route: String)
    case noGateway(ObjectKey, route: String)
    case noGatewayClass(String, gateway: String)
    case noRouteRule(url: String)
    case noWeight(rule: String, route: String)
    /// The message of a condition that the Gateway's controller sets.
    case gatewayCondition(message: String)

    // DNS.
    case dnsPolicy(String, usesHostNetwork: Bool)
    case unknownExternalName(String)
    case notInCorefile
    case noSuchService
  }
}

extension Obstacle.Network: OneClause {
  package var long: String {
    switch self {
    case .noSelector: "the service has no selector, so no controller manages its endpoints"
    case .selectsNoPod(let namespace, let selector):
      "no pod in \(namespace) matches the selector \(selector)"
    case .noNamedPort(let name, let others):
      "the pods have no port named \(name) "
        + (others.isEmpty ? "(they name none)" : "(they have: \(others.joined(separator: ", ")))")
    case .sliceLacksPods: "the EndpointSlice does not list the pods yet"
    case .sliceStillLists(let address): "the EndpointSlice still lists \(address) as ready"
    case .publishesUnready(let pod):
      "the Service has publishNotReadyAddresses, so \(pod) stays an endpoint although it is not ready"
    case .stillAnEndpoint(let silent?): "\(silent.long), but its pod is still a ready endpoint"
    case .stillAnEndpoint(nil): "a pod that does not answer is still a ready endpoint"
    case .cutOff(let clients, let pod, let node):
      "\(clients) cannot reach the \(pod) pod on \(node), which stays ready because only its own node checks it"

    case .cachesFromBeforeRestore: "caches still hold the state from before the etcd restore"
    case .staleRules(let proxy):
      "the rules of \(proxy.replacing("@", with: " on ")) are out of date"
    case .staleRulesOnNodes(let count): "the rules on \(counted(count, "node")) are out of date"
    case .rulesNotUpdated(let proxy): "\(proxy) has not updated its rules"
    case .balancerHasNoNodes(let areExcluded):
      "its load balancer has no nodes"
        + (areExcluded ? ": each has the label \(CloudBalancing.excludeLabel)" : "")
    case .onlyLocalNodesAnswer:
      "its externalTrafficPolicy is Local, so only the nodes that run its pods answer"
    case .noLocalPod(let node):
      "the Service's internalTrafficPolicy is Local, and \(node) runs none of its ready pods"
    case .stillRouted(let pod, let obstacle?, let proxy):
      "in pod \(pod), \(obstacle.long), but \(proxy) still routes to it"
    case .stillRouted(let pod, nil, let proxy):
      "pod \(pod) was deleted and refuses connections, but \(proxy) still routes to it"
    case .nothingListens(let port, let target):
      "they go to port \(port) of \(target), where nothing listens"
    case .listensOnLoopback(let port, let target):
      "the server in \(target) listens on port \(port) of 127.0.0.1 only, which no other pod can reach"
    case .errorPage(let status, let target): "\(target) answers a request for / with HTTP \(status)"
    case .isolated(let pod, let policies, let connection):
      "\(pod) is isolated by NetworkPolicy \(policies.joined(separator: ", ")), "
        + "and no rule allows \(connection)"
    case .noClient(let pod): "there is no running pod \(pod.text)"

    case .noLoadBalancer: "it has no load balancer yet"
    case .neverBalanced(let missing): missing.reason
    case .noAddress(let object): "\(object) has no address yet"
    case .noIngressRule(let url):
      url.map { "no Ingress rule matches \($0) (404)" }
        ?? "the Ingress has no path and no default backend"
    case .noBackendService(let service, let elsewhere):
      "there is no service \(service?.text ?? "behind it")"
        + (elsewhere.map {
          "; there is one in namespace \($0), but an Ingress reaches only its own namespace"
        } ?? "")
    case .noServicePort(let service, let port, let others):
      "service \(service) has no port \(port)"
        + (others.isEmpty ? "" : ", only " + others.map { String($0) }.joined(separator: ", "))
    case .noRoute(let gateway):
      "no HTTPRoute is attached to Gateway \(gateway), so every request gets 404"
    case .noParent(let route): "HTTPRoute \(route) names no Gateway in its parentRefs"
    case .noGateway(let gateway, let route):
      "HTTPRoute \(route) names Gateway \(gateway.text), which does not exist"
    case .noGatewayClass(let name, let gateway):
      "Gateway \(gateway) names the GatewayClass \(name), which does not exist"
    case .noRouteRule(let url): "no rule matches \(url) (404)"
    case .noWeight(let rule, let route):
      "requests for \(rule) of HTTPRoute \(route) fail: it has no backend with a weight"
    case .gatewayCondition(let message): message

    case .dnsPolicy(let policy, let usesHostNetwork):
      "with dnsPolicy \(policy)\(usesHostNetwork ? " and hostNetwork" : ""), "
        + "it does not use the cluster's DNS as other pods do"
    case .unknownExternalName(let alias): "its externalName, \(alias), is no name that DNS knows"
    case .notInCorefile:
      "CoreDNS answers, but not for that name; its Corefile is in the ConfigMap coredns"
    case .noSuchService: "there is no such Service"
    }
  }

  package var advice: Advice? {
    switch self {
    case .noSelector: "Add a selector, or write its Endpoints or EndpointSlices yourself"
    case .stillRouted(_, nil, _):
      "Give its containers a preStop sleep, so that they serve until every node has new rules"
    case .publishesUnready: "Remove that field, or give clients a second Service without it"
    case .listensOnLoopback: "Make the server listen on 0.0.0.0"
    case .errorPage: "Request the page, and then look for the reason in that pod's log"
    case .neverBalanced: "Give it a node port, or put an Ingress in front of it"
    case .noRoute: "Name it in a route's parentRefs; if a route does, read that route's status"
    case .noParent: "Name a Gateway there"
    case .dnsPolicy(_, let usesHostNetwork):
      "Set dnsPolicy to ClusterFirst\(usesHostNetwork ? "WithHostNet" : "")"
    default: nil
    }
  }
}
