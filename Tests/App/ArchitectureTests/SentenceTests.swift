import Foundation
import TestSupport
import Testing

/// Whoever knows a fact passes it on as a value, and nobody reads it back out of a sentence.
struct SentenceTests {
  static let targets: Set<String> = [
    "Explain", "Inspection", "Story", "Troubleshooting", "WhatIf", "Screens", "Dashboard",
  ]

  /// The one file that matches logs, Events and API errors.
  static let classifier: String = "Complaint.swift"

  /// The files that still search text for words. Remove a file once it stops, and never add one.
  static let exceptions: Set<String> = [
    "ActionsPane.swift", "CommandOutput.swift", "Completion.swift",
    "ControlView.swift",
    "NodeDetails.swift", "PrintedLines.swift", "ReportFormats.swift",
  ]

  @Test func onlyTheListedFilesSearchTextForWords() throws {
    let sources = Repository.root.appending(path: "Sources")
    let searched = /\.(?:replacing|hasPrefix|hasSuffix|contains)\(\s*#*"[^"\n]* [^"\n]*"/
    let compared = /(?:[=!]=|\bcase)\s*#*"[^"\n]*\w \w[^"\n]*"/
    var found: Set<String> = []
    for path in try FileManager.default.subpathsOfDirectory(atPath: sources.path) {
      let parts = path.split(separator: "/").map(String.init)
      guard path.hasSuffix(".swift"), !Self.targets.isDisjoint(with: parts) else { continue }
      let text = try String(contentsOf: sources.appending(path: path), encoding: .utf8)
      guard text.contains(searched) || text.contains(compared) else { continue }
      found.insert(parts[parts.count - 1])
    }
    let listed = Self.exceptions.union([Self.classifier])
    #expect(found.subtracting(listed) == [], "pass the fact as a value instead")
    #expect(listed.subtracting(found) == [], "remove these from the list")
  }
}
