import Basics
import Engine
import Inspection
import KubeAPI

/// A worker that has come back from a fault or a drain, and whose pods were replaced elsewhere meanwhile.
struct ReturnedWorker {
  let world: World
  let observation: Observation

  private static let mostSearchedInputs: Int = 100

  var statement: Statement? {
    guard !observation.isLarge else { return nil }
    var isBeforeEviction = false
    for recorded in world.recordedInputs.reversed().prefix(Self.mostSearchedInputs) {
      if case .request(let request) = recorded.input, request.subresource == .eviction {
        isBeforeEviction = true
      }
      let names = nodes(takenOutBy: recorded.input, isBeforeEviction: isBeforeEviction)
      guard let name = names.first(where: isEmptyWorker), hasPod(createdAfter: recorded.at)
      else { continue }
      return Statement("\(name) is back, but pods never move back.", .ready(Claim.node(name)))
    }
    return nil
  }

  /// A drain patches its node, and then evicts.
  private func nodes(takenOutBy input: Input, isBeforeEviction: Bool) -> [String] {
    switch input {
    case .fail(let fault):
      return world.hosts.filter { [.host($0.name), .zone($0.zone)].contains(fault.target) }
        .map(\.name)
    case .request(let request) where request.kind == .node && request.verb == .patch:
      return isBeforeEviction ? [request.name] : []
    default: return []
    }
  }

  private func isEmptyWorker(_ name: String) -> Bool {
    guard let node = observation.nodes.first(where: { $0.name == name }) else { return false }
    let isOpen = node.isSchedulable
    let hasPods = observation.pods.userPods.contains { $0.node == name }
    return world.hosts[node.host].role == .worker && isOpen && !hasPods
  }

  private func hasPod(createdAfter time: Tick) -> Bool {
    world.userObjects(.pod).contains { pod in
      guard let creation = pod.metadata.creationTimestamp else { return false }
      // A creation time is cut to whole seconds.
      return world.wallClock - creation < world.now - time + .seconds(1)
    }
  }
}
