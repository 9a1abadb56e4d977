import Basics
import Engine

/// Why an API server is not ready.
extension World {
  /// `/readyz` fails while etcd does not respond. With stacked etcd, only the local member counts.
  func whyServerNotReady(_ place: String) -> WhyNot {
    var chain = RequirementChain("why is kube-apiserver on \(place) not ready?")
    guard let host = host(named: place), let server = process(.apiServer, on: host.id) else {
      return chain.blocked("there is no API server on \(place)", advice: "Ask about a master")
    }
    if server.isRunning, server.isListening {
      chain.pass("it is running")
    } else if !lacksEtcd(server) || misconfiguration(of: server) != nil {
      chain.fail(problem(with: server), [state(of: server)])
      return chain.answer(recovery(of: server))
    }

    let isStacked = spec.etcd == .stacked
    let members = (isStacked ? [processes.etcd[etcd.endpoints[server.index]]] : processes.etcd)
      .map { processes[$0] }
    let reached = members.filter {
      $0.isRunning && hosts[$0.host].isPowered && isOpen(host.id, $0.host)
    }
    let name =
      isStacked ? "\(self.name(of: members[0].id)), the only member it uses" : "any etcd member"
    chain.require(
      !reached.isEmpty, "it reaches etcd", else: "the API server cannot reach \(name)",
      members.map(state))
    guard !reached.isEmpty else { return chain.answer(recovery(of: members[0])) }

    let election = whyNoEtcdLeader()
    let isLed =
      etcdAccess(of: server.id) == .working
      && reached.contains { etcd.members[$0.index].leader != 0 }
    chain.require(
      isLed, "its etcd member has a leader", else: "its etcd member has no leader",
      election.obstacle)
    guard isLed else {
      return chain.answer(
        election.waiter ?? .user(after: suppressor(of: reached[0])))
    }
    let isReady = isAPIServerReady(on: place)
    chain.require(isReady, "the API server is ready", else: "the API server is still starting")
    return chain.answer(
      isReady ? nil : WhyNot.Waiter(self.name(of: server.id), "finishes starting"))
  }
}
