import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import SessionInterface

/// What the menus' entries have left behind that is not an active fault. `H` undoes or names it.
struct Leftovers {
  /// The commands that undo what can be undone.
  private(set) var undoing: [String] = []
  /// A clause for each, and then for what cannot be undone.
  private(set) var remarks: [String] = []
  private let namespace: String

  static let taintKey: String = "experiment"
  static let badTag: String = ":no-such-tag"

  init(_ context: LayerContext) {
    let timeline = context.timeline
    self.init(ofCommandsIn: timeline, namespace: context.status.commands.namespace)
    let past = timeline.inputs[..<timeline.seen]
    remarks += past.reversed().prefix { !$0.input.replacesEtcdData }.compactMap {
      Self.damage(by: $0, in: timeline.world)
    }
  }

  /// Without the damage that faults have done, which no command undoes.
  init(ofCommandsIn timeline: Timeline, namespace: String) {
    self.namespace = namespace
    let commands = timeline.inputs[..<timeline.seen].compactMap { $0.command?.words }
    for words in commands.unique { read(Array(words.dropFirst()), in: timeline.world) }
  }

  private mutating func read(_ words: [String], in world: World) {
    let nodes = words.compactMap { world.object(.node, ObjectKey(name: $0))?.node }
    switch words.first {
    case "cordon", "drain":
      for name in nodes.filter(\.spec.unschedulable).map(\.key.name) {
        add("uncordon " + name, "\(name) is still cordoned")
      }
    case "taint":
      for node in nodes where node.spec.taints.contains(where: { $0.key == Self.taintKey }) {
        add("taint nodes \(node.key.name) \(Self.taintKey)-", "\(node.key.name) is still tainted")
      }
    case "set" where words.contains { $0.hasSuffix(Self.badTag) }: readImages(in: world)
    default: break
    }
  }

  private mutating func readImages(in world: World) {
    let withHistory: [ResourceKind] = [.deployment, .statefulSet, .daemonSet]
    for object in (withHistory + [.replicaSet, .pod]).flatMap({ world.objects($0) }) {
      let containers = (object.workload?.template.spec ?? object.pod?.spec)?.containers ?? []
      guard object.metadata.controller == nil,
        containers.contains(where: { $0.image.hasSuffix(Self.badTag) })
      else { continue }
      let key = object.key
      let remark = "\(key.name) still has its bad image"
      guard withHistory.contains(object.kind) else {
        remarks.append(remark + ", which set image replaces")
        continue
      }
      add("rollout undo \(object.kind.singular)/\(key.name)\(key.flag(besides: namespace))", remark)
    }
  }

  private mutating func add(_ command: String, _ remark: String) {
    guard !undoing.contains(command) else { return }
    undoing.append(command)
    remarks.append(remark)
  }

  private static func damage(by recorded: Timeline.Recorded, in world: World) -> String? {
    switch recorded.input {
    case .removeMachine(let name) where world.object(.node, ObjectKey(name: name)) == nil:
      "\(name) stays removed: press J to add a node"
    case .fail(let fault) where [.corruptLog, .corruptValue, .lost].contains(fault.effect):
      "etcd's data on \(fault.target.place) stays damaged: replace that member"
    default: nil
    }
  }
}

extension Input {
  /// On a node, the user may do anything.
  fileprivate var replacesEtcdData: Bool {
    switch self {
    case .etcdJoin, .etcdRestore, .addMachine, .ssh: isChange
    default: false
    }
  }
}
