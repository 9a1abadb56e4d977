import Basics
import Foundation
import SessionSupport
import TestSupport
import Testing

@testable import Session

/// Random shell lines, rewinds and outside edits never cost the user a byte.
struct OwnFilePropertyTests {
  private static let names = [
    "a.txt", "b.txt", "sub/c.yaml", "big.log", "binary", "read-only", "link-in", "link-out",
    "folder-out/secret", "folder-out/new", "broken", ".hidden", "new.txt", "made/deep.txt",
    "~/a.txt", "/root/b.txt", "../outside/secret", "../outside/other",
  ]
  /// Each writes WORD to FILE.
  private static let writes = [
    "echo WORD > FILE", "echo WORD >> FILE", "echo WORD | tee FILE", "echo WORD | tee -a FILE",
    "f=FILE; echo WORD >> $f", "for f in FILE; do echo WORD >> $f; done",
    "echo WORD > /tmp/../var/log/t; cp /var/log/t FILE", "rm -f FILE; echo WORD > FILE",
    "sed -Ei 's/^/WORD/' a.txt FILE", "sudo sed -i 's/$/WORD/' FILE",
    "mkdir -p made; echo WORD >> FILE", "echo WORD >> FILE; sleep 2",
  ]
  private static let others = [
    "cat FILE | wc -c", "rm FILE", "mv FILE b.txt", "cp binary FILE", "rm -r sub", "ls -R",
    "truncate -s 0 FILE", "cat missing > FILE", "touch FILE", "grep -rc x .",
  ]

  private func prepared() throws -> Workbench {
    let bench = try Workbench([
      "a.txt": "first\n", "b.txt": "second\r\n", "sub/c.yaml": "third: é\n",
      "read-only": "fourth\n",
      "big.log": String(repeating: "0123456789\n", count: 100_000), ".hidden": "fifth\n",
      "../outside/secret": "sixth\n", "../outside/other": "seventh\n",
    ])
    try bench.write(Array(0...255), to: "binary")
    chmod(bench.path("read-only"), 0o444)
    for (name, target) in [
      ("link-in", "a.txt"), ("link-out", "../outside/secret"), ("folder-out", "../outside"),
      ("broken", "../outside/nothing"),
    ] { symlink(target, bench.path(name)) }
    return bench
  }

  /// The first promise that a seed breaks.
  private func violation(seed: UInt64, bug: UserMachine.PlantedBug? = nil) throws -> String? {
    var (bench, draws) = (try prepared(), Draws(seed, 50))
    #if PlantedBugs
      var user = bench.session.user
      user?.plantedBug = bug
      bench.session.set(.machine(user))
    #endif
    func pick(_ items: [String]) -> String { items[draws.index(below: items.count)] }
    var owed = Array(bench.contents(of: ".").values)
    let (outside, untouchable) = (
      bench.contents(of: "../outside"), [".hidden", "big.log", "read-only"].map(bench.bytes)
    )
    func edit(_ name: String, _ text: String, in bench: Workbench) throws {
      owed.removeAll { $0 == bench.bytes(name) }
      owed.append(Array(text.utf8))
      try bench.write(Array(text.utf8), to: name)
    }
    for step in 0..<60 {
      let (name, word, choice) = (pick(Self.names), "word\(step)x", draws.index(below: 10))
      let edited = pick(["a.txt", "b.txt", "new.txt"])
      let isAtHome = !name.hasPrefix("..")
      let line = pick(
        choice < 7 ? Self.writes + (isAtHome ? ["echo WORD >| FILE"] : []) : Self.others
      )
      .replacing("FILE", with: name).replacing("WORD", with: word)
      if draws.index(below: 5) == 0 { try edit(edited, "edit \(step)\n", in: bench) }
      if draws.index(below: 6) == 0 {
        bench.session.perform(.rewind(.milliseconds(draws.index(below: 3000))))
        bench.settle()
      }
      let text =
        step % 4 == 3 && !line.contains("sleep")
        ? bench.type(line)
        : try bench.run(line) {
          if line.contains("sleep") { try edit(edited, "late \(step)\n", in: $0) }
        }
      let context = "seed \(seed), `\(line)`: \(text)"
      let held = Array(bench.contents(of: ".").values) + bench.contents(of: "../state").values
      if !owed.allSatisfy(held.contains) { return "bytes are lost: " + context }
      if bench.contents(of: "../outside").filter({ outside[$0.key] != nil }) != outside
        || bench.bytes("../outside/new") != nil || bench.bytes("../outside/nothing") != nil
        || [".hidden", "big.log", "read-only"].map(bench.bytes) != untouchable
      {
        return "a file that must stay was changed: " + context
      }
      let saved = bench[name.replacing("~/", with: "").replacing("/root/", with: "")]
      let isReported = [
        "not saved: ", "kept on the workstation only: ", "cannot overwrite", "No such file",
        "not simulated",
      ].contains { text.contains($0) }
      // sed has no line to change in an empty file.
      let isWritten = saved?.contains(word) == true || line.contains("sed") && saved == ""
      if choice < 7, !isWritten, !isReported { return "a write vanished: " + context }
    }
    return nil
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: Repository.sweep(1...12, cutTo: 1))
  func nothingIsLostOrSilentlyUnsaved(seed: UInt64) throws {
    #expect(try violation(seed: seed) == nil)
  }

  #if PlantedBugs
    @Test(
      .enabled(if: Repository.playsLongTests),
      arguments: [
        (UserMachine.PlantedBug.keepsNoCopy, "bytes are lost"),
        (.ignoresOutsideEdits, "bytes are lost"),
        (.followsLinksOut, "a file that must stay"), (.savesSilently, "a write vanished"),
      ])
    func aPlantedBugIsFound(bug: UserMachine.PlantedBug, finding: String) throws {
      var found: String?
      for seed in UInt64(1)...30 where found == nil { found = try violation(seed: seed, bug: bug) }
      #expect(found?.hasPrefix(finding) == true, "\(found ?? "nothing")")
    }
  #endif
}
