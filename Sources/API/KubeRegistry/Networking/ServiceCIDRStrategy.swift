import Basics
import KubeAPI

struct ServiceCIDRStrategy: ExtendedStrategy {
  /// In a real cluster a controller adds this condition a moment later.
  func created(_ object: APIObject, now: Timestamp) -> APIObject {
    var ready: Condition = Condition(
      type: "Ready", status: "True", message: "Kubernetes Service CIDR is ready")
    ready.lastTransitionTime = now
    return object.withFields { $0[path: "status.conditions"] = [ready].json }
  }

  func check(_ object: APIObject, old: APIObject?, _ validator: inout Validator) {
    for (index, range) in (object.fields["spec"]?.strings("cidrs") ?? []).enumerated() {
      validator.addressRange("spec.cidrs[\(index)]", range)
    }
  }
}
