import ArgumentParser
import Engine
import Manifests
import Ncurses
import Platform
import Scenarios

/// The `orrery` command, which dispatches to its subcommands.
@main
struct Orrery: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "orrery",
    abstract: "A whole Kubernetes cluster, run by hand in a terminal.",
    discussion: """
      Without a subcommand it opens the dashboard: on manifests, on a scenario, or on a small demo \
      application. `orrery help dashboard` lists its options.

      EXAMPLES:
        orrery                       the demo; press f to break a machine
        orrery k8s/ --workers 3      your own manifests
        orrery lesson tour           if Kubernetes is new to you
        orrery lesson architecture   a lecture for one class period
      """,
    version: "orrery 0.16.0 (engine revision \(Recording.engineRevision))",
    groupedSubcommands: [
      CommandGroup(
        name: "Learning",
        subcommands: [
          DashboardCommand.self, LessonsCommand.self, LessonCommand.self, DrillCommand.self,
          RunsCommand.self, ExamplesCommand.self, ManualCommand.self,
        ]),
      CommandGroup(
        name: "Teaching", subcommands: [SpeakerCommand.self, ClassCommand.self, GradeCommand.self]),
      CommandGroup(
        name: "Cluster",
        subcommands: [
          ServeCommand.self, ServiceCommand.self, RunCommand.self, ImportCommand.self,
          WhatIfCommand.self,
        ]),
      CommandGroup(name: "Developer", subcommands: [BenchCommand.self, FuzzCommand.self]),
    ],
    defaultSubcommand: DashboardCommand.self)

  /// Like ArgumentParser's `main`, but reports invalid arguments as one line with exit code 2.
  static func main() {
    // Make exceeding the file size limit a write error instead of a fatal signal.
    signal(SIGXFSZ, SIG_IGN)
    Terminal.obeySignalsAsProcessOne()
    SSHClient.runIfNamed()
    ClassCommand.runSeatIfNamed()
    HugePages.enable()
    do {
      var command = try parseAsRoot()
      try command.run()
    } catch {
      if exitCode(for: error) == .validationFailure { Failure.badInput(message(for: error)) }
      exit(withError: error)
    }
  }
}

/// The cluster's flags, which all commands share.
struct ClusterOptions: ParsableArguments {
  @Option(help: "Control-plane machines, 1 to 7. Default: 3.") var masters: Int?
  @Option(help: "Worker machines, 0 to 5000. Default: 5.") var workers: Int?
  @Option(help: "Zones the machines are spread over. Default: 1.") var zones: Int?
  @Option(help: "Where etcd lives: stacked or external. Default: stacked.") var etcd: String?
  @Option(name: .customLong("etcd-members"), help: "Members with external etcd, 1 to 7.")
  var etcdMembers: Int?
  @Option(help: "How the load balancer checks API servers: healthz or tcp. Default: healthz.")
  var balancerCheck: String?
  @Flag(
    inversion: .prefixedNo,
    help:
      "Let the components act one at a time. Default: only in a new dashboard of up to 30 machines."
  )
  var turns: Bool?
  @Option(help: "The seed of everything that is left to chance.") var seed: UInt64?
  @Option(
    name: .customLong("flag"),
    help: ArgumentHelp(
      "A flag of a component, as etcd.quota-backend-bytes=67108864; may be given again.",
      valueName: "component.name=value"))
  var flags: [String] = []
  @Option(
    help: "No demo, and the nodes and storage of kind, minikube, or an exam's kubeadm cluster.")
  var like: String?
  @Flag(help: "Machines with only an operating system: 1 master and 2 workers by default.")
  var bare: Bool = false
  @Option(help: "The version that the cluster starts at: 1.35 or 1.36. Default: 1.36.")
  var kubernetesVersion: String?
  @Option(help: "A file of image profiles, for the images of a course.") var images: String?

  mutating func validate() throws {
    func check(_ name: String, _ value: Int?, _ range: ClosedRange<Int>) throws {
      guard let value, !range.contains(value) else { return }
      throw ValidationError(
        "--\(name) \(value): expected a number from \(range.lowerBound) to \(range.upperBound)")
    }
    try check("masters", masters, 1...7)
    try check("workers", workers, 0...5000)
    try check("zones", zones, 1...16)
    try check("etcd-members", etcdMembers, 1...7)
    if let etcd, ClusterSpec.EtcdTopology(rawValue: etcd) == nil {
      throw ValidationError("--etcd \(etcd): expected stacked or external")
    }
    if let balancerCheck, ClusterSpec.BalancerCheck(rawValue: balancerCheck) == nil {
      throw ValidationError("--balancer-check \(balancerCheck): expected healthz or tcp")
    }
    if let like, LocalCluster(rawValue: like) == nil {
      throw ValidationError("--like \(like): expected kind, minikube or kubeadm")
    }
    if let kubernetesVersion, KubernetesVersion(series: kubernetesVersion) == nil {
      throw ValidationError("--kubernetes-version \(kubernetesVersion): expected 1.35 or 1.36")
    }
    for text in flags {
      guard let flag = ClusterSpec.ComponentFlag(text) else {
        throw ValidationError("--flag \(text): expected COMPONENT.NAME=VALUE")
      }
      if let problem = flag.problem { throw ValidationError("--flag \(text): \(problem)") }
    }
  }

  /// `spec` with the command-line options applied on top. Exits if the resulting etcd flags are
  /// inconsistent.
  func applied(to spec: ClusterSpec) -> ClusterSpec {
    var result = spec
    let topology = etcd.flatMap(ClusterSpec.EtcdTopology.init(rawValue:)) ?? spec.etcd
    let tool = like.flatMap(LocalCluster.init)
    let isNewTool = tool != nil && tool != spec.like || bare && !spec.isBare
    result.isBare = bare || spec.isBare
    result.like = tool ?? spec.like
    result.takesTurns = turns ?? spec.takesTurns
    result.balancerCheck =
      balancerCheck.flatMap(ClusterSpec.BalancerCheck.init(rawValue:)) ?? spec.balancerCheck
    if isNewTool || masters != nil || workers != nil || zones != nil || etcd != nil
      || etcdMembers != nil
    {
      guard spec.preload.isEmpty else {
        Failure.badInput(
          "the scenario's pods are placed on its own machines; edit cluster.machines to change them"
        )
      }
      let zoneCount = Set(spec.machines.map(\.zone)).count
      let made = ClusterSpec(
        masters: masters ?? (isNewTool ? 1 : spec.masters.count),
        workers: workers
          ?? (isNewTool ? (tool == .kubeadm ? 1 : bare ? 2 : 0) : spec.workers.count),
        zones: zones ?? max(1, zoneCount), etcd: topology,
        etcdMembers: etcdMembers ?? (spec.etcd == .external ? spec.etcdMachines.count : 3),
        seed: spec.seed)
      result.machines = made.machines
      result.etcd = made.etcd
      result.like?.rename(&result.machines)
    }
    do throws(ManifestProblem) {
      if let images { result.images = try ScenarioReader.images(path: images) }
    } catch {
      Failure.badInput(error.description)
    }
    result.version = kubernetesVersion.flatMap(KubernetesVersion.init(series:)) ?? spec.version
    if let seed { result.seed = seed }
    result.flags += flags.compactMap { ClusterSpec.ComponentFlag($0) }
    if let problem = result.problem { Failure.badInput(problem) }
    // Those of a file have been checked as it was read.
    if !flags.isEmpty, let refusal = FlagRefusal(result) { Failure.badInput(refusal.text) }
    return result
  }
}
