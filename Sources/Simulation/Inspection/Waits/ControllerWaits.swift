import ControllerRuntime
import Engine
import KubeAPI

/// The reasons that the leading managers' controllers have given when they last stopped.
package struct ControllerWaits {
  private let hosts: [ControllerHost]
  private let silenced: String?

  package init(_ world: World) {
    let facts = ClusterFacts(world)
    hosts =
      facts.leader(of: .controllerManager).active.map { world.controllerManagers[$0.index].host }
      + facts.leader(of: .cloudControllerManager).active.map {
        world.cloudControllerManagers[$0.index].host
      }
    silenced = world.isPlanted(.statefulSetGivesNoReason) ? "statefulset-controller" : nil
  }

  package func on(_ object: ObjectReference) -> [ControllerWait] {
    hosts.flatMap { $0.reasons(on: object) }.filter { $0.controller != silenced }
  }

  package func of(_ controller: String, on object: ObjectReference) -> ControllerWait? {
    on(object).first { $0.controller == controller }
  }

  package func of(_ controller: String) -> [ControllerWait] {
    hosts.flatMap { $0.reasons(of: controller) }
  }
}

extension World {
  package var controllersYetToReact: [String] {
    let managers = masterHosts.compactMap { process(.controllerManager, on: $0) }
    return managers.filter(\.isRunning).flatMap {
      controllerHost(of: $0.id)?.controllersYetToReact ?? []
    }
  }
}
