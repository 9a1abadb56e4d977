import Basics
import ControllerRuntime
import Engine
import Inspection
import KubeAPI
import KubeProxy
import KubeScheduler
import Kubelet

/// Whose passes are due, and have not been shown. Work that is delayed until later is left out.
package struct QueuedWork: Sendable, Equatable {
  private struct Share: Sendable, Equatable {
    let actor: Actor
    var passes: Int
  }

  private var shares: [Share] = []

  /// - Parameter shown: the number of the last pass that has been shown.
  init(after shown: UInt64, in world: World) {
    for entry in world.passes.after(shown) {
      let reading = PassReading(entry, in: world)
      if reading.isShown { add(1, for: reading.actor) }
    }
    for process in world.processes where process.isRunning {
      switch process.role {
      case .controllerManager, .cloudControllerManager:
        for controller in world.controllerHost(of: process.id)?.view.controllers ?? [] {
          add(controller.queued + controller.inWork, for: Actor(controller: controller.name))
        }
      case .scheduler where world.schedulers[process.index].isLeading:
        add(world.schedulers[process.index].observe(limit: 0).activeCount, for: Actor(.scheduler))
      case .kubelet: add(world.kubelets[process.index].heldSyncs, for: Actor(.kubelet))
      case .kubeProxy: add(world.proxies[process.index].awaitsTurn ? 1 : 0, for: Actor(.kubeProxy))
      default: break
      }
    }
    if shares.isEmpty { addUnseenChanges(in: world) }
  }

  /// A change is in no queue until its controller has looked at it.
  private mutating func addUnseenChanges(in world: World) {
    for name in world.controllersYetToReact { add(1, for: Actor(controller: name)) }
  }

  private mutating func add(_ passes: Int, for actor: Actor) {
    guard passes > 0 else { return }
    guard let index = shares.firstIndex(where: { $0.actor == actor }) else {
      return shares.append(Share(actor: actor, passes: passes))
    }
    shares[index].passes += passes
  }

  package var isEmpty: Bool { shares.isEmpty }

  /// From the longest form to the shortest: `deployment, scheduler (2)`.
  package var forms: [String] {
    let names = shares.map { $0.actor.name + ($0.passes > 1 ? " (\($0.passes))" : "") }
    guard !names.isEmpty else { return ["no other work"] }
    return names.indices.map { omitted in
      names.dropLast(omitted).joined(separator: ", ") + (omitted > 0 ? " and \(omitted) more" : "")
    }
  }
}
