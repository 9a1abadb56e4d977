import Basics
import ControllerRuntime
import KubeAPI

/// Gives a ClusterRole with an `aggregationRule` the rules of the ClusterRoles that it selects.
struct ClusterRoleAggregationController: Controller {
  let name: String = "clusterrole-aggregation-controller"
  let workers: Int = 5
  let activatedBy: [ResourceKind] = [.clusterRole]
  let watches: [ResourceKind] = [.clusterRole]
  private var aggregated: [ObjectReference] = []

  mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    let role: APIObject = delta.object
    aggregated.removeAll { $0 == role.reference }
    if context[.clusterRole][role.key]?.fields["aggregationRule"] != nil {
      aggregated.append(role.reference)
    }
    for key in aggregated { context.enqueue(key) }
  }

  mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    guard let role: RBACRole = context[.clusterRole][key.key].map(RBACRole.init),
      role.selectors != nil
    else { return .done }
    let (sources, rules): ([RBACRole], [PolicyRule]) = role.aggregate(
      context[.clusterRole].objects.map { RBACRole($0.1) })
    // Roles that select each other could otherwise reorder their rules forever.
    guard Set(rules) != Set(role.rules) else { return .done }
    let inputs: [Basis.Input] = sources.map {
      Basis.Input(
        "rules", .count($0.rules.count), of: $0.object.reference,
        revision: $0.object.resourceVersion)
    }
    context.decide(key, .aggregatesRoles(sources.count), Basis("aggregationRule", inputs: inputs))
    context.call(.update(object: role.object.withFields { $0["rules"] = rules.map(\.json).json }))
    return .done
  }

  func digest(into digest: inout Digest) {
    digest.combine(keys: aggregated)
  }
}
