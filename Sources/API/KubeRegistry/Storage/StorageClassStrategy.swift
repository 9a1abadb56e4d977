import Basics
import KubeAPI

struct StorageClassStrategy: ExtendedStrategy {
  func check(_ object: APIObject, old: APIObject?, _ validator: inout Validator) {
    let provisioner: String = StorageClass(object).provisioner
    if !provisioner.isEmpty {
      validator.check("provisioner", provisioner, NameRules.labelKey(provisioner.lowercased()))
    }
    if object.fields["reclaimPolicy"] == .string("Recycle") {
      validator.notSupported("reclaimPolicy", .string("Recycle"), ["Delete", "Retain"])
    }
  }

  func cell(_ heading: String, of object: APIObject, now: Timestamp) -> String? {
    heading == "Name" && StorageClass(object).isDefault ? object.key.name + " (default)" : nil
  }
}
