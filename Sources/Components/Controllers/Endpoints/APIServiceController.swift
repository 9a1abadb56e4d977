import Basics
import ControllerRuntime
import KubeAPI

/// Keeps each APIService's Available condition current. A real cluster does this in kube-apiserver,
/// which also calls the backend.
struct APIServiceController: Controller {
  let name: String = "apiservice-availability-controller"
  let workers: Int = 5
  let watches: [ResourceKind] = [.service, .endpointSlice, .apiService]
  let activatedBy: [ResourceKind] = [.apiService]

  mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    let changed = delta.object
    if changed.kind == .apiService { return context.enqueue(changed.reference) }
    for (_, api) in context[.apiService].objects
    where api.backend?.namespace == changed.key.namespace {
      context.enqueue(api.reference)
    }
  }

  mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    guard let api = context[.apiService][key.key] else { return .done }
    let wanted = availability(of: api.backend, context)
    var conditions = api.apiServiceConditions
    let old = conditions["Available"]
    if old?.status == wanted.status, old?.message == wanted.message { return .done }
    conditions.set(wanted, now: context.time.wall.truncatedToSeconds)
    context.decide(
      key, .marksAPIService(isAvailable: wanted.status == "True", message: wanted.message))
    context.call(
      .update(object: api.withFields { $0[path: "status.conditions"] = conditions.json }, .status))
    return .done
  }

  private func availability(of backend: ObjectKey?, _ context: ControllerContext) -> Condition {
    func condition(_ status: String, _ reason: String, _ message: String) -> Condition {
      Condition(type: "Available", status: status, reason: reason, message: message)
    }
    guard let backend else {
      return condition("True", "Local", "Local APIServices are always available")
    }
    let subject = "service/\(backend.name) in \"\(backend.namespace)\""
    guard let service = context[.service][backend]?.service else {
      return condition("False", "ServiceNotFound", subject + " is not present")
    }
    var isReady = service.spec.type == "ExternalName"
    context[.endpointSlice].forEach(inNamespace: backend.namespace) {
      if $0.endpointSlice?.isReady(forService: backend.name) == true { isReady = true }
    }
    return isReady
      ? condition("True", "Passed", "all checks passed")
      : condition("False", "MissingEndpoints", "endpointslices for \(subject) have no addresses")
  }

  func digest(into digest: inout Digest) {}
}

extension ControllerContext {
  /// The group and version of each APIService that is not available.
  var unavailableAPIs: [String] {
    self[.apiService].objects.map { $0.1 }
      .filter { $0.apiServiceConditions["Available"]?.status == "False" }
      .map {
        let spec = $0.fields["spec"] ?? .null
        return spec.string("group") + "/" + spec.string("version")
      }
  }
}

extension APIObject {
  fileprivate var backend: ObjectKey? {
    fields[path: "spec.service"].map {
      ObjectKey(namespace: $0.string("namespace"), name: $0.string("name"))
    }
  }

  fileprivate var apiServiceConditions: [Condition] {
    (fields["status"] ?? .null).field("conditions")
  }
}
