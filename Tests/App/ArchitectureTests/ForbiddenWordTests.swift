import Foundation
import TestSupport
import Testing

/// A test that forbids words which nothing can say passes whatever the program does.
struct ForbiddenWordTests {
  private static func texts(in folder: String, endingIn suffixes: [String]) throws -> [String] {
    try FileManager.default.subpathsOfDirectory(atPath: Repository.path(folder))
      .filter { suffixes.contains(where: $0.hasSuffix) && !$0.contains("ForbiddenWordTests") }
      .map { try String(contentsOfFile: Repository.path(folder + "/" + $0), encoding: .utf8) }
  }

  /// The words that these tests forbid, and that neither the sources nor any other line has.
  private func unsayable(in tests: [String], besides others: [String]) -> [String] {
    let ban = /!\s*[\w.$()\[\]?]*\.contains\("([^"\\]+)"\)/
    var banned: [String] = []
    var sayable = others
    for line in tests.flatMap({ $0.utf8.split(separator: 10) }).map({ String(Substring($0)) }) {
      let mayBan = line.utf8.contains(UInt8(ascii: "!")) && strstr(line, ".contains(\"") != nil
      let isCheck = mayBan && strstr(line, "#expect") != nil
      if isCheck {
        banned += line.matches(of: ban).map { $0.1.trimmingCharacters(in: .whitespaces) }
      }
      sayable.append(isCheck ? line.replacing(ban, with: "") : line)
    }
    return sayable.joined(separator: "\n").withCString { all in
      Set(banned).filter { strstr(all, $0) == nil }.sorted()
    }
  }

  @Test func everyForbiddenTextCanAppear() throws {
    let others =
      try Self.texts(in: "Sources", endingIn: [".swift", ".yaml", ".txt", ".js", ".html"])
      + Self.texts(in: "Tests", endingIn: [".txt", ".yaml"])
    #expect(unsayable(in: try Self.texts(in: "Tests", endingIn: [".swift"]), besides: others) == [])
  }

  @Test func aTextThatOnlyItsBanHasIsFound() {
    let test = #"#expect(!desk.text.contains(" 0 shown") && !desk.text.contains("No records"))"#
    #expect(unsayable(in: [test], besides: ["No records match"]) == ["0 shown"])
  }
}
