import Basics
import Engine
import KubeAPI

/// Selects Events and checks how often they occurred. Nil fields are ignored.
public struct EventPredicate: Sendable {
  public var namespace = "default"
  public var reason: String?
  /// `Normal` or `Warning`.
  public var type: String?
  /// The kind and name of the involved object.
  public var kind: ResourceKind?
  public var name: String?
  /// A substring of the message.
  public var message: String?
  /// Matches only Events last seen within this span. Events are retained for an hour.
  public var since: Span?
  /// The minimum number of occurrences, including repeats of one Event.
  public var atLeast = 1
  public var isPresent = true
  public init() {}
}

extension EventPredicate {
  var text: String {
    var words = ["Events"]
    if let reason { words.append(reason) }
    if let type { words.append("of type \(type)") }
    if kind != nil || name != nil {
      words.append("about " + [kind?.singular, name].compactMap { $0 }.joined(separator: " "))
    }
    if let message { words.append("with \"\(message)\"") }
    words.append("in \(namespace)")
    if let since { words.append("in the last \(since.brief)") }
    let few = atLeast == 1 ? "none" : "fewer than \(atLeast)"
    return words.joined(separator: " ") + ": " + (isPresent ? "\(atLeast) or more" : few)
  }

  func evaluate(_ world: World) -> Finding {
    let now = world.wallClock
    let events = world.objects(.event).compactMap(\.event).filter { isMeant($0, now) }
    let count = events.reduce(0) { $0 + Int($1.occurrences) }
    let last = events.max { ($0.lastSeen ?? .powerOn) < ($1.lastSeen ?? .powerOn) }
    return Finding(
      (count >= atLeast) == isPresent,
      last.map { "\(count), the last \($0.reason): \($0.message)" } ?? "none")
  }

  private func isMeant(_ event: Event, _ now: Timestamp) -> Bool {
    if let reason, event.reason != reason { return false }
    if let type, event.type != type { return false }
    if let kind, event.involvedObject.kind != kind.kind { return false }
    if let name, event.involvedObject.name != name { return false }
    if let message, !event.message.contains(message) { return false }
    if let since, now - (event.lastSeen ?? .powerOn) > since { return false }
    return event.metadata.namespace == namespace
  }
}
