import KubeAPI
import Manifests
import Scenarios

extension Scene {
  /// The objects that a stage draws inside etcd, and which of their fields.
  public struct Card: Sendable, Equatable {
    public struct Field: Sendable, Equatable {
      public let label: String
      public let path: String
    }

    /// As kubectl takes it.
    public let kind: String
    /// Empty for every object of the namespace that has the labels.
    public let name: String
    public let namespace: String
    public let selector: LabelSelector?
    /// The path of a list. Each of its items gets a row, and the fields are then the items'.
    public let list: String?
    public let fields: [Field]

    static let most: Int = 4
    static let mostFields: Int = 6
  }
}

extension LessonReader {
  func cards(_ tree: YAMLTree) throws(ManifestProblem) -> [Scene.Card] {
    var cards: [Scene.Card] = []
    for item in try syntax.list(tree, of: "cards", 1...Scene.Card.most) {
      try syntax.check(item, ["kind", "name", "namespace", "selector", "each", "fields"])
      let namespace = try prose(item["namespace"])
      cards.append(
        Scene.Card(
          kind: try prose(syntax.required("kind", in: item)), name: try prose(item["name"]),
          namespace: namespace.isEmpty ? "default" : namespace,
          selector: try selector(item["selector"]),
          list: item["each"] == nil ? nil : try prose(item["each"]),
          fields: try fields(item["fields"])))
    }
    return cards
  }

  private func selector(_ tree: YAMLTree?) throws(ManifestProblem) -> LabelSelector? {
    guard let tree else { return nil }
    guard let selector = try? LabelSelector(text: try prose(tree)) else {
      throw syntax.problem(tree, "expected a label selector, such as app=web")
    }
    return selector
  }

  /// A list of paths, or a path for each label.
  private func fields(_ tree: YAMLTree?) throws(ManifestProblem) -> [Scene.Card.Field] {
    guard let tree else { return [] }
    var fields: [Scene.Card.Field] = []
    if case .object = tree.json {
      for field in tree.fields {
        fields.append(Scene.Card.Field(label: field.key, path: try prose(field.tree)))
      }
    } else {
      fields = try texts(tree, of: "paths").map {
        Scene.Card.Field(label: String($0.split(separator: ".").last ?? ""), path: $0)
      }
    }
    guard fields.count <= Scene.Card.mostFields else {
      throw syntax.problem(tree, "expected at most \(Scene.Card.mostFields) fields")
    }
    return fields
  }
}
