import Branching
import FileAccess
import Foundation
import Scenarios
import SessionSupport
import Testing

@testable import Session

/// The rule for the user's real files, as the manual's page on the workstation gives it.
struct OwnFileTests {
  private let map = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: NAME}\n"

  @Test(arguments: [
    "echo new | tee x", "f=x; echo new > $f", "echo new > ~/x", "echo new > /root/x", "cp source x",
    "mv source x", "mkdir -p d/e; cd d/e; echo new > ../../x", "echo 'echo new > x' | sh",
    "tar c source | tar x -C /var/log; cat /var/log/source > x", "sh script",
    "scp source worker-1:/tmp/s; scp worker-1:/tmp/s x",
  ])
  func everyWriteIsSaved(line: String) throws {
    var bench = try Workbench(["source": "new\n", "script": "cat source > x\n"])
    let text = bench.run(line)
    #expect(bench["x"] == "new\n" && bench["source"] == "new\n", "\(text)")
    #expect(text.contains("wrote 4 bytes to \(bench.path("x"))"))
  }

  @Test(arguments: [
    "sed s/old/new/ x | tee x", "rm x; echo new >> x", "rm x && echo new > x",
    "chmod +x x; sed -i s/old/new/ x",
  ])
  func aFileThatWasNotReadYetBehavesLikeAnyOther(line: String) throws {
    var bench = try Workbench(["x": "old\n"])
    let text = bench.run(line)
    #expect(bench["x"] == "new\n", "\(text)")
  }

  @Test func bytesAndModesSurviveACopy() throws {
    var bench = try Workbench(["theirs": "x"])
    try bench.write(Array(0...255), to: "secret")
    chmod(bench.path("secret"), 0o600)
    bench.run(
      "kubectl run box --image=busybox -- sleep 999; kubectl wait --for=condition=Ready pod/box")
    bench.run("kubectl cp secret box:/tmp/s; kubectl cp box:/tmp/s back; cp secret copy")
    #expect(bench.bytes("back") == Array(0...255) && FileStatus(bench.path("copy"))?.mode == 0o600)
    #expect(bench.run("chmod 700 copy theirs").contains("workstation only: the mode of"))
    #expect(FileStatus(bench.path("copy"))?.mode == 0o700)
    #expect(FileStatus(bench.path("theirs"))?.mode != 0o700)
  }

  @Test func theFirstChangeKeepsACopy() throws {
    var bench = try Workbench(["a": "old\n", "b": "old too\n"])
    #expect(bench.run("sed -Ei s/old/new/ a b").contains("are kept in \(bench.path("../state"))"))
    #expect(!bench.type("echo more >> a").contains("kept"))
    #expect(bench["a"] == "new\nmore\n" && bench["b"] == "new too\n")
    #expect(
      Set(bench.contents(of: "../state").values) == [Array("old\n".utf8), Array("old too\n".utf8)])
  }

  @Test func aFileThatChangedMeanwhileStays() throws {
    var bench = try Workbench(["a": "old\n"])
    let text = try bench.run("echo mine >> a; sleep 5") {
      try $0.write(Array("theirs\n".utf8), to: "a")
    }
    #expect(text.contains("not saved") && text.contains("a.kept") && bench["a"] == "theirs\n")
    #expect(bench.run("cat a a.kept") == "theirs\nold\nmine\n")
  }

  @Test func outsideEditsAndRewindsShow() throws {
    var bench = try Workbench(["gone": "x"])
    bench.run("ls; sleep 5")
    bench.run("echo one >> log; sleep 5")
    bench.session.perform(.rewind(.seconds(8)))
    try bench.write([], to: "added")
    try FileManager.default.removeItem(atPath: bench.path("gone"))
    #expect(bench.run("echo two >> log; ls").hasPrefix("added\nlog\n"))
    #expect(bench["log"] == "one\ntwo\n")
  }

  @Test func nothingIsDeletedOrEmptiedByAFailure() throws {
    var bench = try Workbench(["d/a": "a\n"])
    #expect(bench.run("rm -r d").contains("deletes none"))
    #expect(bench.run("cat missing >| d/a").contains("the command failed"))
    #expect(bench.run("cat d/a") == "a\n" && bench["d/a"] == "a\n")
  }

  @Test func outsideTheFolderOnlyTheCommandLineReadsCreatesAndReplaces() throws {
    var bench = try Workbench([
      "../out/a": "old\n", "../out/m.yaml": map.replacing("NAME", with: "m"),
    ])
    let out = bench.path("../out")
    #expect(bench.run("cat \(out)/a ../out/a") == "old\nold\n")
    #expect(bench.run("apply -f ../out").contains("configmap/m created"))
    for line in ["sed -i s/old/new/ ", "echo new >> ", "echo new | tee "] {
      #expect(bench.run(line + out + "/a").contains("only >| replaces"))
    }
    #expect(bench.type("echo new >| \(out)/a").contains("workstation only"))
    #expect(bench["../out/a"] == "old\n")
    bench.run("echo new >| \(out)/a; echo made > ../out/b")
    #expect(bench["../out/a"] == "new\n" && bench["../out/b"] == "made\n")
  }

  @Test func toolsReadFilesWhenTheyNeedThem() throws {
    var bench = try Workbench([
      "k8s/one.yaml": map.replacing("NAME", with: "one"), "left": "a\n", "right": "b\n",
      "k8s/deep/two.yaml": map.replacing("NAME", with: "two"), ".env": "A=1\n",
    ])
    #expect(bench.type("kubectl apply -R -f k8s") == "configmap/two created\nconfigmap/one created")
    #expect(bench.type("diff left right").contains("< a\n---\n> b"))
    bench.type(
      "kubectl run box --image=busybox -- sleep 999; kubectl wait --for=condition=Ready pod/box")
    try bench.write(Array("copied\n".utf8), to: "fresh")
    #expect(bench.type("kubectl cp fresh box:/tmp/f && kubectl exec box -- cat /tmp/f") == "copied")
    #expect(bench.run("create configmap env --from-env-file ~/.env").contains("dot files"))
    #expect(bench.run("etcdctl snapshot save ~/s.db").contains("Snapshot saved"))
    #expect(bench.bytes("s.db") != nil)
  }

  @Test func aRecordingHoldsOnlyWhatWasUsedAndWritesNothing() throws {
    var bench = try Workbench(["used": "marzipan\n", "listed": "liquorice\n", "d/unseen": "x"])
    bench.run("ls -l; touch listed; cat used > copy; etcdctl snapshot save /opt/s.db")
    let text = Recording.text(of: bench.session.timeline, name: "files")
    #expect(text.contains("marzipan") && text.contains("listed"))
    #expect(!text.contains("liquorice") && !text.contains("unseen"))
    let run = try #require(try RecordedRun(ScenarioReader.read(bytes: Array(text.utf8), file: "r")))
    var other = try Workbench()
    let user = other.session.user
    other.session = EarlierWork(run).session(ClusterSession.Options())
    other.session.set(.machine(user))
    other.session.perform(.pause)
    other.settle()
    #expect(other.session.timeline.world.digest() == bench.session.timeline.world.digest())
    #expect(other.contents(of: ".").isEmpty)
  }

  @Test(arguments: [("metadata:\n\tname: a\n", "not tabs"), ("```yaml\nkind: Pod\n```\n", "fence")])
  func theCauseOfASyntaxErrorIsNamed(text: String, cause: String) throws {
    var bench = try Workbench(["a.yaml": text])
    #expect(bench.run("apply -f a.yaml").contains(cause))
    #expect(bench.type("cat a.yaml | kubectl apply -f -").contains(cause))
  }

  @Test func theEditorOpensFromTheCommandLine() throws {
    var bench = try Workbench(["a": "old\n"])
    bench.run("vi a")
    #expect(bench.session.nodeDraft?.text == "old\n")
    bench.session.perform(.finishNodeEdit("new\n"))
    bench.settle()
    #expect(bench["a"] == "new\n")
  }
}
