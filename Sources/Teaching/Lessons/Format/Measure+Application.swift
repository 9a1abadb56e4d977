import Basics
import Engine
import Inspection
import KubeAPI

// Figures about all of the user's workloads, for a lesson that does not know their names.
extension Measure {
  enum ApplicationFigure: String, CaseIterable {
    case wanted, running, missing, placed, busiestWorker, requests, aftermath, evicted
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
    case .aftermath: name(aftermath)
    case .evicted: count { lostPods(in: $0).count { $0.metadata.deletionTimestamp != nil } }
    case .requests:
      name { world in
        guard let reach = ClusterFacts(world).worstRequests else {
          return "no Service takes requests"
        }
        return reach.percent == 100 ? "every request succeeds" : reach.clause
      }
    }
  }

  private static func lostPods(in world: World) -> [Pod] {
    world.userObjects(.pod).compactMap(\.pod).filter {
      world.host(named: $0.spec.nodeName)?.isPowered == false
    }
  }

  /// What becomes of the pods on the machines that are off, a sentence for each kind.
  @Sendable private static func aftermath(in world: World) -> String? {
    let lost = lostPods(in: world)
    let owners = lost.map { $0.metadata.controller?.kind }
    var sentences: [String] = []
    if owners.contains("ReplicaSet") || owners.contains("ReplicationController") {
      sentences.append("Five minutes later, they are evicted and replaced.")
    }
    if owners.contains("StatefulSet") {
      sentences.append("A StatefulSet's pod is not replaced while it may still be running.")
    }
    if owners.contains(nil) { sentences.append("A pod without a controller is not replaced.") }
    let withFiles = lost.filter { $0.spec.volumes.contains { $0.carried["emptyDir"] != nil } }
    let names = withFiles.compactMap { world.object(.pod, $0.key) }.map {
      world.workload(of: $0).key.name
    }
    if !names.isEmpty {
      sentences.append("What \(names.unique.listed) kept in an emptyDir is gone with the pod.")
    }
    return sentences.joined(separator: " ")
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
