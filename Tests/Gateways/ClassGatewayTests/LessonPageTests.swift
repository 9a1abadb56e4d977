import Foundation
import TestSupport
import Testing

struct LessonPageTests {
  @Test(
    .enabled(if: Tool.find("chromium") != nil, "needs chromium"),
    .enabled(if: Repository.playsLongTests))
  func theTourPlaysFromAFile() async throws {
    let folder = try TemporaryFolder()
    let page = folder.url.appending(path: "tour.html")
    let binary = Bundle.main.bundleURL.appendingPathComponent("orrery")
    let outcome = try await Tool.run(binary, ["lesson", "tour", "--html", page.path], timeout: 900)
    try #require(outcome.exitCode == 0, "\(outcome.errors)")
    #expect(try Data(contentsOf: page).count < 3_000_000)
    let browser = try Browser(try #require(Tool.find("chromium")))
    for isPhone in [false, true] {
      let window = try Window(in: browser, isPhone: isPhone, downloads: folder.url)
      try window.call("Page.navigate", ["url": page.absoluteString + "#scene-2"])
      try window.see("What does the kubelet do?")
      try window.see("web: 1 restart")
      try window.click("kubelet")
      try window.see("Kubernetes' agent on each node")
      try window.press("a")
      try window.click("Play")
      try window.see("A pod never moves")
      try window.see("web: 2 restarts")
      try window.picture(isPhone ? "page-phone" : "page")
      try window.press("PageDown")
      try window.evaluate("document.querySelector('#solution summary').click()")
      try window.see("$ kubectl delete pod web")
      try window.press("PageUp")
      try window.see("scene 2 of")
      #expect(try window.evaluate("performance.getEntriesByType('resource').length") as? Int == 0)
      #expect(
        try window.evaluate("document.documentElement.scrollWidth <= innerWidth") as? Bool == true)
    }
  }
}
