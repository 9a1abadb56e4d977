import Foundation
import TestSupport
import Testing

/// A file in `Scripts`. Each story in it begins with a line `== TITLE`.
struct ScriptFile {
  let name: String

  static let folder = Repository.path("Tests/Terminal/KeyStoryTests/Scripts")
  private static let isRecording = ProcessInfo.processInfo.environment["RECORD"] == "1"
  private static let lock = NSLock()

  private var path: String { "\(Self.folder)/\(name).txt" }

  /// By their titles.
  var scripts: [String: String] {
    let text = (try? String(contentsOfFile: path, encoding: .utf8)) ?? ""
    let parts = ("\n" + text).components(separatedBy: "\n== ").dropFirst()
    return Dictionary(parts.map { (String($0.prefix { $0 != "\n" }), "== " + $0) }) { first, _ in
      first
    }
  }

  /// `RECORD=1` writes the script instead.
  func expect(_ script: String, titled title: String) throws {
    guard !Self.isRecording else { return try Self.lock.withLock { try write(script, title) } }
    let wanted = (scripts[title] ?? "").components(separatedBy: "\n")
    let played = script.components(separatedBy: "\n")
    guard let (old, new) = zip(wanted, played).first(where: !=) else { return }
    Issue.record("\(name): \(title) differs (RECORD=1 rewrites it)\nis:     \(new)\nwanted: \(old)")
  }

  private func write(_ script: String, _ title: String) throws {
    var all = scripts
    all[title] = script
    let text = all.sorted { $0.key < $1.key }.map(\.value).joined(separator: "\n")
    try text.write(toFile: path, atomically: true, encoding: .utf8)
  }
}
