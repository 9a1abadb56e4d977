import Basics
import Engine

/// Why an API server is not ready.
struct APIServerDiagnosis {
  private let world: World

  init(_ world: World) { self.world = world }

  /// `/readyz` fails while none of the members in `--etcd-servers` responds.
  func whyServerNotReady(_ place: String) -> WhyNot {
    var chain = RequirementChain("why is kube-apiserver on \(place) not ready?")
    guard let host = world.host(named: place), let server = world.process(.apiServer, on: host.id)
    else {
      return chain.observed("there is no API server on \(place)", advice: "Ask about a master")
    }
    if server.isRunning, server.isListening {
      chain.pass("it is running")
    } else if !world.lacksEtcd(server)
      || ProcessDiagnosis(world).misconfiguration(of: server) != nil
    {
      chain.fail(
        .components([ProcessDiagnosis(world).failure(of: server)]),
        [ProcessDiagnosis(world).state(of: server)])
      return chain.answer(ProcessDiagnosis(world).recovery(of: server))
    }

    let members = world.etcdMembers(of: server)
    let reached = members.filter {
      $0.isRunning && world.hosts[$0.host].isPowered && world.isOpen(host.id, $0.host)
    }
    let onlyMember = world.onlyEtcdMember(of: server).map { world.name(of: $0.id) }
    chain.require(
      !reached.isEmpty, "it reaches etcd", else: .server(.cannotReachEtcd(member: onlyMember)),
      members.map(ProcessDiagnosis(world).state))
    guard !reached.isEmpty else {
      return chain.answer(ProcessDiagnosis(world).recovery(of: members[0]))
    }

    let election = CommitDiagnosis(world).whyNoEtcdLeader()
    let isLed =
      world.etcdAccess(of: server.id) == .working
      && reached.contains { world.etcd.members[$0.index].leader != 0 }
    chain.require(
      isLed, "its etcd member has a leader", else: .server(.memberHasNoLeader),
      election.obstacle)
    guard isLed else {
      return chain.answer(
        election.waiter ?? .user(after: ProcessDiagnosis(world).suppressor(of: reached[0])))
    }
    let isReady = world.isAPIServerReady(on: place)
    chain.require(isReady, "the API server is ready", else: .server(.stillStarting))
    return chain.answer(
      isReady ? nil : WhyNot.Waiter(world.name(of: server.id), "finishes starting"))
  }
}
