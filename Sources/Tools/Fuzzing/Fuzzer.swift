import Basics
import Engine
import Etcd
import Etcdctl
import KubeAPI
import Kubectl
import Manifests
import Scenarios

/// Fuzzes a cluster with one seed: builds a random cluster and workload, injects random faults,
/// then heals them all and requires convergence. The invariants are checked throughout.
public struct Fuzzer: Sendable {
  public struct Result: Sendable {
    public let seed: UInt64
    public let violations: [InvariantMonitor.Violation]
    /// The convergence conditions still unmet at the end; empty if the cluster converged.
    public let missing: [String]
    public let faults: Int
    public let events: UInt64
    public let virtualTime: Span
    public let digest: String
    /// A scenario that repeats the run.
    public let scenario: FuzzScenario

    public var isGood: Bool { violations.isEmpty && missing.isEmpty }

    /// A one-line summary, followed by the evidence for any failure.
    public var text: String {
      var line =
        "seed \(seed): \(isGood ? "ok" : "FAILED"), \(faults) faults, \(events) events, "
        + "\(virtualTime.wholeSeconds)s, digest \(digest)"
      for violation in violations {
        line += "\n  \(violation.rule.rawValue): \(violation.evidence) at \(violation.at.seconds)s"
      }
      for what in missing.prefix(5) { line += "\n  never converged: \(what)" }
      return line
    }
  }

  public let seed: UInt64
  public let span: Span
  private var prng: PRNG
  private var world: World
  private var scenario: FuzzScenario
  private var workloads: FuzzWorkloads
  private var interventions: FuzzInterventions
  private var nodeEdits: FuzzNodeEdits
  private var readmissions: FuzzReadmissions
  private let recovery: Span
  private var faults = 0
  /// Workloads and restores that the healthy cluster did not accept.
  private var refused: [String] = []

  /// - Parameter recovery: how long the cluster has to converge once everything is healed.
  public init(seed: UInt64, span: Span, recovery: Span = .minutes(45), takesTurns: Bool = false) {
    self.recovery = recovery
    self.seed = seed
    self.span = span
    var prng = PRNG(seed: seed, stream: 99)
    let masters = [1, 3, 3, 3, 5][prng.index(below: 5)]
    let workers = 2 + prng.index(below: 6)
    let zones = 1 + prng.index(below: 3)
    let etcd: ClusterSpec.EtcdTopology = prng.chance(Ratio(1, 4)) ? .external : .stacked
    var spec = ClusterSpec(masters: masters, workers: workers, zones: zones, etcd: etcd, seed: seed)
    spec.takesTurns = takesTurns
    world = World(spec)
    self.prng = prng
    scenario = FuzzScenario(name: "fuzz-\(seed)", world.spec)
    workloads = FuzzWorkloads(world.spec)
    interventions = FuzzInterventions(world.spec)
    nodeEdits = FuzzNodeEdits(world.spec)
    readmissions = FuzzReadmissions(world.spec)
    world.installSoftware()
    world.powerOn()
  }

  /// Runs the whole test. The same seed gives the same result.
  public func run() -> Result {
    var copy = self
    return copy.go()
  }

  private mutating func go() -> Result {
    world.converge(deadline: world.now + .minutes(5))
    load()
    let setUp = workloads.setUp() + readmissions.setUp
    for action in setUp where !perform(action) { refused.append("\(action)") }
    wait(.seconds(30))
    if interventions.restoresSnapshot { restoreSnapshot() }
    for host in nodeEdits.hosts { ssh(host, FuzzNodeEdits.backup, isRequired: true) }
    let end = world.now + span
    while world.now < end, world.monitor.violations.isEmpty {
      act()
      if let action: FuzzWorkloads.Action = workloads.next() { perform(action) }
      if let action: FuzzWorkloads.Action = interventions.next() { perform(action) }
      if let action: FuzzWorkloads.Action = nodeEdits.next() { perform(action) }
      for action in readmissions.next() { perform(action) }
      wait(prng.span(.milliseconds(100), .seconds(40)))
    }
    give(.healAll)
    for worker in readmissions.limitedWorkers {
      // A reboot may be under way.
      wait(.seconds(10))
      ssh(worker, FuzzReadmissions.limitRepair, isRequired: true)
    }
    for host in nodeEdits.hosts {
      // A reboot may be under way.
      wait(.seconds(10))
      ssh(host, FuzzNodeEdits.repair, isRequired: true)
    }
    repair()
    // Wait first: the components have yet to react to the repairs.
    wait(Convergence.quietSpan)
    scenario.require("until: converged\n    timeout: \(recovery.text)")
    world.advance(to: world.now + recovery, every: .seconds(1)) { world in
      !world.monitor.violations.isEmpty || world.isConverged
    }
    let state = world.convergence()
    return Result(
      seed: seed, violations: world.monitor.violations,
      missing: refused.map { "refused: " + $0 } + state.missing
        + (state.isConverged || !state.missing.isEmpty ? [] : ["quiet"]),
      faults: faults, events: world.events, virtualTime: world.now - .zero,
      digest: world.digest().hexadecimal, scenario: scenario)
  }

  private mutating func wait(_ span: Span) {
    world.advance(to: world.now + span)
    scenario.wait(span)
  }

  private mutating func give(_ input: Input) {
    do { try world.applyAtomically(input) } catch { return }
    scenario.add(input)
  }

