import Basics
import KubeAPI
import Manifests

/// Identifies a scene by the fields that decide a mark. Saved answers hold such a digest.
struct SceneDigests {
  let tree: YAMLTree

  var current: String { digest(run: tree["run"]?.json) }

  /// A wait after the last checkpoint decides no mark, so the scene is the same without it.
  var equivalents: [String] {
    var runs = [tree["run"]?.json]
    var steps = tree["run"]?.json.arrayValue ?? []
    while let last = steps.popLast(), last["wait"] != nil { runs.append(.array(steps)) }
    return runs.map(digest)
  }

  private func digest(run: JSONValue?) -> String {
    var digest = Digest()
    for field in ["cluster", "setup", "predict", "task"] {
      digest.combine(tree[field].map(Self.withoutArrangement) ?? "")
    }
    digest.combine(run?.text() ?? "")
    if let poll = tree["poll"] { digest.combine(Self.withoutArrangement(poll)) }
    for step in tree["steps"]?.items ?? [] {
      for field in ["that", "let", "finding"] { digest.combine(step[field]?.json.text() ?? "") }
    }
    return digest.hexadecimal
  }

  /// How a question's options and their feedback are shown decides no mark.
  private static func withoutArrangement(_ tree: YAMLTree) -> String {
    guard case .object(var object) = tree.json else { return tree.json.text() }
    object["shown"] = nil
    object["shownFeedback"] = nil
    return JSONValue.object(object).text()
  }
}
