import Engine
import Scenarios

/// One thing that can go wrong.
package enum SingleFailure: Sendable, Hashable {
  case node(String)
  case zone(String)
  case drain(String)
  /// Each node in turn is drained, restarted and uncordoned.
  case upgrade

  /// Reads `node/NAME`, `zone/NAME` or `drain/NAME`.
  package init?(_ text: String) {
    let parts = text.split(separator: "/", maxSplits: 1).map(String.init)
    guard parts.count == 2,
      let failure = [Self.node, Self.zone, Self.drain].map({ $0(parts[1]) })
        .first(where: { $0.kind == parts[0] })
    else { return nil }
    self = failure
  }

  package var kind: String {
    switch self {
    case .node: "node"
    case .zone: "zone"
    case .drain: "drain"
    case .upgrade: "upgrade"
    }
  }

  package var name: String {
    switch self {
    case .node(let name), .zone(let name), .drain(let name): name
    case .upgrade: "all"
    }
  }

  package var target: String { kind + "/" + name }

  package var text: String {
    switch self {
    case .node(let name): "node \(name) loses power"
    case .zone(let name): "zone \(name) loses power"
    case .drain(let name): "node \(name) is drained"
    case .upgrade: "every node is drained and restarted in turn"
    }
  }

  /// The step that a trial performs, and that the dashboard offers. An upgrade takes many.
  package var action: ScenarioStep.Action? {
    switch self {
    case .node(let name): .fail(Fault(.host(name)))
    case .zone(let name): .fail(Fault(.zone(name)))
    case .drain(let name):
      .kubectl(
        ["drain", name, "--ignore-daemonsets", "--delete-emptydir-data", "--force"], exitCode: nil)
    case .upgrade: nil
    }
  }
}

extension World {
  /// The upgrade and the zones come first, because their trials take longest. The only zone of a cluster is left out.
  package var singleFailures: [SingleFailure] {
    let machines = runningMachines
    let zones = Set(machines.map(\.zone))
    return [.upgrade]
      + (zones.count > 1 ? zones.subtracting([""]).sorted().map(SingleFailure.zone) : [])
      + machines.map { .node($0.name) }
      + machines.filter { $0.role != .etcd }.map { .drain($0.name) }
  }

  var runningMachines: [Host] {
    hosts.filter { $0.isInCluster && $0.isPowered && $0.role != .loadBalancer }
  }
}
