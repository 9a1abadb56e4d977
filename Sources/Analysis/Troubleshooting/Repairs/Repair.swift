import Basics
import Engine
import Etcdctl
import Explain
import KubeAPI
import Kubectl
import Scenarios

/// Something to try on a copy.
package struct Repair: Sendable {
  enum Step: Sendable {
    case command(Command)
    /// Creates an object, in place of one with its name. No command could hold a whole manifest.
    case recreate(APIObject, words: String)
  }

  var steps: [Step]
  /// It takes back what the user did.
  var isUndo: Bool = false

  init(steps: [Step], isUndo: Bool = false) { (self.steps, self.isUndo) = (steps, isUndo) }
  package init(_ commands: [Command]) { steps = commands.map(Step.command) }

  /// Nil unless every step can be typed.
  package var commands: [String]? {
    let lines = steps.compactMap {
      if case .command(let command) = $0 { command.line } else { nil }
    }
    return lines.count == steps.count ? lines : nil
  }

  package var text: String {
    steps.map {
      switch $0 {
      case .command(let command): "`\(command.line)`"
      case .recreate(_, let words): words
      }
    }.joined(separator: ", then ")
  }

  /// Returns false if a step was refused.
  package func apply(to world: inout World) -> Bool {
    steps.allSatisfy { step in
      switch step {
      case .command(let command): Self.perform(command, on: &world)
      case .recreate(let object, _): Self.recreate(object, in: &world)
      }
    }
  }
}

extension Repair {
  private static let commandLimit: Span = .seconds(45)

  private static func perform(_ command: Command, on world: inout World) -> Bool {
    func give(_ inputs: [Input]) -> Bool {
      !inputs.isEmpty
        && inputs.allSatisfy { input in (try? { _ = try world.applyAtomically(input) }()) != nil }
    }
    switch command {
    case .heal(let target): return give([.heal(target)])
    case .restart(let includesNodes): return give(world.restartInputs(includesNodes: includesNodes))
    case .addWorker:
      return give([.addMachine(world.withDefaults(ClusterSpec.Machine(name: "", role: .worker)))])
    case .onNode(let host, let script):
      return world.run(script, on: host, for: commandLimit).exitCode == 0
    case .etcdctl(let arguments):
      var invocation = EtcdctlInvocation(["etcdctl"] + arguments)
      world.run(&invocation, for: commandLimit)
      return invocation.exitCode == 0
    case .kubectl(let arguments):
      return KubectlInvocation.run(arguments, on: &world, for: commandLimit).exitCode == 0
    }
  }

  private static func recreate(_ object: APIObject, in world: inout World) -> Bool {
    _ = perform(
      object.reference.kubectl("delete", with: ["--ignore-not-found", "--now"]), on: &world)
    var json = object.json().objectValue ?? JSONObject()
    let generated = ["controller-uid", "batch.kubernetes.io/controller-uid"]
    json["status"] = nil
    json["metadata"] = .fields([
      "name": object.key.name, "namespace": object.key.namespace, "labels": object.metadata.labels,
      "annotations": object.metadata.annotations,
    ])
    if object.kind == .pod { json[path: "spec.nodeName"] = nil }
    // A claim's annotations record what its controllers have done.
    if object.kind == .persistentVolumeClaim { json[path: "metadata.annotations"] = nil }
    if object.kind == .job, var labels = json[path: "spec.template.metadata.labels"]?.objectValue {
      for label in generated { labels[label] = nil }
      json[path: "spec.selector"] = nil
      json[path: "spec.template.metadata.labels"] = .object(labels)
    }
    guard let fresh = try? APIObject(json: .object(json), as: object.kind) else { return false }
    var request = APIRequest(
      .create, object.kind, namespace: object.key.namespace, name: object.key.name)
    request.body = .object(fresh)
    guard let id = world.send(request) else { return false }
    world.advance(to: world.now + .milliseconds(200))
    return world.takeAnswer(id).map { $0.refusal == nil } ?? false
  }
}
