import Foundation
import Testing

package enum Golden {
  /// Compares a text with a file of the repository. `RECORD=1` writes the file instead.
  package static func expect(
    _ text: String, in path: String, _ location: SourceLocation = #_sourceLocation
  ) {
    let file = URL(fileURLWithPath: Repository.path(path)).standardized
    if ProcessInfo.processInfo.environment["RECORD"] == "1" {
      do { try text.write(to: file, atomically: true, encoding: .utf8) } catch {
        Issue.record("cannot write \(file.path): \(error)", sourceLocation: location)
      }
      return
    }
    let wanted = (try? String(contentsOf: file, encoding: .utf8)) ?? ""
    guard text != wanted else { return }
    let pairs = zip(
      text.split(separator: "\n", omittingEmptySubsequences: false),
      wanted.split(separator: "\n", omittingEmptySubsequences: false))
    let difference = pairs.first { $0 != $1 }
    Issue.record(
      """
      \(file.lastPathComponent) differs (RECORD=1 rewrites it); first line that does:
      is:     \(difference?.0 ?? "another number of lines")
      wanted: \(difference?.1 ?? "")
      """, sourceLocation: location)
  }
}
