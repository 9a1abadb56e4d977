import Foundation
import TestSupport
import Testing

/// The manual's pictures are exports, which `ReadmePictureTests` keeps current.
struct ExportedPictureTests {
  @Test(.enabled(if: Tool.find("chromium") != nil, "needs chromium"))
  func aBrowserDrawsEveryCharacterAtItsOwnWidth() async throws {
    let manual = Repository.path("Sources/Manual/")
    let pictures = try FileManager.default.contentsOfDirectory(atPath: manual)
      .filter { $0.hasSuffix(".svg") }
      .map { try String(contentsOfFile: manual + $0, encoding: .utf8) }
    let page = """
      <!doctype html><meta charset="utf-8">\(pictures.joined())<script>
      const texts = [...document.querySelectorAll('text')];
      const stretched = texts.filter(t => t.getNumberOfChars() * 9 != t.getAttribute('textLength'));
      document.body.textContent = `${stretched.length} stretched of ${texts.length}`;
      </script>
      """
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    let arguments = [
      "--headless", "--no-sandbox", "--disable-background-networking",
      "--host-resolver-rules=MAP * ~NOTFOUND", "--user-data-dir=\(folder.url.path)/profile",
      "--dump-dom", try folder.write("page.html", Data(page.utf8)).absoluteString,
    ]
    let browser = try #require(Tool.find("chromium"))
    let output = try await Tool.run(browser, arguments, timeout: 120).output
    #expect(output.contains(/>0 stretched of \d{4}/), "\(output.prefix(300))")
  }
}
