import Basics
import Engine
import Inspection
import KubeAPI
import SimulationKernel

/// Why the load balancer sends nothing to an API server.
struct LoadBalancerDiagnosis {
  private let world: World

  init(_ world: World) { self.world = world }

  func whyNotBalanced(_ place: String) -> WhyNot {
    let question = "why does the load balancer send nothing to kube-apiserver on \(place)?"
    guard let host = world.host(named: place), let server = world.process(.apiServer, on: host.id),
      let backend = world.loadBalancer.backends.first(where: { $0.server == server.id }),
      let balancer = world.process(.loadBalancer, on: 0)
    else {
      let names = world.loadBalancer.backends.map {
        world.hosts[world.processes[$0.server].host].name
      }
      return RequirementChain(question).observed(
        "\(place) is not a backend", advice: "Ask about one of \(names.joined(separator: ", "))")
    }
    var chain = RequirementChain(question)
    guard
      chain.require(
        world.hosts[0].isPowered && balancer.isRunning, "the load balancer is running",
        orObserve: "the load balancer is down", [ProcessDiagnosis(world).state(of: balancer)])
    else { return chain.answer(ProcessDiagnosis(world).recovery(of: balancer)) }
    let check = world.next { $0.kind == .timer && $0.topic == .poll && $0.process == balancer.id }
    let interval = LoadBalancer.interval
    if backend.isUp {
      let failed = backend.failures
      chain.pass(
        failed == 0
          ? "the server is in rotation: its last health check passed"
          : "the server is still in rotation: \(failed) of \(LoadBalancer.fall) checks have failed")
      guard failed > 0, let due = check?.due else { return chain.answer(nil) }
      return chain.answer(
        WhyNot.Waiter(
          world.name(of: balancer.id),
          "takes it out after \(LoadBalancer.fall) failed checks in a row, one every "
            + interval.brief, earliest: due + interval * (LoadBalancer.fall - failed - 1)))
    }
    let struck =
      ProcessDiagnosis(world).suppressor(of: server)
      ?? ProcessDiagnosis(world).suppressor(of: balancer)
    let reaches = host.isPowered && world.isOpen(0, host.id)
    chain.require(
      reaches, "health checks reach \(place)", orObserve: "the health checks cannot reach \(place)",
      [ProcessDiagnosis(world).state(of: server)])
    if reaches, world.lacksEtcd(server) {
      let readiness: WhyNot = APIServerDiagnosis(world).whyServerNotReady(place)
      chain.fail("the server has no etcd, so its health checks fail", because: readiness)
      return chain.answer(readiness.waiter)
    }
    let isServing = server.isRunning && server.isListening
    chain.require(
      isServing, "the server is running",
      orObserve: "\(ProcessDiagnosis(world).problem(with: server)), so its health checks fail",
      [ProcessDiagnosis(world).state(of: server)])
    let passed = min(backend.successes, LoadBalancer.rise)
    chain.require(
      passed >= LoadBalancer.rise, "its health checks pass",
      orObserve: "only \(passed) of \(LoadBalancer.rise) required health checks have passed")
    guard reaches, isServing else {
      let start = world.next { $0.topic == .start && $0.process == server.id }
      let after = "; then \(LoadBalancer.rise) checks must pass, one every \(interval.brief)"
      guard let start else { return chain.answer(.user(after: struck)) }
      var waiter = WhyNot.Waiter(start, suppressor: struck)
      waiter.evidence += after
      return chain.answer(waiter)
    }
    let evidence =
      "takes it back after \(LoadBalancer.rise) checks in a row, one every \(interval.brief)"
    let due = check.map { $0.due + interval * max(0, LoadBalancer.rise - passed - 1) }
    return chain.answer(
      WhyNot.Waiter(world.name(of: balancer.id), evidence, earliest: due, item: check))
  }
}
