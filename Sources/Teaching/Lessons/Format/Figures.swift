import Basics
import KubeAPI
import Manifests
import Scenarios

/// A value measured in a run.
enum Figure: Sendable, Equatable {
  case number(Int)
  case bytes(Int)
  case duration(Span)
  case text(String)

  var text: String {
    switch self {
    case .number(let number): String(number)
    case .bytes(let count): "\((count + 500) / 1000) kB"
    case .duration(let span): span.brief
    case .text(let text): text
    }
  }

  /// The number used to compare figures of the same unit; nil for text.
  var magnitude: Int? {
    switch self {
    case .number(let number), .bytes(let number): number
    case .duration(let span): Int(span.microseconds)
    case .text: nil
    }
  }

  /// A figure with the same unit and the given magnitude.
  func with(magnitude: Int) -> Figure {
    switch self {
    case .number, .text: .number(magnitude)
    case .bytes: .bytes(magnitude)
    case .duration: .duration(.microseconds(magnitude))
    }
  }

  fileprivate var json: JSONValue {
    switch self {
    case .number(let number), .bytes(let number): .integer(Int64(number))
    case .duration(let span): .string("\(span.microseconds)us")
    case .text(let text): .string(text)
    }
  }
}

/// Named figures. Narration and steps refer to one as `$(name)`; `$$(` is a literal `$(`.
public struct Figures: Sendable {
  var values: [String: Figure] = [:]
  /// `min`, `max` or `mean`, for each tracked figure.
  var statistics: [String: String] = [:]

  /// The figures that `text` refers to. A value is nil until it is measured.
  public func cited(in text: String) -> [(name: String, value: String?)] {
    var names: [String] = []
    _ = Self.expand(text) { name in
      if !names.contains(name) { names.append(name) }
      return ""
    }
    return names.map { ($0, values[$0]?.text) }
  }

  /// `delay 1.2s` or `success (min) 66`, for a figure that describes a stretch of time, which no
  /// view of one moment can show. Nil for any other figure.
  public func reading(of name: String) -> String? {
    guard let figure: Figure = values[name] else { return nil }
    if let statistic: String = statistics[name] { return "\(name) (\(statistic)) \(figure.text)" }
    if case .duration = figure { return "\(name) \(figure.text)" }
    return nil
  }

  /// `text` with its references filled in. A figure that is not measured yet becomes a blank.
  public func fill(_ text: String) -> String {
    Self.expand(text) { values[$0]?.text ?? "____" }
  }

  /// `text` with each figure's name in capitals, for a reader who has to find the value.
  static func withPlaceholders(_ text: String) -> String { expand(text) { $0.uppercased() } }

  /// `tree` with its references filled in. A value that is just one reference keeps its type.
  func fill(_ tree: YAMLTree, _ syntax: ScenarioSyntax) throws(ManifestProblem) -> YAMLTree {
    var filled: YAMLTree = tree
    // Skip `apply`, because manifests use `$(name)` for environment variables.
    for (index, field) in tree.fields.enumerated() where field.key != "apply" {
      filled.fields[index].tree = try fill(field.tree, syntax)
    }
    for (index, item) in tree.items.enumerated() { filled.items[index] = try fill(item, syntax) }
    guard case .string(let text) = tree.json else { return filled }
    var names: [String] = []
    filled.json = .string(
      Self.expand(text) { name in
        names.append(name)
        return values[name]?.text ?? ""
      })
    for name in names {
      guard let figure: Figure = values[name] else {
        throw syntax.problem(
          tree, "unknown figure \"\(name)\"; expected one that an earlier let or track defines")
      }
      if text == "$(\(name))" { filled.json = figure.json }
    }
    return filled
  }

  /// A `request` step with its references filled in. A name that is no figure stays as it is,
  /// because the request's object may use it for an environment variable.
  func fill(request step: YAMLTree) -> YAMLTree {
    var filled = step
    for (index, field) in step.fields.enumerated() {
      filled.fields[index].tree.json = fillKnown(field.tree.json)
    }
    return filled
  }

  private func fillKnown(_ json: JSONValue) -> JSONValue {
    switch json {
    case .string(let text):
      let isOneReference = text.hasPrefix("$(") && text.hasSuffix(")")
      if isOneReference, let figure = values[String(text.dropFirst(2).dropLast())] {
        return figure.json
      }
      return .string(fillKnown(text))
    case .array(let items): return .array(items.map { fillKnown($0) })
    case .object(let object):
      return .object(JSONObject(object.fields.map { (fillKnown($0.key), fillKnown($0.value)) }))
    default: return json
    }
  }

  private func fillKnown(_ text: String) -> String { Self.expand(text) { values[$0]?.text } }

  /// - Parameter value: the text for a name, or nil to leave the reference as it is.
  private static func expand(_ text: String, _ value: (String) -> String?) -> String {
    var result: String = ""
    var rest: Substring = text[...]
    while let dollar: String.Index = rest.firstIndex(of: "$") {
      result += rest[..<dollar]
      rest = rest[dollar...]
      if rest.hasPrefix("$$(") {
        result += "$("
        rest = rest.dropFirst(3)
      } else if rest.hasPrefix("$("), let end: String.Index = rest.firstIndex(of: ")"),
        let filling: String = value(String(rest[..<end].dropFirst(2)))
      {
        result += filling
        rest = rest[end...].dropFirst()
      } else {
        result += "$"
        rest = rest.dropFirst()
      }
    }
    return result + rest
  }
}
