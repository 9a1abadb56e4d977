import FileAccess
import Foundation
import SessionSupport
import Testing

@testable import Session

/// A file that Orrery has created behaves as in any shell, until someone else changes it.
struct CreatedFileTests {
  private func copies(in bench: Workbench) -> [String] {
    bench.contents(of: "../state/originals").values.map { String(decoding: $0, as: UTF8.self) }
      .sorted()
  }

  @Test(arguments: ["a", "../a"])
  func itStaysOrrerysAfterARewindAndInALaterSession(name: String) throws {
    var bench = try Workbench()
    bench.run("sleep 5")
    bench.run("echo one > \(name)")
    bench.session.perform(.rewind(.seconds(3)))
    bench.run("echo two > \(name)")
    #expect(bench[name] == "two\n")
    bench.restart()
    bench.run("echo three > \(name)")
    bench.run("echo four >> \(name)")
    bench.type("sed -i s/four/five/ \(name)")
    #expect(bench[name] == "three\nfive\n" && copies(in: bench).isEmpty)
    bench.run("rm \(name)")
    #expect(bench[name] == nil && copies(in: bench) == ["three\nfive\n"])
  }

  @Test func aFileThatTheUserHasWrittenIsNeverRemoved() throws {
    var bench = try Workbench(["replaced": "old\n"])
    bench.run("echo one > edited; echo new >| replaced")
    try bench.write(Array("two\n".utf8), to: "edited")
    #expect(bench.run("echo three > edited").contains("cannot overwrite"))
    bench.run("rm edited replaced")
    #expect(bench["edited"] == "two\n" && bench["replaced"] == "new\n")
  }

  @Test func removingAFolderTakesOnlyOrrerysFilesAndFollowsNoLink() throws {
    var bench = try Workbench(["mixed/theirs": "x"])
    bench.run("mkdir -p own/deep anew; echo a | tee own/deep/a mixed/a anew/a")
    symlink("own", bench.path("link"))
    bench.restart()
    bench.run("ls -R link; rm -r link")
    #expect(bench["own/deep/a"] == "a\n")
    bench.run("rm -r own mixed anew; mkdir anew")
    #expect(Array(bench.contents(of: ".").keys) == ["mixed/theirs"])
    #expect(FileStatus(bench.path("own")) == nil && copies(in: bench).count == 3)
  }

  @Test func aFailedCommandEmptiesItAndKeepsACopy() throws {
    var bench = try Workbench()
    bench.run("echo one > a")
    bench.run("cat missing > a")
    #expect(bench["a"] == "" && copies(in: bench) == ["one\n"])
  }

  @Test func onlyARedirectionReachesAHardLink() throws {
    var bench = try Workbench(["a": "one\n"])
    link(bench.path("a"), bench.path("b"))
    bench.run("echo two >> a")
    #expect(bench.run("sed -i 1d a").contains("had hard links"))
    #expect(bench["a"] == "two\n" && bench["b"] == "one\ntwo\n")
  }
}
