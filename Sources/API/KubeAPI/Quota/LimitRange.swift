/// The defaults and bounds for the containers, pods and claims of a namespace.
package struct LimitRange: ObjectView {
  package struct Item: Sendable {
    package let json: JSONValue

    package var type: String { json.string("type") }
    package var min: ResourceList { json.field("min") }
    package var max: ResourceList { json.field("max") }
    package var defaultLimit: ResourceList { json.field("default") }
    package var defaultRequest: ResourceList { json.field("defaultRequest") }
    package var maxRatio: ResourceList { json.field("maxLimitRequestRatio") }

    /// Every resource that the item mentions.
    package var resources: [String] {
      [max, defaultLimit, defaultRequest, maxRatio].reduce(min) { $0.filled(from: $1) }.names
    }
  }

  package static var kind: ResourceKind { .limitRange }
  package let object: APIObject

  package init(_ object: APIObject) { self.object = object }

  package var items: [Item] { spec.items("limits").map(Item.init) }
}

extension ResourceList {
  package var names: [String] { entries.map(\.name) }

  /// A copy that takes the resources it lacks from `defaults`.
  package func filled(from defaults: ResourceList) -> ResourceList {
    entries.reduce(into: defaults) { $0[$1.name] = $1.quantity }
  }

  /// The amounts of these resources, with zero for a missing one.
  package func amounts(of names: [String]) -> ResourceList {
    names.reduce(into: ResourceList()) { $0[$1] = self[$1] ?? Quantity(0) }
  }

  /// The amounts by which this list exceeds `other`.
  package func excess(over other: ResourceList) -> ResourceList {
    entries.reduce(into: ResourceList()) {
      let limit: Quantity = other[$1.name] ?? .zero
      if $1.quantity > limit { $0[$1.name] = $1.quantity - limit }
    }
  }

  /// The list in the form `cpu=2,pods=10`.
  package var pairs: String {
    entries.map { "\($0.name)=\($0.quantity.text)" }.joined(separator: ",")
  }
}
