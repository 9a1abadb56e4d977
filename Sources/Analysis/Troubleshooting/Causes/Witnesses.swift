import Engine
import Inspection
import KubeAPI

/// The nodes on which a symptom of the application shows.
///
/// A replay that leaves one of them out may lose the symptom although nothing works any better, so
/// it proves no cause.
struct Witnesses {
  private let nodes: [String]
  /// A DaemonSet can leave a node out by itself, as when the node lacks a label.
  private let daemonNodes: [String]
  private let symptom: Symptom

  /// - Parameter world: one in which the symptom shows.
  init(of symptom: Symptom, in world: World) {
    let clients = world.clientNodes.map { world.hosts[$0].name }
    let hosts = Self.hosts(behind: symptom, in: world)
    let showing: [String] =
      switch symptom {
      case .names(nil), .newPods: clients
      case .requests, .pages: clients + hosts
      case .workload, .names, .request, .ownCalls, .configuration: hosts
      case .writes, .kubectl, .process, .node, .access, .deletion, .staleCaches, .oneEtcd,
        .etcdData, .goal, .existence, .leader, .manifests, .blaming:
        []
      }
    self.symptom = symptom
    nodes = showing.filter { Self.takesPart($0, in: world) }
    daemonNodes = symptom.subject?.kind == .daemonSet ? hosts : []
  }

  func areAll(in replay: World) -> Bool {
    let hosts = daemonNodes.isEmpty ? [] : Self.hosts(behind: symptom, in: replay)
    return nodes.allSatisfy { Self.takesPart($0, in: replay) }
      && daemonNodes.allSatisfy(hosts.contains)
  }

  private static func hosts(behind symptom: Symptom, in world: World) -> [String] {
    let pods = symptom.subject.map(Mechanism(world).pods(behind:)) ?? []
    return pods.map(\.spec.nodeName).filter { !$0.isEmpty }
  }

  private static func takesPart(_ name: String, in world: World) -> Bool {
    guard let node = world.object(.node, ObjectKey(name: name))?.node else { return false }
    return world.host(named: name)?.isPowered == true && !node.spec.unschedulable
  }
}
