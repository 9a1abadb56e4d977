import KubeAPI

struct PodDisruptionBudgetStrategy: ExtendedStrategy {
  func check(_ object: APIObject, old: APIObject?, _ validator: inout Validator) {
    let budget: PodDisruptionBudget = PodDisruptionBudget(object)
    if budget.minAvailable != nil, budget.maxUnavailable != nil {
      let shown: JSONObject = JSONObject([
        ("MinAvailable", budget.minAvailable.json), ("Selector", budget.selector.json),
        ("MaxUnavailable", budget.maxUnavailable.json),
        ("UnhealthyPodEvictionPolicy", budget.spec["unhealthyPodEvictionPolicy"] ?? .null),
      ])
      validator.invalid(
        "spec", .object(shown), "minAvailable and maxUnavailable cannot be both set")
    }
    for field in ["minAvailable", "maxUnavailable"] {
      guard let share: IntOrString = budget.spec[field].map(IntOrString.init(json:)) else {
        continue
      }
      validator.share("spec.\(field)", share)
      if case .string = share, share.scaled(of: 100, roundUp: true) ?? 0 > 100 {
        validator.invalid("spec.\(field)", share.json, "must not be greater than 100%")
      }
    }
    if let selector: LabelSelector = budget.selector {
      validator.selector("spec.selector", selector)
    }
    for field in ["disruptionsAllowed", "currentHealthy", "desiredHealthy", "expectedPods"] {
      validator.nonNegative("status.\(field)", budget.status.field(field))
    }
  }
}
