import Basics
import KubeAPI

/// `kubectl wait`: waits until objects exist, are deleted, or meet a condition.
struct WaitVerb: KubectlVerb {
  static var isReading: Bool { true }

  private enum Goal {
    case deleted, created
    case condition(type: String, status: String)
    case path(RelaxedPath, value: String?)
  }

  private var query: ObjectQuery
  private let goals: [Goal]
  private let timeout: Span
  /// The remaining objects. The command is waiting for the first one.
  private var targets: [APIObject] = []
  /// The index of the first goal that the current object has not reached.
  private var goal = 0
  private var startedAt: Timestamp?

  /// `--for=create` is the one goal that kubectl polls for.
  private static let creationInterval: Span = .milliseconds(500)

  init(_ arguments: KubectlArguments) throws(KubectlProblem) {
    var goals: [Goal] = []
    for text in arguments.all("for") { goals.append(try Self.goal(text)) }
    guard !goals.isEmpty else {
      throw KubectlProblem(message: "error: unrecognized condition: []")
    }
    self.goals = goals
    let limit = try arguments.duration("timeout") ?? .seconds(30)
    timeout = limit < .zero ? .hours(168) : limit
    query = try ObjectQuery(
      arguments.words, arguments, nothing: KubectlProblem.missingResource.message, takesAll: false)
  }

