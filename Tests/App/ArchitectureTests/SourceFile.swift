import Foundation
import TestSupport

/// A Swift file below `Sources`.
struct SourceFile {
  let path: String
  let lines: [String]

  var name: String { String(path.split(separator: "/").last ?? "") }

  func isIn(_ folder: String) -> Bool { path.hasPrefix(folder + "/") }

  /// `File.swift:12`, for a failure's message.
  func place(of index: Int) -> String { "\(name):\(index + 1)" }

  /// The places of the lines of code that match. Only those that contain `hint` are tried, because
  /// a regular expression is too slow for all of them.
  func places(of pattern: some RegexComponent, hint: String) -> [String] {
    lines.indices.filter { index in
      let line = lines[index]
      return strstr(line, hint) != nil && !line.isComment && line.contains(pattern)
    }
    .map(place(of:))
  }

  static func all() throws -> [SourceFile] {
    try FileManager.default.subpathsOfDirectory(atPath: Repository.path("Sources"))
      .filter { $0.hasSuffix(".swift") }.sorted()
      .map { path in
        let text = try String(contentsOfFile: Repository.path("Sources/" + path), encoding: .utf8)
        return SourceFile(path: path, text: text)
      }
  }

  init(path: String, text: String) {
    self.path = path
    lines = text.utf8.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
      .map { String(Substring($0)) }
  }
}

extension String {
  var indentation: Int { utf8.prefix { $0 == UInt8(ascii: " ") }.count }
  var isComment: Bool { utf8.dropFirst(indentation).starts(with: "//".utf8) }
}
