import Engine

// These scan thousands of rows in every frame. They use indexes, because iterating would copy each
// large row.
extension [Observation.Node] {
  /// The number of nodes whose Ready condition is true.
  public var readyCount: Int {
    var count = 0
    for at in indices where self[at].isReady { count += 1 }
    return count
  }

  /// The length of the longest status, in bytes.
  public var widestStatus: Int {
    var widest = 0
    for at in indices { widest = Swift.max(widest, self[at].status.utf8.count) }
    return widest
  }

  /// The index of the node with this name.
  public func place(of name: String) -> Int? {
    for at in indices where self[at].name == name { return at }
    return nil
  }
}
