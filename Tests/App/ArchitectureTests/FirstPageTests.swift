import Foundation
import TestSupport
import Testing

/// The overview is the page that a student reads first. Details belong in `dashboard.md`.
struct FirstPageTests {
  private func text(_ path: String) throws -> String {
    try String(contentsOfFile: Repository.path(path), encoding: .utf8)
  }

  @Test func itHasAtMost900Words() throws {
    let words = try text("Sources/Manual/overview.md").split(whereSeparator: \.isWhitespace)
    #expect(words.count <= 900)
  }
}
