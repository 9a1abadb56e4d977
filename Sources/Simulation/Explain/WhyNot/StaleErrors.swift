import Basics
import Engine
import Inspection
import KubeAPI

/// A controller backs off after an error, and does not notice when its cause is removed.
extension World {
  /// What has changed since the API server refused a pod with this message; nil if it would again.
  func change(since error: String, in namespace: String) -> String? {
    switch Complaint(error) {
    case .quota(let name, let requested):
      let key = ObjectKey(namespace: namespace, name: name)
      guard let quota: ResourceQuota = object(.resourceQuota, key)?.view() else {
        return "quota \(name) has been deleted"
      }
      guard let requested else { return nil }
      var needed = ResourceList()
      for pair in requested.split(separator: ",").map({ $0.split(separator: "=") })
      where pair.count == 2 && quota.enforced[String(pair[0])] != nil {
        needed[String(pair[0])] = Quantity(json: .string(String(pair[1])))
      }
      needed.add(quota.used.amounts(of: needed.names))
      return needed.excess(over: quota.enforced).isEmpty ? "quota \(name) has room now" : nil
    case .noServiceAccount(let name)
    where object(.serviceAccount, ObjectKey(namespace: namespace, name: name)) != nil:
      return "service account \(name) exists now"
    case .noPriorityClass(let name) where object(.priorityClass, ObjectKey(name: name)) != nil:
      return "PriorityClass \(name) exists now"
    default: return nil
    }
  }
}
