import KubeAPI

/// A JSONPath for `--sort-by`, custom columns and `wait`. The leading dot and the braces are
/// optional (`RelaxedJSONPathExpression`).
struct RelaxedPath {
  /// The full form that kubectl prints: `{.spec.nodeName}`.
  let shown: String
  private let template: JSONPathTemplate

  /// `about` is the prefix for error messages.
  init(_ text: String, about: String) throws(KubectlProblem) {
    shown = try Self.expression(text, about)
    do throws(JSONPathProblem) { template = try JSONPathTemplate(shown) } catch {
      throw KubectlProblem(message: about + error.message)
    }
  }

  private static func expression(
    _ text: String, _ about: String
  ) throws(KubectlProblem) -> String {
    var inner = text[...]
    if inner.hasPrefix("{") {
      guard inner.hasSuffix("}"), inner.count > 1 else {
        throw KubectlProblem(message: about + "unclosed action")
      }
      inner = inner.dropFirst().dropLast()
    }
    if inner.hasPrefix(".") { inner = inner.dropFirst() }
    guard !inner.isEmpty, !inner.contains("{"), !inner.contains("}") else {
      throw KubectlProblem(
        message: about + "unexpected path string, expected a 'name1.name2' or '.name1.name2' or "
          + "'{name1.name2}' or '{.name1.name2}'")
    }
    return "{." + inner + "}"
  }

  /// All values at the path.
  func values(in json: JSONValue) throws(JSONPathProblem) -> [JSONValue] {
    try template.results(in: json).first ?? []
  }
}
