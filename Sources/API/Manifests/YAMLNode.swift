/// A YAML value as written: scalars are still text, and merge keys are not applied.
public struct YAMLNode: Sendable {
  public enum Content: Sendable {
    /// `tag` is in its short form, such as `!!str`, and empty for a plain scalar without one.
    case scalar(String, tag: String)
    case sequence([YAMLNode])
    case mapping([(key: YAMLNode, value: YAMLNode)])
  }

  public let place: YAMLTree.Place
  public let content: Content
  /// How many values it holds, and how deep they are nested, after alias expansion.
  var size: Int = 1
  var depth: Int = 0

  public var text: String? {
    if case .scalar(let text, _) = content { text } else { nil }
  }
}
