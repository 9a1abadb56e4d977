import Engine
import Lessons

/// Which parts the one drawing of the cluster has, on the Overview, on the Map or on a stage.
package enum PictureParts {
  typealias Part = Scene.Stage.Part

  case overview
  case map
  case stage(Scene.Stage)

  var stage: Scene.Stage? { if case .stage(let stage) = self { stage } else { nil } }
  var isMap: Bool { if case .map = self { true } else { false } }
  var isOverview: Bool { if case .overview = self { true } else { false } }

  /// Whether the etcd view has only its members. It is whole on a stage that names neither.
  var lacksRaftLog: Bool { has(.members) && !has(.log) }

  func has(_ part: Part) -> Bool {
    if case .stage(let stage) = self { return stage.has(part) }
    return switch part {
    case .labels, .addresses, .cpu, .rules, .etcdKeys, .snapshot, .filter, .scores, .taints: false
    case .cloud: isMap
    default: true
    }
  }

  func draws(_ role: Process.Role) -> Bool { stage?.draws(role) ?? true }

  func hasPlace(for role: Process.Role) -> Bool { stage?.hasPlace(for: role) ?? true }

  /// Whether a card has its runtime and its proxy, and a master's its kubelet too.
  func drawsAgents(onWorker isWorker: Bool, at scale: PictureScale) -> Bool {
    isOverview ? scale == .tall : isWorker || has(.masterAgents)
  }
}
