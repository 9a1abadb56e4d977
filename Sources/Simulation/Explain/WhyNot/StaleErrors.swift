import Basics
import Engine
import KubeAPI

/// A controller backs off after an error, and does not notice when its cause is removed.
extension World {
  /// What has changed since the API server refused a pod with this message; nil if it would again.
  func change(since error: String, in namespace: String) -> String? {
    let words: [String] = error.split(separator: " ").map(String.init)
    func word(after marker: String...) -> String? {
      let end: Int? = words.indices.first {
        words[..<$0].suffix(marker.count).elementsEqual(marker)
      }
      return end.map {
        words[$0].hasSuffix(",") || words[$0].hasSuffix(":")
          ? String(words[$0].dropLast()) : words[$0]
      }
    }
    if let name: String = word(after: "quota:") {
      guard
        let quota: ResourceQuota = object(
          .resourceQuota, ObjectKey(namespace: namespace, name: name))?
          .view()
      else { return "quota \(name) has been deleted" }
      guard let requested: String = word(after: "requested:") else { return nil }
      var needed: ResourceList = ResourceList()
      for pair in requested.split(separator: ",").map({ $0.split(separator: "=") })
      where pair.count == 2 && quota.enforced[String(pair[0])] != nil {
        needed[String(pair[0])] = Quantity(json: .string(String(pair[1])))
      }
      needed.add(quota.used.amounts(of: needed.names))
      return needed.excess(over: quota.enforced).isEmpty ? "quota \(name) has room now" : nil
    }
    if let quoted: String = word(after: "serviceaccount") {
      let key: ObjectKey = ObjectKey(namespace: namespace, name: quoted.filter { $0 != "\"" })
      return object(.serviceAccount, key).map { _ in "service account \(key.name) exists now" }
    }
    return word(after: "PriorityClass", "with", "name").flatMap { name in
      object(.priorityClass, ObjectKey(name: name)).map { _ in "PriorityClass \(name) exists now" }
    }
  }
}
