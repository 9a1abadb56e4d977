import Benchmarks
import Foundation
import TestSupport
import Testing

/// The page behaves like a good terminal.
@Suite(.enabled(if: Tool.find("chromium") != nil, "needs chromium")) struct PageTests {
  private let folder: TemporaryFolder
  private let browser: Browser
  private let teacher: ServedClass

  init() throws {
    folder = try TemporaryFolder()
    browser = try Browser(try #require(Tool.find("chromium")))
    teacher = try ServedClass("L01", in: folder)
    try teacher.command("scene 4", expecting: "everyone is at")
  }

  private func join(isPhone: Bool = false) throws -> Window {
    let window = try Window(in: browser, isPhone: isPhone, downloads: folder.url)
    try window.join(teacher.page, as: isPhone ? "Cy" : "Ada")
    try window.see("Create a Service named web")
    return window
  }

  @Test func whatIsCopiedIsWhatWasPrinted() throws {
    let ada = try join()
    let value = String(repeating: "long", count: 50)
    let create = "kubectl create cm x --from-literal=a=\(value) --dry-run=client -o yaml"
    let printed = "apiVersion: v1\ndata:\n  a: \(value)\nkind: ConfigMap"
    func expectCopy() throws {
      try ada.drag(from: ada.ends(of: "apiVersion").start, to: ada.ends(of: "kind: ConfigMap").end)
      try eventually("copied \(ada.copied())") {
        // Copying renews the selection, and the page asks the seat once that has come to rest.
        usleep(100_000)
        return try ada.copied() == printed
      }
    }
    try ada.command(create + " | cat > x.yaml; kubectl get pods -o name > pods; echo $((6 * 9))!")
    try ada.see("54!")
    try ada.command("cat x.yaml")
    try ada.see("kind: ConfigMap")
    try expectCopy()
    try ada.picture("page-copy")
    // The screen stands still while text is selected. Scene 5 has no terminal of its own.
    try ada.press("Escape")
    try teacher.command("scene 5", expecting: "everyone is at")
    try ada.see("What state is the pod in")
    try ada.press("Escape", "$")
    try ada.see("root@workstation")
    try ada.call("Input.insertText", ["text": "cat pods x.yaml; echo $((6 * 7))!\n"])
    try ada.see("42!")
    try expectCopy()

    let name = try #require(try ada.text.firstMatch(of: /pod\/(web-\w+-\w+)/)).1
    let middle = try ada.ends(of: String(name.dropFirst(6))).start
    for clicks in 1...2 { try ada.drag(from: middle, to: middle, clicks: clicks) }
    #expect(try ada.copied() == name)
    #expect(browser.errors == [])
  }

  /// The names of the keys with Ctrl or Alt, and the function keys, that the dashboard binds.
  private func boundKeys() throws -> Set<String> {
    let root = Repository.path("Sources/Terminal/Dashboard")
    var names: Set<String> = []
    for file in FileManager.default.subpaths(atPath: root) ?? [] where file.hasSuffix(".swift") {
      let text = try String(contentsOfFile: root + "/" + file, encoding: .utf8)
      names.formUnion(text.matches(of: /\.(ctrl|alt)\("(.)"\)/).map { "\($0.1)-\($0.2)" })
      names.formUnion(text.matches(of: /\.function\((\d+)\)/).map { "f\($0.1)" })
    }
    // A lecture only swallows a clicker's F5, and never names it.
    return names.subtracting(["f5"])
  }

  @Test func thePageSendsEveryKeyThatTheScreenCanName() throws {
    let ada = try join()
    let script = """
      (async () => {
        const sent = [];
        WebSocket.prototype.send = (text) => sent.push(...JSON.parse(text).names ?? []);
        const keys = [
          ...Array.from({ length: 95 }, (_, index) => String.fromCharCode(32 + index)),
          ...Array.from({ length: 12 }, (_, index) => `F${index + 1}`),
          ..."Enter Tab Escape Backspace Delete Home End PageUp PageDown".split(" "),
          ..."ArrowUp ArrowDown ArrowLeft ArrowRight".split(" "),
        ];
        const press = (event) =>
          keyboard.dispatchEvent(new KeyboardEvent("keydown", { ...event, bubbles: true }));
        for (const key of keys) {
          press({ key });
          press({ key, altKey: true });
          // A browser does not let go of these.
          if (!/^[tnw]$/i.test(key)) press({ key, ctrlKey: true });
        }
        press({ key: "Tab", shiftKey: true });
        while (!sent.includes("shift-tab")) await new Promise((done) => setTimeout(done, 10));
        window.sentKeys = sent;
      })() && 0
      """
    try ada.evaluate(script)
    var sent: [String] = []
    try eventually("no key was sent") {
      sent = try ada.evaluate("window.sentKeys") as? [String] ?? []
      return !sent.isEmpty
    }
    let bound = try boundKeys()
    #expect(bound.contains("ctrl-y"))
    let signs = (UInt8(33)...126).map { String(UnicodeScalar($0)) }
    let special = [
      "space", "enter", "tab", "shift-tab", "esc", "backspace", "delete", "home", "end", "page-up",
      "page-down", "up", "down", "left", "right",
    ]
    #expect(bound.union(signs + special).subtracting(sent) == [])
  }

  @Test func keysAndClicksDoWhatTheyShould() throws {
    let ada = try join()
    try ada.press("g", "g", modifiers: 2)
    let hint = try ada.ends(of: "deployment NAME").start
    try ada.drag(from: hint, to: hint)
    try eventually("no prompt on:\n\(ada.text)") {
      try ada.text.contains(/# kubectl expose deployment NAME --port=PORT\s/)
    }
    try ada.picture("page-clicked")
    try ada.press("u", modifiers: 2)

    // Each of these would reset the scene, hide its text or open something.
    try ada.command("create configmap kept")
    try ada.see("configmap/kept created")
    let isTaken = """
      [{ key: "r", ctrlKey: true }, { key: "f", ctrlKey: true }, { key: "e", altKey: true },
        { key: "PageDown", ctrlKey: true }, { key: "ArrowLeft", altKey: true }, { key: "F5" },
        { key: "Dead", code: "KeyN", altKey: true }, { key: "T", ctrlKey: true, shiftKey: true },
      ].some((key) => !keyboard.dispatchEvent(
        new KeyboardEvent("keydown", { ...key, bubbles: true, cancelable: true })))
      """
    #expect(try ada.evaluate(isTaken) as? Bool == false)

    // More keys than the server takes messages in a second.
    try ada.press(":")
    try ada.evaluate(
      """
      for (const key of [..."echo " + "x".repeat(700) + " | wc -c", "Enter"])
        keyboard.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }))
      """)
    try ada.see("701")

    try ada.command("vi new.yaml")
    try ada.see("Ctrl+S saves")
    for line in ["ports:", "  - name: web"] {
      try ada.call("Input.insertText", ["text": line])
      try ada.press("Enter")
    }
    #expect(try ada.evaluate("draft.value") as? String == "ports:\n  - name: web\n    ")
    #expect(try ada.evaluate("numbers.innerText") as? String == "1\n2\n3")
    #expect(try (ada.evaluate("task.innerText") as? String)?.contains("Create a Service") == true)
    try ada.picture("page-editor")

    let phone = try join(isPhone: true)
    try phone.click("My cluster")
    try phone.see("PAUSE")
    try phone.click(":")
    try phone.call("Input.insertText", ["text": "descr"])
    try phone.click("Tab")
    try phone.see(":describe ")
    #expect(try phone.evaluate("terminal.style.fontSize") as? String == "13px")
    try phone.picture("page-phone")
    #expect(browser.errors == [])
  }
}
