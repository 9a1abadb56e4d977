import Foundation
import TestSupport
import Testing

/// A session only joins its parts, and a front end has few ways to change it.
struct SessionPartTests {
  static let parts = [
    "Commands", "DrillPlayback", "Foresight", "FrontEnd", "GuidedPace", "History", "LessonPlayback",
    "Opening", "Outsiders", "PassStepping", "SavedWork", "SessionClock", "Shells", "UserFiles",
  ]

  /// Make a `SessionCommand` or a `SessionSetting`, and do not add to these.
  static let waysIn: Set<String> = [
    "perform", "advance", "set", "takeEvents",
    // The rest of a turn
    "lookAhead", "noteMoment", "prepareNextScene",
    // Lines and files
    "enter", "takeLine", "endLine", "takeInput", "listInShell", "putHomeFile",
    // Opening and leaving
    "play", "replay", "reachPresent", "concludeTask", "handInWork", "closeGateway",
    // Benchmarks and tests
    "pass", "pump",
  ]

  /// The lines of every declaration and extension of a type, without those of nested types.
  private func members(of type: String) throws -> [Substring] {
    let folder = Repository.root.appending(path: "Sources/Running/Session")
    let head = try Regex("^(public |package )?(struct|extension) \(type)[: ].*\\{$")
    var found: [Substring] = []
    for path in try FileManager.default.subpathsOfDirectory(atPath: folder.path)
    where path.hasSuffix(".swift") {
      let text = try String(contentsOf: folder.appending(path: path), encoding: .utf8)
      var isInside = false
      for line in text.split(separator: "\n") {
        if line.first != " " { isInside = line.contains(head) }
        if isInside, line.prefix(while: { $0 == " " }).count == 2 { found.append(line) }
      }
    }
    return found
  }

  private func storedProperties(of type: String) throws -> [Substring] {
    try members(of: type).filter {
      $0.contains(/^  [@\w() ]*\b(var|let) \w+:[^{]*$/) && !$0.contains("static ")
    }
  }

  @Test func theSessionHoldsOnlyItsTimelineAndItsParts() throws {
    let types = try storedProperties(of: "ClusterSession").compactMap {
      $0.firstMatch(of: /: (\w+)/).map { String($0.1) }
    }
    #expect(types.sorted() == (Self.parts + ["Timeline"]).sorted())
  }

  @Test(arguments: parts) func onlyAPartWritesItsState(part: String) throws {
    let properties = try storedProperties(of: part)
    #expect((1...20).contains(properties.count))
    #expect(properties.filter { !$0.contains(/private|\blet\b/) } == [])
  }

  @Test func aFrontEndHasOnlyTheListedWaysIn() throws {
    let members = try members(of: "ClusterSession")
    let methods = members.compactMap {
      $0.firstMatch(of: /(?:public|package) mutating func (\w+)/).map { String($0.1) }
    }
    #expect(Set(methods) == Self.waysIn)
    let writable = try storedProperties(of: "ClusterSession").filter {
      $0.contains(/public|package/) && !$0.contains("internal(set)")
    }
    #expect(writable == [])
  }
}
