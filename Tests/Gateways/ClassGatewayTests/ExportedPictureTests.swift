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
    let output = try await document(of: page)
    #expect(output.contains(/>0 stretched of \d{4}/), "\(output.prefix(300))")
  }

  @Test(.enabled(if: Tool.find("chromium") != nil, "needs chromium"), arguments: [false, true])
  func anAnimationStandsStillForAReaderWhoAsks(asks: Bool) async throws {
    let path = Repository.path("Sources/Manual/lost-master.svg")
    let page = """
      <!doctype html><meta charset="utf-8">\(try String(contentsOfFile: path, encoding: .utf8))
      <script>onload = () => {
        const picture = document.querySelector('svg');
        const isShown = t => t.getClientRects().length > 0 && getComputedStyle(t).visibility == 'visible';
        const frames = [1, 5, 10].map(second => {
          picture.setCurrentTime(second);
          return [...picture.querySelectorAll('text')].filter(isShown).map(t => t.textContent).join();
        });
        document.body.textContent = `${new Set(frames.filter(f => f.includes('master-1'))).size} frames`;
      };</script>
      """
    let output = try await document(of: page, asks ? ["--force-prefers-reduced-motion"] : [])
    #expect(output.contains(asks ? ">1 frames" : ">3 frames"), "\(output.prefix(300))")
  }

  /// The page after its scripts have run.
  private func document(of page: String, _ flags: [String] = []) async throws -> String {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    let arguments = [
      "--headless", "--no-sandbox", "--disable-background-networking",
      "--host-resolver-rules=MAP * ~NOTFOUND", "--user-data-dir=\(folder.url.path)/profile",
      "--dump-dom", try folder.write("page.html", Data(page.utf8)).absoluteString,
    ]
    let browser = try #require(Tool.find("chromium"))
    return try await Tool.run(browser, flags + arguments, timeout: 120).output
  }
}
