import FileAccess
import Foundation
import KubeAPI
import SessionSupport
import Testing

@testable import Session

/// Whatever the user's editor has saved is kept.
struct EditorTests {
  private var bench: Workbench

  init() throws { bench = try Workbench(["a": "old\n"]) }

  private func edit(_ name: String, saving bytes: [UInt8], code: Int32)
    -> (text: String?, problem: String?)
  {
    let editor = ExternalEditor(state: PrivateFolder(bench.path("../state")))
    return editor.edit((name: name, text: "old\n")) { words in
      try? Data(bytes).write(to: URL(fileURLWithPath: words[words.count - 1]))
      return code
    }
  }

  @Test(arguments: [0, 1, 129] as [Int32])
  func aFileIsWrittenWhateverTheExitCode(code: Int32) {
    let bytes = [UInt8](repeating: 65, count: 200 << 10) + [0xFF]
    #expect(edit("a", saving: bytes, code: code).text?.losslessBytes == bytes)
    #expect(Array(bench.contents(of: "../state/edits").values) == [bytes])
  }

  @Test func anAbandonedObjectIsKeptButNotApplied() {
    let result = edit("kubectl-edit-1.yaml", saving: [65], code: 1)
    #expect(result.text == nil && result.problem?.contains(bench.path("../state/edits")) == true)
    #expect(Array(bench.contents(of: "../state/edits").values) == [[65]])
  }

  @Test mutating func theFileIsWrittenWithoutAnotherFrame() {
    bench.type("vi a")
    bench.session.perform(.finishNodeEdit("new\n"))
    bench.session.perform(.closeShell)
    var files = SessionFiles()
    _ = files.finish(bench.session)
    #expect(bench["a"] == "new\n")
  }
}
