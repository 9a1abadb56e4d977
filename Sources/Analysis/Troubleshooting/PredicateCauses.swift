import Basics
import Engine
import Explain
import Inspection
import KubeAPI
import Scenarios

/// Explains why a predicate does not hold, using the same queries as the dashboard's `w` key.
extension Predicate {
  /// The causes of the observed state, most direct first; empty if none is known. Unrelated recent
  /// events are not included.
  package func causes(in world: World) -> [String] {
    for question in questions(world) {
      let lines =
        switch question {
        case .why(let subject): Explanation(subject, in: world).lines().map(\.text)
        case .whyNot(let goal): Self.lines(of: WhyNot(goal, in: world))
        }
      if !lines.isEmpty { return lines }
    }
    return []
  }

  private enum Question {
    case why(WhySubject)
    case whyNot(WhyNotGoal)
  }

  /// Describes the unmet condition, its blocker and the component that acts next; empty if all
  /// conditions are met.
  private static func lines(of answer: WhyNot) -> [String] {
    answer.unmet == nil
      ? []
      : [answer.summary]
        + answer.answer().filter { $0.part != .met && $0.part != .missing }.map(\.text)
  }

  /// The queries to try, most informative first. The first with a result is used.
  private func questions(_ world: World) -> [Question] {
    switch self {
    case .pods(let pods): return Self.questions(about: pods, world)
    case .node(let name, let condition, _):
      return [.why(.field(Self.node(name), "status.conditions[\(condition)].status"))]
    case .taint(let name, let key, let effect, _):
      let taints = world.object(.node, ObjectKey(name: name))?.node?.spec.taints ?? []
      return taints.filter { $0.key == key && (effect == nil || $0.effect == effect) }
        .map { .why(.field(Self.node(name), "spec.taints[\(key):\($0.effect)].effect")) }
    case .deployment(let key, _):
      let available = "status.availableReplicas"
      return [
        .whyNot(.rolledOut(key)), .why(.field(ObjectReference(.deployment, key), available)),
      ]
    case .endpoints(let key, _): return [.whyNot(.endpoints(key))]
    case .leader(let leader):
      return world.leaders(of: leader.of).isEmpty
        ? [.whyNot(.leader(leader.of))] : [.why(.leader(leader.of))]
    case .etcd: return world.etcdHealth.hasQuorum ? [] : [.whyNot(.committed)]
    case .field(let kind, let key, let path, _):
      // Query the field if the object exists, because the object's last write may be unrelated to
      // it.
      guard let object = world.object(kind, key) else {
        return [.why(.object(ObjectReference(kind, key)))]
      }
      return FieldDiff.value(at: path, of: object) == nil
        ? [] : [.why(.field(ObjectReference(kind, key), path))]
    case .object(let kind, let key, let isPresent):
      let object = ObjectReference(kind, key)
      // Find out who deleted the missing object, or who created the unexpected one.
      return [.why(isPresent ? .object(object) : .field(object, "metadata.name"))]
    case .apiServer(let host, _):
      let server = world.host(named: host).flatMap { world.process(.apiServer, on: $0.id) }
      return [.whyNot(.balanced(host))] + (server.map { [.why(.process($0.id))] } ?? [])
    case .event(let event):
      guard event.isPresent, let kind = event.kind, let name = event.name else { return [] }
      let key = ObjectKey(namespace: kind.isNamespaced ? event.namespace : "", name: name)
      return [.whyNot(.event(ObjectReference(kind, key)))]
    case .access, .rights, .isolation: return []
    case .traffic(let traffic): return [.whyNot(.served(traffic.probe))]
    case .proxy, .phantoms, .converged: return []
    }
  }

  private static func node(_ name: String) -> ObjectReference {
    ObjectReference(.node, ObjectKey(name: name))
  }

  /// The queries about the first selected pod that is stuck terminating or is not ready.
  private static func questions(about wanted: PodsPredicate, _ world: World) -> [Question] {
    let pods = wanted.matching(world)
    let isStuck = (wanted.terminating ?? .max) < pods.count { $0.metadata.deletionTimestamp != nil }
    guard
      let pod = pods.first(where: { pod in
        isStuck
          ? pod.metadata.deletionTimestamp != nil
          : pod.metadata.deletionTimestamp == nil && !pod.isReady
      })
    else { return [] }
    if isStuck { return [.whyNot(.gone(pod.reference))] }
    return [
      .whyNot(.running(pod.key)), .why(.field(pod.reference, "status.conditions[Ready].status")),
    ]
  }
}
