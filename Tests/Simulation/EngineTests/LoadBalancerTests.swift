import Basics
import Engine
import KubeAPI
import Testing
import WorldSupport

/// What clients of the load balancer see when API servers are down.
@Suite struct LoadBalancerTests {
  private var question: APIRequest {
    var request = APIRequest(.get, .namespace, name: "default")
    request.dialsAnew = true
    return request
  }

  /// Whichever master is lost, kubectl gets a response, at worst after the load balancer's timeout.
  @Test(arguments: [1, 2, 3], [true, false])
  func aLostMasterDelaysKubectlAndNoMore(master: Int, wasAskedBefore: Bool) throws {
    var world = try World.booted(workers: 1, seed: 3)
    if wasAskedBefore { _ = try world.ask(question) }
    try world.apply(.fail(Fault(.host("master-\(master)"))))
    for _ in 0..<4 {
      let asked = world.now
      guard case .object(let object) = try world.ask(question) else {
        Issue.record("no object")
        return
      }
      #expect(object.metadata.name == "default")
      #expect(world.now - asked < .milliseconds(5_100))
    }
  }

  /// The kernel still accepts connections for a paused server, so TCP checks pass and every
  /// third kubectl call times out.
  @Test(arguments: [(ClusterSpec.BalancerCheck.tcp, 2), (ClusterSpec.BalancerCheck.healthz, 0)])
  func aPausedServerPassesOnlyTCPChecks(check: ClusterSpec.BalancerCheck, timeouts: Int) throws {
    var spec = ClusterSpec(workers: 1, seed: 3)
    spec.balancerCheck = check
    var world = World(spec)
    world.powerOn()
    world.converge(deadline: world.now + .minutes(5))
    try world.apply(
      .fail(Fault(.process(host: "master-2", name: "kube-apiserver"), .pause)))
    world.advance(to: world.now + .seconds(30))
    var answers: [String] = []
    for _ in 0..<6 {
      switch try world.ask(question) {
      case .object: answers.append("")
      case .status(let status): answers.append(status.message)
      default: answers.append("?")
      }
    }
    #expect(answers.count { $0 == "net/http: TLS handshake timeout" } == timeouts)
    #expect(answers.count { $0.isEmpty } == 6 - timeouts)
  }

  /// A paused load balancer accepts connections but forwards nothing. Workers miss their
  /// heartbeats; masters do not, because their kubelets use the local API server.
  @Test func aPausedBalancerPassesNothingOn() throws {
    var world = try World.booted(workers: 1, seed: 3)
    let target = Fault.Target.process(host: "lb-1", name: "load-balancer")
    try world.apply(.fail(Fault(target, .pause)))
    let asked = world.now
    guard case .status(let status) = try world.ask(question) else { throw WorldProblem("answered") }
    #expect(status.isTransport && status.message == "net/http: TLS handshake timeout")
    #expect(world.now - asked < .milliseconds(10_100))
    world.advance(to: world.now + .seconds(80))
    let ready = ["worker-1", "master-1"].map {
      world.object(.node, ObjectKey(name: $0))?.node?.status.conditions["Ready"]?.status
    }
    #expect(ready == ["Unknown", "True"])
    try world.apply(.heal(target))
    let isConverged = world.converge(deadline: world.now + .minutes(5))
    #expect(isConverged)
  }

  @Test func withoutAMasterTheHandshakeTimesOut() throws {
    var world = try World.booted(workers: 1, seed: 3)
    for master in 1...3 { try world.apply(.fail(Fault(.host("master-\(master)")))) }
    let asked = world.now
    guard case .status(let status) = try world.ask(question) else { throw WorldProblem("answered") }
    #expect(status.isTransport && status.message == "net/http: TLS handshake timeout")
    #expect(world.now - asked < .milliseconds(10_100))
    // By now the load balancer has detected the failure, and closes connections immediately.
    guard case .status(let later) = try world.ask(question) else { throw WorldProblem("answered") }
    #expect(later.message == "EOF")
  }

  /// Students often run kubectl right after powering the cluster on.
  @Test func atPowerOnKubectlIsRefused() throws {
    var world = World(ClusterSpec(workers: 1, seed: 3))
    world.powerOn()
    guard case .status(let status) = try world.ask(question) else { throw WorldProblem("answered") }
    #expect(status.isTransport && status.message.hasSuffix("connect: connection refused"))
    #expect(world.now < .zero + .milliseconds(10))
  }
}
