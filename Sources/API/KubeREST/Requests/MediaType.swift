import KubeAPI

/// A `Content-Type`, or one entry of an `Accept` header.
struct MediaType: Sendable {
  static let json: String = "application/json"
  static let yaml: String = "application/yaml"
  static let protobuf: String = "application/vnd.kubernetes.protobuf"
  static let text: String = "text/plain; charset=utf-8"

  let name: String
  private let parameters: [String]

  init(_ text: String) {
    let parts: [String] = text.filter { $0 != " " }.split(separator: ";").map(String.init)
    name = parts.first?.lowercased() ?? Self.json
    parameters = Array(parts.dropFirst())
  }

  /// The entries of an `Accept` header, in order of preference. No header means JSON.
  static func list(_ header: String) -> [MediaType] {
    let types: [MediaType] = header.split(separator: ",").map { MediaType(String($0)) }
    return types.isEmpty ? [MediaType(json)] : types.sorted { $0.quality > $1.quality }
  }

  subscript(parameter: String) -> String? {
    parameters.first { $0.hasPrefix(parameter + "=") }.map {
      String($0.dropFirst(parameter.count + 1))
    }
  }

  var allowsJSON: Bool { name == Self.json || name == "*/*" || name == "application/*" }

  private var quality: Double { self["q"].flatMap { Double($0) } ?? 1 }
}

extension ResourceKind {
  /// The patches that it accepts, by content type.
  var patchTypes: [(name: String, format: Patch.Format)] {
    let all: [(name: String, format: Patch.Format)] = [
      ("application/json-patch+json", .json), ("application/merge-patch+json", .merge),
      ("application/strategic-merge-patch+json", .strategicMerge),
      ("application/apply-patch+yaml", .apply),
    ]
    return all.filter { !isCustom || $0.format != .strategicMerge }
  }
}
