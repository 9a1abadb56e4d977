import Basics
import KubeAPI

/// One field that a write changes, in few words.
package struct ChangedField: Sendable, Equatable {
  package let path: String
  /// From the longest form to the shortest: `track: blue → green`, `track: green`, `track`.
  package let forms: [String]

  /// Fields that only accompany a change.
  private static let incidental: [String] = [
    "generation", "observedGeneration", "lastTransitionTime", "lastProbeTime", "lastUpdateTime",
    "lastHeartbeatTime", "timeAdded", "last-applied-configuration", "last-change-trigger-time",
  ]
  /// The paths that say most, in order. Any other comes after them, and the metadata last.
  private static let telling: [String] = [
    "spec.nodeName", "spec.replicas", "spec.", "data.", "status.conditions[Ready].status",
    "status.phase", "status.readyReplicas", "endpoints", "metadata.labels", "status.",
  ]
  /// The maps whose keys mean little by themselves, and what they are called.
  private static let maps: KeyValuePairs<String, String> = [
    "nodeSelector.": "nodeSelector", "selector.": "selector", "labels.": "label",
    "annotations.": "annotation", "requests.": "requests", "limits.": "limits",
    "readinessProbe.": "readinessProbe", "livenessProbe.": "livenessProbe",
    "startupProbe.": "startupProbe",
  ]
  private static let longestValue: Int = 24

  /// The most telling comes first.
  package static func between(_ before: APIObject, _ after: APIObject) -> [ChangedField] {
    ranked(FieldDiff.between(before, after)).map {
      ChangedField(path: $0.path, forms: forms(of: $0, in: before, after))
    }
  }

  /// The longest form, with what the field belongs to: `selector track: blue → green`.
  package var text: String {
    if !path.hasPrefix("data."), let map = Self.maps.first(where: { path.contains($0.key) }) {
      return "\(map.value) \(forms[0])"
    }
    let parts = path.split(separator: "[")
    guard path.hasSuffix("].value"), let item = parts.last?.prefix(while: { $0 != "]" }) else {
      return forms[0]
    }
    return forms[0].replacing("value", with: item, maxReplacements: 1)
  }

  package var isIncidental: Bool { Self.incidental.contains(where: path.hasSuffix) }
  package var isStatus: Bool { path.hasPrefix("status.") }

  private static func ranked(_ changes: [FieldChange]) -> [FieldChange] {
    func rank(_ change: FieldChange) -> Int {
      let usual = telling.count + (change.path.hasPrefix("metadata.") ? 1 : 0)
      return telling.firstIndex(where: change.path.hasPrefix) ?? usual
    }
    let essential = changes.filter { !incidental.contains(where: $0.path.hasSuffix) }
    return (essential.isEmpty ? changes : essential).sorted {
      (rank($0), $0.isSecondary ? 1 : 0, $0.path) < (rank($1), $1.isSecondary ? 1 : 0, $1.path)
    }
  }

  private static func forms(of change: FieldChange, in before: APIObject, _ after: APIObject)
    -> [String]
  {
    if let (list, item) = wholeItem(of: change, missingFrom: change.old == nil ? before : after) {
      let sign = change.old == nil ? "+" : "-"
      return ["\(list) \(sign) \(short(item))", "\(sign) \(short(item))", list]
    }
    let field = change.fieldName
    guard after.kind != .secret || !change.path.hasPrefix("data.") else {
      return ["\(field): a new value", field]
    }
    guard let new = change.isCountGone ? "0" : change.new.map(short) else {
      return ["\(field) removed", field]
    }
    let ownForms = ["\(field): \(new)", field]
    guard let old = change.old.map(short) else { return ownForms }
    return ["\(field): \(old) → \(new)"] + ownForms
  }

  /// The item of a list that comes or goes with the field, if one does.
  private static func wholeItem(of change: FieldChange, missingFrom object: APIObject) -> (
    list: String, item: String
  )? {
    guard change.old == nil || change.new == nil, !change.path.contains("conditions["),
      let open = change.path.firstIndex(of: "["), let close = change.path.firstIndex(of: "]"),
      open < close
    else { return nil }
    var isThere = false
    FieldDiff.walk("", object.json()) { path, _ in
      if path.hasPrefix(change.path[...close]) { isThere = true }
    }
    let key = String(change.path[open..<close].dropFirst())
    let item = Int(key) == nil ? key : change.new ?? change.old ?? key
    return isThere ? nil : (change.path[..<open].lastPart(after: "."), item.lastPart(after: "/"))
  }

  private static func short(_ value: String) -> String {
    let line = value.prefix { !$0.isNewline }
    let isWhole = line.count == value.count && line.count <= longestValue
    // An image is known by its end.
    let isPath = value.contains("/") && !value.contains(where: \.isWhitespace)
    if !isWhole, isPath {
      return "…" + value.suffix(longestValue - 1)
    }
    return isWhole ? value : line.prefix(longestValue - 1) + "…"
  }
}

extension FieldChange {
  /// A status leaves out a count that is zero.
  fileprivate var isCountGone: Bool {
    let isOfStatus = path == "status." + fieldName
    return isOfStatus && new == nil && old.flatMap { Int($0) } != nil
  }

  /// A condition's reason and message only explain its status.
  fileprivate var isRemark: Bool { path.contains("conditions[") && !path.hasSuffix("].status") }

  /// A new probe gets its thresholds and times by default.
  fileprivate var isSecondary: Bool {
    let isTuning = path.hasSuffix("Threshold") || path.hasSuffix("Seconds")
    return isRemark || old == nil && isTuning && path.contains("Probe.")
  }

  /// The last part of its path, the key of a map, or the type of a condition.
  fileprivate var fieldName: String {
    // The user chooses these keys, so they may look like any path.
    if path.hasPrefix("data.") { return String(path.trimmingPrefix("data.")) }
    for map in ["labels.", "annotations.", "selector.", "nodeSelector."] {
      if let range = path.firstRange(of: map) {
        return path[range.upperBound...].lastPart(after: "/")
      }
    }
    guard path.contains("conditions["), !isRemark else { return path.lastPart(after: ".") }
    return path.dropLast("].status".count).lastPart(after: "[")
  }
}

extension StringProtocol {
  fileprivate func lastPart(after separator: Character) -> String {
    split(separator: separator).last.map { String($0) } ?? String(self)
  }
}
