import Basics
import Branching
import Engine
import Story

/// One key, menu choice or entered line that has changed something.
package struct UserAction: Sendable {
  package let name: String
  package let at: Tick
  /// The index of the input with which it begins.
  let firstInput: Int
  /// Those of its inputs that may have changed something. A command that waits sends them late.
  private var changes: [Int] = []

  private static let longestName: Int = 80

  /// The first line of a text, cut to the length that a recording keeps.
  static func name(from text: String) -> String {
    let line = text.drop(while: \.isWhitespace).prefix { !$0.isNewline }
    let name = line.count > longestName ? line.prefix(longestName) + "..." : line
    return String(name).escapingControls
  }

  /// The last one that has begun before the moment shown.
  static func last(in timeline: Timeline) -> UserAction? {
    begun(in: timeline).last { $0.hasChangedSomething(in: timeline) }
  }

  /// Oldest first.
  package static func all(in timeline: Timeline) -> [UserAction] {
    begun(in: timeline).filter { $0.hasChangedSomething(in: timeline) }
  }

  /// With the commands that have only read, or that were refused.
  private static func begun(in timeline: Timeline) -> [UserAction] {
    var actions: [UserAction] = []
    var owners: [ObjectIdentifier: Int] = [:]
    for (index, given) in timeline.inputs.enumerated() {
      if let name = given.action {
        actions.append(UserAction(name: name.escapingControls, at: given.at, firstInput: index))
      }
      var owner = actions.count - 1
      if let command = given.command.map(ObjectIdentifier.init) {
        owner = owners[command] ?? owner
        owners[command] = owner
      } else if !given.input.isShellLine, given.at != actions.last?.at {
        // It is a real client's.
        continue
      }
      if owner >= 0, given.input.isChange { actions[owner].changes.append(index) }
    }
    return actions.filter { $0.firstInput < timeline.seen }
  }

  private init(name: String, at time: Tick, firstInput: Int) {
    self.name = name
    at = time
    self.firstInput = firstInput
  }

  private func hasChangedSomething(in timeline: Timeline) -> Bool {
    changes.contains { index in
      let given = timeline.inputs[index]
      // A move in a role counts even if the API server refuses it.
      let isMove = index == firstInput && given.command == nil && !given.input.isShellLine
      return isMove || timeline.hasChangedSomething(index)
    }
  }
}

extension SessionCommand {
  /// Nil unless it is an action of the user's, or the start of one.
  func actionName(in session: ClusterSession) -> String? {
    let text: String? =
      switch self {
      case .apply(.fail(let fault), _): fault.text
      case .apply(let input, let notice): notice.isEmpty ? input.summary : notice.firstClause
      case .makeMove(let move, _): "your move, " + (move.requestLine ?? move.label)
      case .run(let line), .restore(let line, _): line
      case .doScenarioStep: session.guide.map { "step \($0.next + 1) of the scenario" }
      default: nil
      }
    return text.map(UserAction.name)
  }
}

extension String {
  fileprivate var firstClause: String {
    let end = [": ", "; ", ". "].compactMap { firstRange(of: $0)?.lowerBound }.min()
    return String(self[..<(end ?? endIndex)])
  }
}
