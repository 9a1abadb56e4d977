import ControllerRuntime
import Engine
import KubeAPI

/// The reasons that the leading managers' controllers have given when they last stopped.
package struct ControllerWaits {
  private let hosts: [ControllerHost]
  private let silenced: String?

  package init(_ world: World) {
    hosts = world.masterHosts.flatMap { world.hosts[$0].processes }.compactMap { id in
      let role = world.processes[id].role
      guard role == .controllerManager || role == .cloudControllerManager else { return nil }
      let process = world.processes[id]
      guard process.isRunning, world.believesToLead(process) else { return nil }
      return role == .controllerManager
        ? world.controllerManagers[process.index].host
        : world.cloudControllerManagers[process.index].host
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
