import Basics
import KubeAPI

struct ControllerRevisionStrategy: ExtendedStrategy {
  func check(_ object: APIObject, old: APIObject?, _ validator: inout Validator) {
    validator.nonNegative("revision", ControllerRevision(object).number)
  }

  func cell(_ heading: String, of object: APIObject, now: Timestamp) -> String? {
    guard heading == "Controller", let owner: OwnerReference = object.metadata.controller else {
      return nil
    }
    let group: String = owner.apiVersion.split(separator: "/").dropLast().joined()
    return "\(owner.kind.lowercased())\(group.isEmpty ? "" : ".")\(group)/\(owner.name)"
  }
}
