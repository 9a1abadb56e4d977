import Basics
import KubeAPI

struct DeploymentStrategy: TypedStrategy {
  typealias Object = Deployment

  var replicas: WritableKeyPath<Deployment, Int32?>? { \Deployment.spec.replicas }

  func applyDefaults(_ deployment: inout Deployment) -> Bool { deployment.applyDefaults() }

  func created(_ object: Deployment, now: Timestamp) -> Deployment? {
    var deployment: Deployment = object
    deployment.status = DeploymentStatus()
    return deployment
  }

  func updated(_ object: Deployment, old: Deployment, subresource: APIRequest.Subresource?)
    -> Deployment?
  {
    var deployment: Deployment = object
    if subresource == .status {
      deployment.$spec = old.$spec
      deployment.metadata.labels = old.metadata.labels
      deployment.metadata.generation = old.metadata.generation
      return deployment
    }
    deployment.status = old.status
    let isSpecChange: Bool =
      deployment.spec != old.spec || deployment.metadata.annotations != old.metadata.annotations
    deployment.setGeneration(after: old, isSpecChange: isSpecChange)
    return deployment
  }

  func checkCreate(_ deployment: Deployment, _ validator: inout Validator) {
    validator.deployment(deployment)
  }

  func checkUpdate(_ deployment: Deployment, old: Deployment, _ validator: inout Validator) {
    validator.deploymentUpdate(deployment, old)
  }

  func warnings(about deployment: Deployment, old: Deployment?) -> [String] {
    deployment.templateWarnings(deployment.spec.template, old)
  }

  func cells(_ deployment: Deployment, age: String, now: Timestamp) -> [String] {
    let wanted: Int32 = deployment.spec.replicas ?? 0
    return [
      deployment.metadata.name, "\(deployment.status.readyReplicas)/\(wanted)",
      String(deployment.status.updatedReplicas),
      String(deployment.status.availableReplicas), age,
    ] + Cell.template(deployment.spec.template, deployment.spec.selector)
  }
}
