import Basics
import KubeAPI

/// Formats that several kinds use in their tables.
enum Cell {
  static func template(
    _ template: PodTemplateSpec, _ selector: LabelSelector?
  ) -> [String] {
    let containers: [Container] = template.spec.containers
    return [
      containers.map(\.name).joined(separator: ","),
      containers.map(\.image).joined(separator: ","), selector?.text ?? "<none>",
    ]
  }

  /// Lists up to three values and the number of remaining ones, as the upstream printers do.
  static func limited(_ values: [String], _ none: String) -> String {
    if values.isEmpty { return none }
    let shown: String = values.prefix(3).joined(separator: ",")
    return values.count > 3 ? shown + " + \(values.count - 3) more..." : shown
  }

  static func pairs(_ map: StringMap) -> String {
    map.entries.map { $0.key + "=" + $0.value }.joined(separator: ",")
  }

  static func orNone(_ text: String) -> String { text.isEmpty ? "<none>" : text }

  static func age(_ since: Timestamp?, _ now: Timestamp) -> String {
    since.map { (now - $0).humanDuration } ?? "<unknown>"
  }
}