  private static func goal(_ text: String) throws(KubectlProblem) -> Goal {
    switch text.lowercased() {
    case "delete": return .deleted
    case "create": return .created
    default: break
    }
    if text.hasPrefix("condition=") {
      let parts = text.dropFirst("condition=".count).split(
        separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      return .condition(
        type: String(parts[0]), status: parts.count > 1 ? String(parts[1]) : "true")
    }
    guard text.hasPrefix("jsonpath=") else {
      throw KubectlProblem(message: "error: unrecognized condition: \"\(text)\"")
    }
    return try path(String(text.dropFirst("jsonpath=".count)))
  }

  /// Parses a JSONPath, optionally followed by `=` and the expected value.
  private static func path(_ text: String) throws(KubectlProblem) -> Goal {
    var parts = [""]
    var rest = text[...]
    while let character = rest.popFirst() {
      if character == "=", rest.first == "=" {
        rest.removeFirst()
        parts[parts.count - 1] += "=="
      } else if character == "=" {
        parts.append("")
      } else {
        parts[parts.count - 1].append(character)
      }
    }
    guard parts.count <= 2 else {
      throw KubectlProblem(
        message: "error: jsonpath wait format must be --for=jsonpath='{.status.readyReplicas}'=3 "
          + "or --for=jsonpath='{.status.readyReplicas}'")
    }
    let path = try RelaxedPath(parts[0], about: "error: ")
    guard parts.count == 2 else { return .path(path, value: nil) }
    var value = parts[1][...]
    while let last = value.last, "'\"".contains(last) { value.removeLast() }
    while let first = value.first, "'\"".contains(first) { value.removeFirst() }
    guard !value.isEmpty else {
      throw KubectlProblem(
        message: "error: jsonpath wait has to have a value after equal sign, like "
          + "--for=jsonpath='{.status.readyReplicas}'=3")
    }
    return .path(path, value: String(value))
  }

  private func waits(for isGoal: (Goal) -> Bool) -> Bool { goals.contains(where: isGoal) }
  private var waitsForCreation: Bool { waits { if case .created = $0 { true } else { false } } }
  private var waitsForDeletion: Bool { waits { if case .deleted = $0 { true } else { false } } }

  var awaited: KubectlWait? {
    guard let target = targets.first?.reference else { return .creation }
    return switch goals[goal] {
    case .created: .creation
    case .deleted: .deletion(target, others: targets.count - 1)
    case .condition(let type, let status): .condition(target, type: type, status: status)
    case .path: .field(target)
    }
  }

  mutating func begin(_ io: inout KubectlIO) {
    query.ignoresNotFound = waitsForCreation || waitsForDeletion
    query.begin(&io)
  }

  mutating func receive(_ request: KubectlRequest, _ response: APIResponse, _ io: inout KubectlIO) {
    if startedAt == nil { startedAt = io.now }
    if request.tag == ObjectQuery.firstFreeTag { return look(response, &io) }
    guard let objects = query.receive(request, response, &io) else { return }
    if waitsForCreation, !query.hasFailed, objects.isEmpty || objects.count < query.named.count {
      let left = timeLeft(at: io.now)
      guard left > .zero else { return io.fail("error: " + ObjectWatch.timeoutText) }
      return query.begin(&io, after: min(left, Self.creationInterval))
    }
    if objects.isEmpty, !waitsForDeletion, !query.hasFailed {
      return io.fail("error: no matching resources found")
    }
    targets = objects
    turn(&io)
  }

  /// All objects and goals share the timeout.
  private func timeLeft(at now: Timestamp) -> Span { timeout - (now - (startedAt ?? now)) }

  /// Starts on the current object's current goal.
  private mutating func turn(_ io: inout KubectlIO) {
    io.stopWatching()
    guard let target = targets.first else { return }
    switch goals[goal] {
    case .created: reached(&io)
    case .condition where timeout > .zero, .path where timeout > .zero: watch(target, &io)
    case .condition, .path, .deleted:
      io.send(.get(target.reference), tag: ObjectQuery.firstFreeTag)
    }
  }

  private func watch(_ target: APIObject, _ io: inout KubectlIO) {
    io.watch(ObjectWatch(target.reference, timeout: timeLeft(at: io.now)))
  }

  private mutating func reached(_ io: inout KubectlIO) {
    io.report(targets[0], "condition met")
    goal += 1
    if goal == goals.count {
      targets.removeFirst()
      goal = 0
    }
    turn(&io)
  }

  private mutating func give(up failure: KubectlIO.Failure, _ io: inout KubectlIO) {
    io.fail(atEnd: failure)
    targets.removeFirst()
    goal = 0
    turn(&io)
  }

  /// Handles the plain get that comes before a wait for deletion, or in place of a wait.
  private mutating func look(_ response: APIResponse, _ io: inout KubectlIO) {
    if let status = response.refusal {
      return status.isNotFound ? observe(.absent, &io) : give(up: .status(status), &io)
    }
    guard case .object(let object) = response, !settle(on: object, &io) else { return }
    guard timeout == .zero else { return watch(object, &io) }
    give(up: .words("condition not met for \(object.kind.plural)/\(object.key.name)"), &io)
  }

  mutating func observe(_ event: ObjectWatch.Event, _ io: inout KubectlIO) {
    guard let target = targets.first else { return }
    switch (event, goals[goal]) {
    case (.found(let object), _): _ = settle(on: object, &io)
    case (.absent, .deleted), (.deleted, .deleted): reached(&io)
    case (.absent, _): give(up: .status(.notFound(target.kind, target.key.name)), &io)
    // A new object of the same name may still meet the condition.
    case (.deleted, _): break
    case (.timedOut, _):
      let name = target.kind.plural + "/" + target.key.name
      give(up: .words("\(ObjectWatch.timeoutText) on \(name)"), &io)
    }
  }

  /// Moves on if this state of the object decides the current goal. Returns whether it does.
  private mutating func settle(on object: APIObject, _ io: inout KubectlIO) -> Bool {
    let verdict = judge(object)
    targets[0] = object
    switch verdict {
    case .met: reached(&io)
    case .never(let problem): give(up: .words(problem), &io)
    case .not: return false
    }
    return true
  }

  private enum Verdict {
    case met, not
    case never(String)
  }

  private func judge(_ object: APIObject) -> Verdict {
    switch goals[goal] {
    case .created: return .met
    case .deleted: return object.metadata.uid == targets[0].metadata.uid ? .not : .met
    case .condition(let type, let status):
      return Self.isTrue(type, status, object.json()) ? .met : .not
    case .path(let path, let wanted):
      let values: [JSONValue]
      do throws(JSONPathProblem) { values = try path.values(in: object.json()) } catch {
        return .never(error.message)
      }
      guard let value = values.first else { return .not }
      guard values.count == 1 else {
        return .never("given jsonpath expression matches more than one value")
      }
      guard let wanted else { return .met }
      switch value {
      case .array, .object:
        return .never("jsonpath leads to a nested object or list which is not supported")
      default: return value.goText == wanted ? .met : .not
      }
    }
  }

  /// Whether the condition has this status (ignoring case) and reflects the latest generation.
  private static func isTrue(_ type: String, _ status: String, _ json: JSONValue) -> Bool {
    let conditions = json["status"]?["conditions"]?.arrayValue ?? []
    let condition = conditions.first {
      $0["type"]?.stringValue?.lowercased() == type.lowercased()
    }
    guard let condition else { return false }
    let observed = condition["observedGeneration"] ?? json["status"]?["observedGeneration"]
    if let generation = json["metadata"]?["generation"]?.integerValue,
      let observed = observed?.integerValue, observed < generation
    {
      return false
    }
    return condition["status"]?.stringValue?.lowercased() == status.lowercased()
  }
}
