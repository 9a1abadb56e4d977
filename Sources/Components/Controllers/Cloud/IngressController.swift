import Basics
import ControllerRuntime
import KubeAPI

/// Gives every Ingress, whatever its class, the address of the cloud's HTTP proxy. Kubernetes ships
/// no such controller: a real cluster needs one installed.
struct IngressController: Controller {
  let name: String = "ingress-controller"
  let workers: Int = 1
  let watches: [ResourceKind] = [.ingress]
  let activatedBy: [ResourceKind] = [.ingress]

  mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    context.enqueue(delta.object.reference)
  }

  mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    guard let ingress: Ingress = context.view(key.key), ingress.addresses.isEmpty else {
      return .done
    }
    let published: APIObject = ingress.object.withFields {
      $0[path: "status.loadBalancer.ingress"] = .array([.fields(["ip": Ingress.proxyAddress])])
    }
    context.decide(key, .publishesAddress(Ingress.proxyAddress))
    context.call(.update(object: published, .status))
    return .done
  }

  // It keeps no state.
  func digest(into digest: inout Digest) {}
}
