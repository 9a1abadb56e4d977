import Inspection
import Lessons

/// Which parts the one drawing of the cluster has, on the Overview, on the Map or on a stage.
enum PictureParts {
  case overview
  case map
  case stage(Scene.Stage)

  /// What the Overview has no rows for.
  private static let mapOnly: Set<Scene.Stage.Part> = [
    .kubelet, .runtime, .kubeProxy, .masterAgents, .cloudControllerManager, .cloud,
  ]
  /// What only a lesson has a reason to draw.
  private static let stageOnly: Set<Scene.Stage.Part> = [.labels, .addresses]

  var stage: Scene.Stage? { if case .stage(let stage) = self { stage } else { nil } }
  var isMap: Bool { if case .map = self { true } else { false } }
  var isOverview: Bool { if case .overview = self { true } else { false } }

  func has(_ part: Scene.Stage.Part) -> Bool {
    switch self {
    case .overview: !Self.mapOnly.contains(part) && !Self.stageOnly.contains(part)
    case .map: !Self.stageOnly.contains(part)
    case .stage(let stage): stage.has(part)
    }
  }

  func draws(_ role: Process.Role) -> Bool { stage?.draws(role) ?? true }

  func draws(_ node: Observation.Node) -> Bool {
    stage?.draws(machine: node.name, isWorker: node.isWorker) ?? true
  }

  /// Those of a node's kubelet, runtime and proxy that have a place on its card.
  func agents(onWorker isWorker: Bool) -> [Process.Role] {
    isOverview || !isWorker && !has(.masterAgents) ? [] : AgentRows.roles.filter(draws)
  }
}
