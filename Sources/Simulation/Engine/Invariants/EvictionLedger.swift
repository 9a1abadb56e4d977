import Basics
import KubeAPI
import PersistentCollections

/// Checks that each eviction of a healthy pod was taken from its budget's allowance.
struct EvictionLedger: Sendable {
  /// An eviction that began before a budget existed may take this long to finish.
  private static let requestTimeout: Span = .seconds(35)
  private var budgets: PersistentMap<ObjectKey, (budget: PodDisruptionBudget, since: Tick)> =
    PersistentMap()
  private var granted: PersistentMap<ObjectKey, Bool> = PersistentMap()

  var isEmpty: Bool { budgets.isEmpty && granted.isEmpty }

  mutating func apply(budget key: ObjectKey, _ new: PodDisruptionBudget?, at now: Tick) {
    guard let new, let (old, since) = budgets[key], old.spec == new.spec else {
      budgets[key] = new.map { ($0, now) }
      return
    }
    budgets[key] = (new, since)
    guard old.disruptionsAllowed > 0, new.disruptionsAllowed == old.disruptionsAllowed - 1,
      let pod: String = new.disruptedPods.entries.first(where: {
        old.disruptedPods[$0.key] != $0.value
      })?.key
    else { return }
    granted[ObjectKey(namespace: key.namespace, name: pod)] = true
  }

  /// For the eviction of a healthy pod under a budget, whether it was granted; nil for other writes.
  mutating func apply(old: Pod, new: Pod?, at now: Tick) -> (budget: ObjectKey, wasGranted: Bool)? {
    guard let new else {
      granted[old.key] = nil
      return nil
    }
    guard new.isMarkedForEviction, !old.isMarkedForEviction, old.isSubjectToBudgets,
      old.isReady,
      let budget: ObjectKey = budgets.first(where: {
        $0.value.budget.covers(old) && now - $0.value.since > Self.requestTimeout
      })?.key
    else { return nil }
    return (budget, granted.contains(old.key))
  }
}
