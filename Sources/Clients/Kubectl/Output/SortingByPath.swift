import KubeAPI

/// `get --sort-by=PATH`: sorts objects by their value at the path (`get/sorter.go`).
struct PathSorter {
  private let path: RelaxedPath

  /// - Parameter text: `spec.nodeName` or `.spec.nodeName`, in braces or not.
  init(_ text: String) throws(KubectlProblem) {
    path = try RelaxedPath(text, about: "error: sorting error: ")
  }

  /// Sorts the objects. Those without the field come first.
  func sorted(_ objects: [APIObject]) throws(KubectlProblem) -> [APIObject] {
    guard !objects.isEmpty else { return [] }
    var without: [APIObject] = []
    var with: [(value: JSONValue, object: APIObject)] = []
    for object in objects {
      if let value = try? path.values(in: object.json()).first {
        with.append((value, object))
      } else {
        without.append(object)
      }
    }
    guard !with.isEmpty else {
      throw KubectlProblem(
        message: "error: couldn't find any field with path \"\(path.shown)\" in the list of objects"
      )
    }
    if with.count > 1, let type = with.lazy.compactMap({ Self.unsortable($0.value) }).first {
      throw KubectlProblem(
        message:
          "Field \(path.shown) in [][][]reflect.Value is an unsortable type: interface, err: "
          + "unsortable type: \(type)")
    }
    let order = with.enumerated().sorted { a, b in
      if Self.isLess(a.element.value, b.element.value) { return true }
      return !Self.isLess(b.element.value, a.element.value) && a.offset < b.offset
    }
    // Objects without the field are reversed, because kubectl sorts a missing field before
    // everything, even another missing field.
    return without.reversed() + order.map(\.element.object)
  }

  /// The value's Go type if it cannot be sorted, or nil.
  private static func unsortable(_ value: JSONValue) -> String? {
    switch value {
    case .bool: "bool"
    case .array: "[]interface {}"
    case .object: "map[string]interface {}"
    case .null, .integer, .number, .string: nil
    }
  }

  private static func isLess(_ a: JSONValue, _ b: JSONValue) -> Bool {
    switch (a, b) {
    case (.integer(let a), .integer(let b)): return a < b
    case (.string(let a), .string(let b)):
      // Quantities are compared numerically: 900Mi before 1Gi.
      if let a = Quantity(a), let b = Quantity(b) { return a < b }
      return a < b
    case (.null, .null): return false
    case (.null, _): return true
    case (_, .null): return false
    default: return number(a) < number(b)
    }
  }

  private static func number(_ value: JSONValue) -> Double {
    switch value {
    case .integer(let number): Double(number)
    case .number(let text): Double(text) ?? 0
    default: 0
    }
  }
}
