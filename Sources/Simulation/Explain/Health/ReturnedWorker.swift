import Basics
import Engine
import Inspection
import KubeAPI

/// A worker that has come back from a fault, and whose pods were replaced elsewhere meanwhile.
struct ReturnedWorker {
  let world: World
  let observation: Observation

  private static let mostSearchedInputs: Int = 20

  var statement: Statement? {
    guard !observation.isLarge else { return nil }
    for recorded in world.recordedInputs.reversed().prefix(Self.mostSearchedInputs) {
      guard case .fail(let fault) = recorded.input, case .host(let name) = fault.target,
        isEmptyWorker(name), hasPod(createdAfter: recorded.at)
      else { continue }
      return Statement("\(name) is back, but pods never move back.", .ready(Claim.node(name)))
    }
    return nil
  }

  private func isEmptyWorker(_ name: String) -> Bool {
    guard let node = observation.nodes.first(where: { $0.name == name }) else { return false }
    let isOpen = node.ready == "True" && !node.isCordoned
    let hasPods = observation.pods.userPods.contains { $0.node == name }
    return world.hosts[node.host].role == .worker && isOpen && !hasPods
  }

  private func hasPod(createdAfter time: Tick) -> Bool {
    world.userObjects(.pod).contains { pod in
      guard let creation = pod.metadata.creationTimestamp else { return false }
      return world.wallClock - creation < world.now - time
    }
  }
}
