import Basics
import Branching
import Engine
import KubeAPI
import Kubectl
import Manifests
import Scenarios

/// One edit that nobody chose, in a running application. Consecutive seeds go through the kinds.
package struct GeneratedStory: Sendable {
  package let name: String
  package let kind: String
  /// From the cluster's start to the last input.
  let timeline: Timeline
  /// When the application was ready, just before the edit.
  let begin: Tick

  /// Most changes of a field are refused, or change nothing.
  private static let mostTries: Int = 30
  /// Few of the fields in a workload's spec make its controller decide anything. These do.
  private static let decidingFields: [String: [String]] = [
    "deployment": ["replicas", "template"], "replicaset": ["replicas"],
    "daemonset": ["template"], "statefulset": ["replicas", "template"],
    "job": ["parallelism", "suspend", "activeDeadlineSeconds"],
  ]
  /// Each gets two stories in a round of the kinds. A DaemonSet has its share from the nodes' faults.
  private static let doubledKinds: [String] = [
    "deployment", "replicaset", "statefulset", "job", "cronjob",
  ]
  /// Besides the application's own objects.
  private static let others: [(kind: String, name: String)] = [
    ("node", "worker-2"), ("pod", "db-0"),
  ]

  /// The run in which the stories of a seed begin. Seeds that agree in `variant` share it.
  package static func application(variant: UInt64, planting bug: PlantedBug? = nil) throws
    -> Timeline
  {
    var spec = ClusterSpec(masters: variant == 1 ? 3 : 1, workers: 3, zones: 3, seed: variant + 1)
    spec.takesTurns = variant != 2
    var world = World(spec)
    world.installSoftware()
    world.powerOn()
    world.converge(deadline: world.now + .minutes(5))
    if let bug { world.plant(bug) }
    var timeline = Timeline(world)
    try timeline.apply(manifest: SampleApplication.definition)
    timeline.advance(to: timeline.now + .seconds(5))
    for object in SampleApplication.objects where !object.isRestless {
      try timeline.apply(
        manifest: object.manifest(named: object.name), registry: timeline.world.registry)
    }
    timeline.advance(to: timeline.now + .seconds(45))
    return timeline
  }

  /// One master, three masters, or no turns.
  package static func variant(ofSeed seed: UInt64) -> UInt64 { [0, 1, 0, 0, 2][Int(seed % 5)] }

  package init(seed: UInt64, in application: Timeline) throws {
    let world = application.world
    var edit = FieldEdit(PRNG(seed: seed))
    let doubled = SampleApplication.objects.filter { Self.doubledKinds.contains($0.kind) }
    let own = SampleApplication.objects + doubled
    let index = Int(seed % UInt64(own.count + Self.others.count))
    let target =
      index < own.count
      ? (kind: own[index].kind, name: own[index].name) : Self.others[index - own.count]
    var timeline = application
    try timeline.addRestless(among: [target.kind])
    begin = timeline.now
    timeline.advance(to: timeline.now + .seconds(1))
    var words: String
    if edit.isOne(in: 6) {
      words =
        target.kind == "node"
        ? "drain \(target.name) --ignore-daemonsets --force"
        : "delete \(target.kind) \(target.name) --wait=false"
      timeline.enter(line: words)
    } else if index < own.count, edit.isOne(in: 6) {
      words = "create a second \(target.kind)"
      let text = "---\n" + own[index].manifest(named: "second")
      timeline.enter(
        .apply(
          try ManifestReader.read(
            bytes: Array(text.utf8), file: "second.yaml", registry: world.registry)))
    } else {
      words = Self.patch(target.kind, target.name, with: &edit, on: &timeline)
    }
    if edit.isOne(in: 4) {
      timeline.advance(to: timeline.now + .milliseconds(edit.pick([0, 300, 2_000])))
      let fault = edit.pick(Situation.faults(in: world))
      // A cluster may not support it, as a small one has no second zone.
      if case .success = Result(catching: { try timeline.apply(.fail(fault)) }) {
        words += ", then " + fault.words.joined(separator: " ")
      }
    }
    name = words
    kind = target.kind
    self.timeline = timeline
  }

  /// A story of chosen lines, such as `scale deployment shop --replicas=3`.
  package init(typing lines: [String], in application: Timeline) {
    var timeline = application
    // If that fails, so does the line that names the object.
    try? timeline.addRestless(among: lines.flatMap { $0.split { !$0.isLetter }.map(String.init) })
    begin = timeline.now
    for line in lines {
      timeline.advance(to: timeline.now + .seconds(1))
      timeline.enter(line: line)
    }
    name = lines.joined(separator: ", ")
    kind = ""
    self.timeline = timeline
  }

  /// The story from its edit on, with the inputs yet to be replayed.
  var replay: Timeline {
    var past = timeline
    past.rewind(to: begin)
    return past
  }

  /// Tries changes until one is stored. The last one stays, even if it is refused.
  private static func patch(
    _ kind: String, _ name: String, with edit: inout FieldEdit, on timeline: inout Timeline
  )
    -> String
  {
    let start = timeline
    let resource = start.world.kindsInUse.first { $0.kind.lowercased() == kind }
    guard let object = resource.flatMap({ start.world.objects($0).first { $0.key.name == name } })
    else {
      timeline.enter(line: "delete \(kind) \(name)")
      return "delete the missing \(kind) \(name)"
    }
    var line = ""
    var path: [String] = []
    if let fields = decidingFields[kind], !edit.isOne(in: 4) { path = ["spec", edit.pick(fields)] }
    for _ in 1...mostTries {
      timeline = start
      let patch = edit.patch(for: object, under: path).text()
      line = "patch \(kind) \(name) --type=merge -p \(ShellWords.line([patch]))"
      let isStored = timeline.enter(line: line).hasSuffix("patched\n")
      if isStored { break }
    }
    return "change \(edit.path.joined(separator: ".")) of \(kind) \(name)"
  }
}

extension Timeline {
  fileprivate mutating func addRestless(among kinds: [String]) throws {
    for object in SampleApplication.objects where object.isRestless && kinds.contains(object.kind) {
      try apply(manifest: object.manifest(named: object.name), registry: world.registry)
      advance(to: now + .seconds(10))
    }
  }

  /// The line may name the cluster's custom kinds.
  @discardableResult
  fileprivate mutating func enter(line: String) -> String {
    enter(KubectlInvocation(line: line, context: KubectlContext().discovering(world.registry)))
  }

  /// Runs a command as one line of the user's, and returns its output.
  @discardableResult
  fileprivate mutating func enter(_ line: KubectlInvocation) -> String {
    var invocation = line
    command = RecordedCommand(invocation)
    defer { command = nil }
    run(&invocation, for: .seconds(30))
    return invocation.output
  }
}
