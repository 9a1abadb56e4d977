import Foundation
import TestSupport
import Testing

struct LessonPageTests {
  private func orrery(_ arguments: String...) async throws -> String {
    let outcome = try await Tool.run(Repository.binary, arguments, timeout: 900)
    try #require(outcome.exitCode == 0, "\(outcome.output)\(outcome.errors)")
    return outcome.output
  }

  /// The rows of the frame that the page shows, without the empty ones.
  private func rows(in window: Window) throws -> [String] {
    let script = "[...document.getElementById('screen').children].map((row) => row.textContent)"
    return Self.trimmed(try window.evaluate(script) as? [String] ?? [])
  }

  private static func trimmed(_ rows: [String]) -> [String] {
    rows.map { $0.replacing(/\s+$/, with: "") }.filter { !$0.isEmpty }
  }

  @Test(
    .enabled(if: Tool.find("chromium") != nil, "needs chromium"),
    .enabled(if: Repository.playsLongTests))
  func theTourPlaysFromAFile() async throws {
    let folder = try TemporaryFolder()
    let page = folder.url.appending(path: "tour.html")
    async let transcript = orrery("lesson", "tour", "--check", "--screens")
    _ = try await orrery("lesson", "tour", "--html", page.path)
    let openings = try await transcript.split(separator: /=== Scene \d+ as it opens ===/)
      .dropFirst()
    #expect(try Data(contentsOf: page).count < 3_000_000)
    let browser = try Browser(try #require(Tool.find("chromium")))
    for isPhone in [false, true] {
      let window = try Window(in: browser, isPhone: isPhone, downloads: folder.url)
      try window.call("Log.enable")
      #expect(openings.count > 20)
      var narrowScenes = 0
      for (index, screens) in openings.enumerated() {
        try window.call("Page.navigate", ["url": page.absoluteString + "#scene-\(index + 1)"])
        try window.see("scene \(index + 1) of")
        let drawn = try rows(in: window)
        let terminal = Self.trimmed(screens.components(separatedBy: "\n"))
        // A phone gets the picture's narrow form, and the terminal's frame only for other views.
        let isNarrow = isPhone && drawn.allSatisfy { $0.count <= 46 }
        narrowScenes += isNarrow ? 1 : 0
        #expect(!drawn.isEmpty && (isNarrow || terminal.contains(drawn)), "\(drawn)\n\(screens)")
      }
      #expect(!isPhone || narrowScenes > 20)
      try window.call("Page.navigate", ["url": page.absoluteString + "#scene-2"])
      try window.see("What does the kubelet do?")
      try window.see("web 1 restart")
      let spoken = try window.evaluate("document.getElementById('spoken').textContent") as? String
      #expect(spoken?.contains(/worker-1.*kubelet.*web/) == true, "\(spoken ?? "")")
      try window.click("kubelet")
      try window.see("Kubernetes' agent on each node")
      try window.press("a")
      try window.click("Play")
      try window.see("A pod never moves")
      try window.see("web 2 restarts")
      try window.picture(isPhone ? "page-phone" : "page")
      try window.press("ArrowRight")
      try window.evaluate("document.querySelector('#solution summary').click()")
      try window.see("$ kubectl delete pod web")
      try window.press("ArrowLeft")
      try window.see("scene 2 of")
      #expect(try window.evaluate("performance.getEntriesByType('resource').length") as? Int == 0)
      #expect(
        try window.evaluate("document.documentElement.scrollWidth <= innerWidth") as? Bool == true)
    }
    #expect(browser.errors + browser.complaints == [])
  }

  @Test(.enabled(if: Tool.find("chromium") != nil, "needs chromium"))
  func aPictureThatScrollsGetsTheArrows() async throws {
    let lesson = """
      apiVersion: orrery/v1
      kind: Lesson
      metadata: {name: wide, title: Wide}
      cluster: {masters: 1, workers: 0}
      scenes: [{title: One, view: nodes, say: Look.}, {title: Two, say: Look again.}]
      """
    let folder = try TemporaryFolder()
    let page = folder.url.appending(path: "wide.html")
    let file = try folder.write("wide.yaml", Data(lesson.utf8))
    _ = try await orrery("lesson", file.path, "--html", page.path)
    let browser = try Browser(try #require(Tool.find("chromium")))
    let window = try Window(in: browser, downloads: folder.url)
    try window.call(
      "Emulation.setDeviceMetricsOverride",
      ["width": 280, "height": 600, "deviceScaleFactor": 1, "mobile": false])
    try window.call("Page.navigate", ["url": page.absoluteString])
    try window.see("scene 1 of")
    try window.evaluate("document.getElementById('pane').focus()")
    try window.press("ArrowRight")
    #expect(try window.text.contains("scene 1 of"))
    try window.evaluate("document.activeElement.blur()")
    try window.press("ArrowRight")
    try window.see("scene 2 of")
  }

  @Test(.enabled(if: Tool.find("chromium") != nil, "needs chromium"))
  func markupStaysText() async throws {
    func markup(_ place: String) -> String { "</script><img src=\(place)>" }
    let lesson = """
      apiVersion: orrery/v1
      kind: Lesson
      metadata: {name: markup, title: "\(markup("title"))"}
      cluster: {masters: 1, workers: 1}
      scenes:
        - title: "\(markup("scene"))"
          say: "\(markup("say")) <!--"
          predict: {question: "\(markup("question"))", options: ["\(markup("option"))", "No"], answer: a}
          run:
            - kubectl: run box --image=busybox --restart=Never -- echo '\(markup("log"))'
            - wait: 20s
            - {kubectl: logs box, show: true}
            - {kubectl: "label pod box 'x=\(markup("label"))'", exitCode: 1, show: true}
            - {check: "\(markup("check"))", that: {pods: {name: box, count: 1}}}
          explain: "\(markup("explain"))"
      """
    let folder = try TemporaryFolder()
    let page = folder.url.appending(path: "markup.html")
    let file = try folder.write("markup.yaml", Data(lesson.utf8))
    _ = try await orrery("lesson", file.path, "--html", page.path)
    let browser = try Browser(try #require(Tool.find("chromium")))
    let window = try Window(in: browser, downloads: folder.url)
    try window.call("Log.enable")
    try window.call("Page.navigate", ["url": page.absoluteString])
    for place in ["title", "scene", "say", "question", "option"] { try window.see(markup(place)) }
    for _ in 0..<20 { try window.press("ArrowRight") }
    try window.see("The end of this lesson")
    try window.press("ArrowLeft")
    for place in ["log", "label", "explain"] { try window.see(markup(place)) }
    #expect(try window.evaluate("document.images.length") as? Int == 0)
    #expect(browser.errors + browser.complaints == [])
  }
}
