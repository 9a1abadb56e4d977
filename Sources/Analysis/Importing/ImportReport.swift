import Basics
import KubeAPI

/// What an import kept, assumed and skipped.
public struct ImportReport {
  private typealias Topics = [(text: String, names: [String])]

  private var kept: [String] = []
  private var assumed: Topics = []
  private var skipped: Topics = []
  private var skippedKinds: [String: Int] = [:]

  /// The kinds whose absence changes what a failure does.
  private static let consequences: [String: String] = [
    "HorizontalPodAutoscaler": "replica counts stay as recorded",
    "APIService": "they block nothing",
    "NetworkPolicy": "all traffic is allowed",
  ]

  public mutating func assume(_ text: String, _ name: String? = nil) {
    Self.add(text, name, to: &assumed)
  }

  mutating func skip(_ text: String, _ name: String) { Self.add(text, name, to: &skipped) }
  mutating func skip(kind: String, _ count: Int) { skippedKinds[kind] = count }

  private static func add(_ text: String, _ name: String?, to topics: inout Topics) {
    if !topics.contains(where: { $0.text == text }) { topics.append((text, [])) }
    guard let name, let index = topics.firstIndex(where: { $0.text == text }),
      !topics[index].names.suffix(50).contains(name)
    else { return }
    topics[index].names.append(name)
  }

  mutating func countKept(_ copy: ClusterCopy) {
    let nodes = copy.machines.filter { !$0.isManaged }
    let zones = Set(nodes.map(\.zone)).subtracting([""]).count
    let places = copy.groups.flatMap { $0["nodes"]?.objectValue?.fields ?? [] }
    let waiting = places.count { $0.value == .string("") }
    let kinds = Redaction.kinds.map { kind in
      (
        kind.kind,
        copy.objects.keys.count { $0.kind == kind }
          + copy.webhooks.count { $0.string("kind") == kind.kind }
      )
    }
    kept = [
      counted(nodes.count, "node") + (zones == 0 ? "" : " in " + counted(zones, "zone")),
      counted(places.count - waiting, "pod") + " on the recorded nodes"
        + (waiting == 0 ? "" : ", and \(waiting) not yet scheduled"),
      kinds.filter { $0.1 > 0 }.map { counted($0.1, $0.0) }.joined(separator: ", "),
    ].filter { !$0.isEmpty }
    if !copy.objects.keys.contains(where: { $0.kind == .podDisruptionBudget }) {
      assume("No budget holds up a drain, because the dump has no PodDisruptionBudget")
    }
  }

  /// Lines of at most 80 columns, unless a word is longer.
  public var text: String {
    let kinds = skippedKinds.sorted { $0.key < $1.key }
    let plain = kinds.filter { Self.consequences[$0.key] == nil }.map {
      counted($0.value, $0.key)
    }
    let left =
      ["Environment variables, commands, arguments, annotations and configuration volumes"]
      + (plain.isEmpty ? [] : [plain.joined(separator: ", ")])
      + kinds.compactMap { kind, count in
        Self.consequences[kind].map { "\(counted(count, kind)): \($0)" }
      }
    let sections = [
      ("Kept", kept), ("Assumed", assumed.map(Self.line)),
      ("Skipped", left + skipped.map(Self.line)),
    ]
    return sections.map { $0.0 + "\n" + $0.1.map(Self.wrapped).joined() }.joined()
  }

  private static func line(_ topic: (text: String, names: [String])) -> String {
    guard !topic.names.isEmpty else { return topic.text }
    let more = topic.names.count > 5 ? " and \(topic.names.count - 5) more" : ""
    return "\(topic.text): \(topic.names.prefix(5).joined(separator: ", "))\(more)"
  }

  private static func wrapped(_ line: String) -> String {
    var lines = ["  -"]
    for word in line.escapingControls.split(whereSeparator: \.isWhitespace) {
      let width = lines[lines.count - 1].count
      if width > 3, width + word.count >= 80 { lines.append("   ") }
      lines[lines.count - 1] += " " + word
    }
    return lines.joined(separator: "\n") + "\n"
  }

}