  @discardableResult
  private mutating func kubectl(
    _ line: String, timeout: Span = .seconds(70), isRequired: Bool = false
  )
    -> KubectlInvocation
  {
    scenario.kubectl(line, timeout: timeout, isRequired: isRequired)
    var invocation: KubectlInvocation = KubectlInvocation(line: line)
    world.run(&invocation, for: timeout)
    return invocation
  }

  /// False if the command failed.
  @discardableResult
  private mutating func perform(_ action: FuzzWorkloads.Action) -> Bool {
    switch action {
    case .kubectl(let line): return kubectl(line, timeout: .seconds(12)).exitCode == 0
    case .etcdctl(let line):
      scenario.etcdctl(line, timeout: .seconds(12))
      var invocation: EtcdctlInvocation = EtcdctlInvocation(line: "etcdctl " + line)
      world.run(&invocation, for: .seconds(12))
      return invocation.exitCode == 0
    case .ssh(let host, let command):
      faults += 1
      return ssh(host, command)
    case .input(let input):
      give(input)
      return true
    case .apply(let object):
      scenario.apply(object, timeout: .minutes(1))
      guard
        let documents: [ManifestDocument] = try? ManifestReader.read(
          text: "---\n" + object, file: scenario.name)
      else { return false }
      var invocation: KubectlInvocation = .apply(documents)
      world.run(&invocation, for: .minutes(1))
      return invocation.exitCode == 0
    }
  }

  @discardableResult
  private mutating func ssh(_ host: String, _ command: String, isRequired: Bool = false) -> Bool {
    scenario.ssh(host, command, timeout: .seconds(12), isRequired: isRequired)
    return world.run(command, on: host, for: .seconds(12)).exitCode == 0
  }

  /// Takes a snapshot, makes a change, and restores the snapshot on every member. A value that does
  /// not survive this keeps the cluster from converging.
  private mutating func restoreSnapshot() {
    guard let state: AppliedState = world.newestEtcdState else { return }
    let snapshot: [UInt8] = BackendFile.snapshot(of: state)
    kubectl("scale deployment app-0 --replicas=9")
    wait(.seconds(5))
    let cluster = world.etcdInitialCluster
    let inputs: [Input] = cluster.map {
      .etcdRestore(
        EtcdRestore(host: $0.name, cluster: cluster, snapshot: snapshot, bump: 1_000_000))
    }
    do throws(FaultProblem) { for input in inputs { try world.applyAtomically(input) } } catch {
      refused.append("restore: \(error.message)")
    }
    scenario.add(together: inputs)
    wait(.seconds(5))
  }

  /// Undoes cordons, taints, labels and oversized Deployments, once delayed requests have arrived.
  private mutating func repair() {
    let lines = workloads.repairs + readmissions.repairs
    if !lines.isEmpty { wait(.minutes(2)) }
    for line in lines {
      for _ in 0..<20 {
        let result: KubectlInvocation = kubectl(line, isRequired: true)
        if result.exitCode == 0 || result.errorOutput.contains("not found") { break }
        wait(.seconds(30))
      }
    }
  }

  private mutating func load() {
    for index in 0..<(1 + prng.index(below: 3)) {
      let replicas = 1 + prng.index(below: 8)
      kubectl("create deployment app-\(index) --image=nginx:1.27 --replicas=\(replicas)")
    }
  }

  private mutating func act() {
    let machines = world.hosts.filter {
      $0.role == .master || $0.role == .worker || $0.role == .etcd
    }
    let host = machines[prng.index(below: machines.count)]
    let other = machines[prng.index(below: machines.count)]
    let names = host.processes.map { world.processes[$0].role.name }
    let carriesEtcd = names.contains("etcd")
    switch prng.index(below: 20) {
    case 0, 1: fail(Fault(.host(host.name)))
    case 2: fail(Fault(.host(host.name), .cut))
    case 3 where host.id != other.id:
      fail(Fault(.link(from: host.name, to: other.name, isOneWay: prng.chance(Ratio(1, 3)))))
    case 4 where host.id != other.id:
      fail(
        Fault(
          .link(from: host.name, to: other.name, isOneWay: false),
          .delay(prng.span(.milliseconds(5), .milliseconds(800)))))
    case 5:
      fail(Fault(.process(host: host.name, name: names[prng.index(below: names.count)])))
    case 6:
      faults += 1
      let name = names[prng.index(below: names.count)]
      give(.kill(host: host.name, process: name))
    case 7 where carriesEtcd:
      fail(Fault(.disk(host.name), .slow(prng.span(.milliseconds(10), .seconds(2)))))
    case 8: fail(Fault(.clock(host.name), .offset(prng.span(.seconds(-120), .seconds(120)))))
    case 9:
      kubectl("scale deployment app-0 --replicas=\(prng.index(below: 9))")
    case 10 where host.id != other.id:
      fail(
        Fault(
          .link(from: host.name, to: other.name, isOneWay: prng.chance(Ratio(1, 3))),
          .loss(percent: 1 + prng.index(below: 60))))
    case 11:
      fail(Fault(.process(host: host.name, name: names[prng.index(below: names.count)]), .pause))
    case 12 where carriesEtcd: fail(Fault(.disk(host.name), .full))
    case 13:
      fail(Fault(.clock(host.name), .rate(perMillion: 900_000 + prng.index(below: 200_000))))
    case 14 where prng.chance(Ratio(1, 3)): fail(Fault(.zone(host.zone)))
    default:
      guard !world.activeFaults.isEmpty else { return }
      let target = world.activeFaults[prng.index(below: world.activeFaults.count)].target
      give(.heal(target))
    }
  }

  private mutating func fail(_ fault: Fault) {
    faults += 1
    give(.fail(fault))
  }
}
