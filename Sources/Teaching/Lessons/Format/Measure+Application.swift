import Engine
import Inspection
import KubeAPI

// Figures about all of the user's workloads, for a lesson that does not know their names.
extension Measure {
  enum ApplicationFigure: String, CaseIterable {
    case wanted, running, missing, placed, busiestWorker, requests
  }

  static func application(_ figure: ApplicationFigure) -> Measure {
    switch figure {
    case .wanted: count(wanted)
    case .running: count { running(in: $0).count }
    case .missing: count { max(wanted(in: $0) - running(in: $0).count, 0) }
    case .placed: count { lastingPods(in: $0).count { !$0.spec.nodeName.isEmpty } }
    case .busiestWorker:
      name { world in
        let nodes = running(in: world).map(\.spec.nodeName)
        return world.spec.workers.map(\.name).max { a, b in
          nodes.count { $0 == a } < nodes.count { $0 == b }
        }
      }
    case .requests:
      name { world in
        guard let reach = ClusterFacts(world).worstRequests else {
          return "no Service takes requests"
        }
        return reach.percent == 100 ? "every request succeeds" : reach.clause
      }
    }
  }

  /// A Job's pods are meant to end.
  private static func lastingPods(in world: World) -> [Pod] {
    world.userObjects(.pod).compactMap(\.pod).filter {
      $0.isActive && $0.metadata.controller?.kind != "Job"
    }
  }

  @Sendable private static func wanted(in world: World) -> Int {
    let kinds: [ResourceKind] = [.deployment, .statefulSet, .daemonSet, .replicationController]
    let owned = kinds.flatMap(world.userObjects).reduce(0) {
      $0 + Int($1.workload?.progress?.desired ?? 0)
    }
    return owned + lastingPods(in: world).count { $0.metadata.controller == nil }
  }

  /// Those that are ready, on a machine that really runs them.
  private static func running(in world: World) -> [Pod] {
    lastingPods(in: world).filter(ClusterFacts(world).isWorking)
  }
}
