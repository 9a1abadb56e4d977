import Basics
import Engine

/// The requirement chain of an API server that runs and is not ready.
extension World {
  /// `/readyz` fails while etcd does not answer. With stacked etcd that is the member beside the
  /// server, whatever the others do.
  func whyServerNotReady(_ place: String) -> WhyNot {
    var chain = RequirementChain("why is kube-apiserver on \(place) not ready?")
    guard let host = host(named: place), let server = process(.apiServer, on: host.id) else {
      chain.require("there is one on \(place)", false)
      return chain.answer(WhyNot.Waiter(nil, "API servers run on masters"))
    }
    chain.require("it runs", server.isRunning, [state(of: server)])
    guard server.isRunning else { return chain.answer(comeback(of: server)) }

    let isStacked = spec.etcd == .stacked
    let members = (isStacked ? [processes.etcd[etcd.endpoints[server.index]]] : processes.etcd)
      .map { processes[$0] }
    let reached = members.filter {
      $0.isRunning && hosts[$0.host].isPowered && isOpen(host.id, $0.host)
    }
    let name = isStacked ? "\(self.name(of: members[0].id)), the only member it asks," : "a member"
    chain.require("\(name) runs and is reached", !reached.isEmpty, members.map(state))
    guard !reached.isEmpty else { return chain.answer(comeback(of: members[0])) }

    let election = whyNoEtcdLeader()
    let isLed = reached.contains { etcd.members[$0.index].leader != 0 }
    chain.require("that member knows a leader", isLed, election.obstacle)
    guard isLed else {
      // Who hears a leader grants no pre-vote: a majority that it reaches is no help then.
      let missing =
        leaders(of: "etcd").first.map { "the leader, \($0), or another member leads" }
        ?? "a majority again"
      return chain.answer(
        election.waiter
          ?? WhyNot.Waiter(
            nil, "until it reaches " + missing, suppressor: suppressor(of: reached[0])))
    }
    let isReady = isAPIServerReady(on: place)
    chain.require("its start is done", isReady)
    return chain.answer(
      isReady ? nil : WhyNot.Waiter(self.name(of: server.id), "goes on with its start"))
  }

  /// Who starts a process again, or what keeps it from being started or heard.
  private func comeback(of process: Process) -> WhyNot.Waiter {
    restart(of: process)
      ?? WhyNot.Waiter(
        nil, "until \(name(of: process.id)) is back", suppressor: suppressor(of: process))
  }
}
