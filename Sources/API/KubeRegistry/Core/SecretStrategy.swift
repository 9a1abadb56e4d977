import Basics
import KubeAPI

struct SecretStrategy: TypedStrategy {
  typealias Object = Secret

  func applyDefaults(_ secret: inout Secret) -> Bool { secret.applyDefaults() }

  func checkCreate(_ secret: Secret, _ validator: inout Validator) {
    validator.metadata(secret.metadata, Secret.kind)
    validator.secretData(secret)
  }

  func checkUpdate(_ secret: Secret, old: Secret, _ validator: inout Validator) {
    validator.metadataUpdate(secret.metadata, old.metadata)
    validator.secretUpdate(secret, old)
  }

  func cells(_ secret: Secret, age: String, now: Timestamp) -> [String] {
    [secret.metadata.name, secret.type, String(secret.data.count), age]
  }
}
