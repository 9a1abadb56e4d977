import Basics
import Engine
import Etcdctl
import Explain
import Foundation
import KubeAPI
import Kubectl
import Manifests
import Scenarios
import Testing

/// Sets up each incident, asks why, and runs the commands in the advice. The problem must end.
struct AdviceCommandTests {
  static let clusters: [World] = boot(zones: 1)
  private static let zonedClusters: [World] = boot(zones: 2)

  /// One cluster for each seed.
  private static func boot(zones: Int) -> [World] {
    let count = ProcessInfo.processInfo.environment["ORRERY_ADVICE_SEEDS"].flatMap(UInt64.init) ?? 5
    return (1...max(1, count)).map { seed in
      var spec = ClusterSpec(masters: 1, workers: 2, zones: zones, seed: seed)
      spec.flags = [.init(component: "etcd", name: "quota-backend-bytes", value: "4000000")]
      var world = World(spec)
      world.powerOn()
      _ = world.converge(deadline: world.now + .minutes(5))
      return world
    }
  }

  @Test(arguments: Incident.all)
  func followingTheAdviceEndsTheProblem(_ incident: Incident) throws {
    for var world in incident.hasZones ? Self.zonedClusters : Self.clusters {
      let advice = try world.suffer(incident)
      let commands = advice.split(separator: "`").enumerated().filter { $0.offset % 2 == 1 }
      try #require(!commands.isEmpty, "\(advice)")
      for command in commands { try world.perform(String(command.element)) }
      let isOver = world.advance(to: world.now + .seconds(90), every: .seconds(1)) {
        incident.isOver?($0) ?? ($0.opening(incident.goal).advice == "No action is needed.")
      }
      #expect(isOver, "seed \(world.spec.seed): \(advice) left: \(world.opening(incident.goal))")
    }
  }

  @Test(arguments: Incident.withoutCommand)
  func theAnswerNamesTheCause(_ incident: Incident) throws {
    var world = Self.clusters[0]
    #expect(try !world.suffer(incident).contains("`"))
  }

  @Test(arguments: [
    (
      "[''], resources: [pods, pods/logs], verbs: [get]", "logs a",
      "says pods/logs, but the resource is pods/log"
    ),
    ("[''], resources: [pods], verbs: [get]", "logs a", "does not include pods/log"),
    ("[''], resources: [pod], verbs: [list]", "get pods", "says pod, but the resource is pods"),
    ("[''], resources: [pods], verbs: [get]", "get pods", "allows get on pods, but not list"),
    ("[''], resources: [deployments], verbs: [list]", "get deploy", #"API group "", not "apps""#),
    (
      "[''], resources: [pods], verbs: [get], resourceNames: [b]", "get pod a",
      "only for b, not for a"
    ),
  ])
  func aRoleIsCorrected(rule: String, request: String, miss: String) throws {
    for var world in Self.clusters {
      try world.perform(Incident.pod("a"))
      try world.perform(Self.role(rule))
      try world.perform("create rolebinding r --role=r --user=jane")
      try world.perform("wait --for=condition=Ready pod/a")
      #expect(world.kubectl(request + " --as=jane").exitCode == 1)
      let advice = world.why(.request).advice
      try #require(advice.contains(miss), "\(advice)")
      try world.perform(String(advice.split(separator: "`")[1]))
      world.advance(to: world.now + .seconds(1))
      #expect(world.kubectl(request + " --as=jane").exitCode == 0)
    }
  }

  @Test(arguments: [
    ("--role=r --user=jane", "-n kube-system --as=jane", "applies only in namespace default"),
    ("--role=other --user=jane", "--as=jane", "refers to Role other, which does not exist"),
    (
      "--role=r --serviceaccount=ops:bot", "--as=system:serviceaccount:default:bot",
      "names system:serviceaccount:ops:bot"
    ),
  ])
  func aWrongBindingIsNamed(binding: String, flags: String, miss: String) throws {
    var world = Self.clusters[0]
    try world.perform(Self.role("[''], resources: [pods], verbs: [list]"))
    try world.perform("create rolebinding r " + binding)
    #expect(world.kubectl("get pods " + flags).exitCode == 1)
    #expect(world.why(.request).advice.contains(miss))
  }

  private static func role(_ rule: String) -> String {
    "{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: r}, rules: [{apiGroups: \(rule)}]}"
  }
}

extension World {
  func opening(_ goal: WhyNotGoal) -> (summary: String, advice: String) {
    let answer = whyNot(goal)
    return (answer.summary, answer.advice)
  }

  /// Sets up an incident and waits until the answer names its cause. Returns the advice.
  fileprivate mutating func suffer(_ incident: Incident) throws -> String {
    for step in incident.steps { try perform(step) }
    try incident.prepare(&self)
    let isNamed = advance(to: now + .seconds(90), every: incident.interval) { world in
      let (summary, advice) = world.opening(incident.goal)
      return incident.marks.allSatisfy { (summary + " " + advice).contains($0) }
    }
    let answer = opening(incident.goal)
    try #require(isNamed, "seed \(spec.seed): \(answer)")
    return answer.advice
  }

  /// Applies a manifest in flow style, or runs a command of kubectl, etcdctl or the dashboard.
  mutating func perform(_ line: String) throws {
    let words = line.split(separator: " ").map(String.init)
    switch words[0] {
    case ":sleep": advance(to: now + .seconds(try #require(Int(words[1]))))
    case ":fail": try apply(.fail(Fault(words: Array(words.dropFirst()))))
    case ":heal": try apply(.heal(try #require(Fault.Target(words[1]))))
    case ":restart":
      let roles: [Engine.Process.Role] =
        [.apiServer, .controllerManager, .scheduler]
        + (words[1] == "all" ? [.kubelet, .kubeProxy] : [])
      for process in processes where roles.contains(process.role) {
        try apply(.kill(host: hosts[process.host].name, process: process.role.name))
      }
    case "etcdctl":
      var invocation = EtcdctlInvocation(line: line)
      run(&invocation, for: .seconds(30))
      try #require(invocation.exitCode == 0, "\(line): \(invocation.errorOutput)")
    default:
      var invocation =
        line.hasPrefix("{")
        ? KubectlInvocation.apply(try ManifestReader.read(text: line, file: "incident.yaml"))
        : KubectlInvocation(line: line)
      run(&invocation, for: .minutes(2))
      try #require(invocation.exitCode == 0, "\(line): \(invocation.errorOutput)")
    }
  }
}
