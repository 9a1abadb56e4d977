import Benchmarks
import Foundation
import TestSupport
import Testing

/// `PgDn` alone plays the lecture, also outside a terminal.
@Suite(.enabled(if: Repository.playsLongTests)) struct ClickerTests {
  private static let mostPresses = 120
  private static let lastRow = "holds all state"

  @Test(.enabled(if: Tool.find("chromium") != nil, "needs chromium"))
  func inItsWebPage() async throws {
    let folder = try TemporaryFolder()
    let page = folder.url.appending(path: "lecture.html")
    let outcome = try await Tool.run(
      Repository.binary, ["lesson", "architecture", "--html", page.path], timeout: 900)
    try #require(outcome.exitCode == 0, "\(outcome.errors)")
    let browser = try Browser(try #require(Tool.find("chromium")))
    let window = try Window(in: browser, downloads: folder.url)
    try window.call("Page.navigate", ["url": page.absoluteString])
    try window.see("scene 1 of")
    var presses = 0
    while try window.evaluate("location.hash") as? String != "#end", presses <= Self.mostPresses {
      try window.press("PageDown")
      presses += 1
      if presses.isMultiple(of: 12) { try window.picture("lecture-\(presses)") }
    }
    #expect(presses <= Self.mostPresses)
    try window.see(Self.lastRow)
    try window.picture("lecture-end")
    let pdf = try window.call("Page.printToPDF", ["preferCSSPageSize": true])["data"] as? String
    let printed = String(decoding: Data(base64Encoded: pdf ?? "") ?? Data(), as: UTF8.self)
    #expect(printed.matches(of: /\/Type \/Page\b/).count == presses)
    #expect(browser.errors == [])
  }

  @Test func aLearnersScreenFollowsTheTeachersBeats() throws {
    let folder = try TemporaryFolder()
    let teacher = try ServedClass("architecture", in: folder)
    let ada = try Learner("Ada", at: teacher)
    try ada.see("Who starts it?")
    try ada.press("b")
    try ada.see("Predicted: b")
    try teacher.board(showing: "1 of 1 voted")
    _ = try teacher.command("next", expecting: "you are at")
    try ada.see("kind: Deployment")
    for _ in 0..<6 { _ = try teacher.command("next", expecting: "you are at") }
    try ada.see("You chose: b")
  }

  @Test func inAClass() throws {
    let folder = try TemporaryFolder()
    let teacher = try ServedClass("architecture", in: folder)
    let ada = try Learner("Ada", at: teacher)
    try ada.see("1/16")
    for _ in 0..<Self.mostPresses where !ada.screen.contains("End of the lesson") {
      try ada.press("page-down")
      try ada.seeChange()
    }
    try ada.see("End of the lesson")
    try ada.see(Self.lastRow)
  }
}
