import KubeAPI

extension ControllerContext {
  /// The cached object with this key.
  package func view<View: ObjectView>(_ key: ObjectKey, as type: View.Type = View.self) -> View? {
    self[View.kind][key].map(View.init)
  }

  /// The cached objects of a kind in key order, in one namespace or in all.
  package func views<View: ObjectView>(of type: View.Type = View.self, in namespace: String? = nil)
    -> [View]
  {
    guard let namespace else { return self[View.kind].objects.map { View($0.1) } }
    var found: [View] = []
    self[View.kind].forEach(inNamespace: namespace) { found.append(View($0)) }
    return found
  }
}
