import Basics
import KubeAPI

/// Text with placeholders, `{.spec.path}` or `{format .spec.path}`, that fills a table cell.
struct ColumnTemplate {
  private enum Format: String {
    /// All values, with commas between them.
    case all
    case first
    /// At most three values, then how many more there are.
    case few
    /// The value, or 0.
    case number
    case count
    /// The time since a timestamp.
    case age
    /// A number of seconds.
    case duration
    case selector
    /// A map as `key=value` pairs.
    case pairs
    /// `RWO,ROX`.
    case accessModes
    /// No text. The template applies only if the path has a value other than false.
    case when
  }

  private enum Part {
    case text(Substring)
    case value(Format, JSONPath?)
  }

  private var parts: [Part] = []

  private static let standard: [String: [String]] = [
    "Name": ["{.metadata.name}"], "Age": ["{age .metadata.creationTimestamp}", "<unknown>"],
    "Created At": ["{.metadata.creationTimestamp}"],
  ]

  /// Each column's heading, followed by its templates.
  static func entries(of kind: ResourceKind) -> [[String]] {
    let columns: [JSONValue] =
      kind.definition.entry["columns"]?.arrayValue ?? [.string("Name"), .string("Age")]
    return columns.map { column in
      guard let heading: String = column.stringValue else { return [String](json: column) }
      return [heading] + (standard[heading] ?? [])
    }
  }

  init(_ text: String) {
    var rest: Substring = text[...]
    while let open: String.Index = rest.firstIndex(of: "{"),
      let close: String.Index = rest[open...].firstIndex(of: "}")
    {
      let inner: Substring = rest[open..<close].dropFirst()
      let format: Substring = inner.prefix(while: \.isLetter)
      let path: Substring = inner[format.endIndex...].drop { $0 == " " }
      parts.append(.text(rest[..<open]))
      parts.append(.value(Format(rawValue: String(format)) ?? .all, try? JSONPath(String(path))))
      rest = rest[close...].dropFirst()
    }
    parts.append(.text(rest))
  }

  /// Nil if a placeholder has no value.
  func filled(from object: JSONValue, now: Timestamp) -> String? {
    var cell: String = ""
    for part in parts {
      switch part {
      case .text(let text): cell += text
      case .value(let format, let path):
        guard let text: String = Self.text(path?.values(in: object) ?? [], format, now) else {
          return nil
        }
        cell += text
      }
    }
    return cell
  }

  private static func text(_ values: [JSONValue], _ format: Format, _ now: Timestamp) -> String? {
    guard let first: JSONValue = values.first, first != .null else {
      return format == .number || format == .count ? "0" : nil
    }
    let texts: [String] = values.map { $0.stringValue ?? $0.text() }
    switch format {
    case .all: return texts.joined(separator: ",")
    case .first, .number: return texts[0]
    case .few: return Cell.limited(texts, "")
    case .count: return String(values.count)
    case .age: return Cell.age(Timestamp(rfc3339: texts[0]), now)
    case .duration: return Span.seconds(Int(Int32(json: first))).humanDuration
    case .selector:
      let selector: LabelSelector = LabelSelector(json: first)
      return selector.isEmpty ? nil : selector.text
    case .pairs: return Cell.pairs(StringMap(json: first))
    case .accessModes: return AccessModes.text(texts)
    case .when: return first == .bool(false) ? nil : ""
    }
  }
}
