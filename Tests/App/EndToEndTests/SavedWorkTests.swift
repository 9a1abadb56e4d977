import Foundation
import TestSupport
import Testing

/// Work is kept: saved runs, `--resume`, and recordings that are opened or continued.
struct SavedWorkTests {
  private let home: TemporaryFolder
  private let small = ["--masters", "1", "--workers", "1"]

  init() throws { home = try TemporaryFolder() }

  private var environment: [String: String] { ["XDG_STATE_HOME": home.url.path] }
  private var runs: [String] {
    let folder = home.url.path + "/orrery/runs/"
    return ((try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []).map {
      folder + $0
    }
  }

  @discardableResult
  private func plain(_ arguments: [String], _ lines: String..., after shell: String? = nil) throws
    -> OrreryCommand
  {
    try OrreryCommand(
      ["--plain", "--paused"] + arguments,
      input: Data((lines + ["quit\n"]).joined(separator: "\n").utf8),
      environment: environment, after: shell)
  }

  /// A session that keeps running once it has printed `text`.
  private func running(_ arguments: [String], _ line: String, until text: String) async throws
    -> ChildProcess
  {
    let process = try ChildProcess(
      Repository.binary, ["--plain"] + arguments, input: Data((line + "\n").utf8),
      environment: environment)
    while !process.output.contains(text) {
      try #require(process.isRunning, "\(process.errors)")
      try await Task.sleep(for: .milliseconds(20))
    }
    return process
  }

  @Test func resumeKeepsBranchesBookmarksAndTheNamespace() throws {
    let first = try plain(
      small, "create namespace lab", "config set-context --current --namespace lab", "goto 2m",
      "mark before", "goto 3m", "create configmap undone", "goto 2m30s", "create configmap mine")
    #expect(first.errors.contains("orrery --resume"))
    let next = try plain(["--resume"], "get configmaps", "branches", "goto 20s", "get ns")
    #expect(next.exitCode == 0, "\(next.errors)")
    #expect(next.output.contains("  mine ") && !next.output.contains("  undone "))
    #expect(next.output.contains("branch 1"), "\(next.output)")
    #expect(!next.output.contains("  lab "), "the history reaches back before the first change")
    let run = try #require(runs.first)
    #expect(runs.count == 1)
    // Resuming rewrote the index from the restored session.
    #expect(try String(contentsOfFile: run + "/run.json", encoding: .utf8).contains("before"))
    for name in try FileManager.default.contentsOfDirectory(atPath: run) {
      let mode = try FileManager.default.attributesOfItem(atPath: run + "/" + name)[
        .posixPermissions]
      #expect(mode as? Int == 0o600)
    }
    let other = try plain([run + "/branch-0.yaml"], "get configmaps -n lab")
    #expect(other.output.contains("  undone "))
  }

  @Test func onlyTheLastTenRunsThatChangedSomethingAreKept() throws {
    #expect(try plain(small, "get pods", "etcdctl get a").errors == "")
    let nothing = try plain(["--resume"])
    #expect(nothing.exitCode == 2 && nothing.errors.contains("no run is saved"))
    for number in 1...11 { try plain(small, "etcdctl put run number-\(number)") }
    #expect(runs.count == 10)
    #expect(try plain(["--resume"], "etcdctl get run").output.contains("number-11"))
  }

  @Test func aKilledRunResumesAndARunningOneIsNotShared() async throws {
    let process = try await running(small, "create configmap mine", until: "configmap/mine created")
    let second = try plain(["--resume"])
    #expect(second.exitCode == 2 && second.errors.contains("open in another Orrery"))
    process.send(SIGKILL)
    process.wait()
    // A write that was cut short.
    let file = try FileHandle(
      forWritingTo: URL(fileURLWithPath: try #require(runs.first) + "/branch-0.yaml"))
    try file.seekToEnd()
    try file.write(contentsOf: Data("  - request: {\"verb\":\"cre".utf8))
    #expect(try plain(["--resume"], "goto 1m", "get configmaps").output.contains("  mine "))
  }

  @Test func recordContinuesUnlessForcedAndNeverSharesItsFile() async throws {
    let day = home.url.path + "/day.yaml"
    try plain(small + ["--record", day], "create configmap monday")
    let process = try await running(
      ["--record", day], "create configmap tuesday", until: "tuesday created")
    #expect(try plain(["--record", day, "--force"]).errors.contains("a running Orrery"))
    process.send(SIGTERM)
    process.wait()
    let opened = try plain([day], "get configmaps")
    #expect(opened.output.contains("  monday ") && opened.output.contains("  tuesday "))
    #expect(try OrreryCommand(["run", day]).exitCode == 0)
    #expect(try plain(["--workers", "2", "--record", day]).errors.contains("another cluster"))
    try plain(small + ["--record", day, "--force"])
    #expect(!home.read("day.yaml").contains("monday"))
  }

  @Test func quittingNamesTheBranchThatTheRecordingHolds() throws {
    let day = home.url.path + "/day.yaml"
    let run = try plain(small, "record " + day, "goto 2m", "goto 1m", "create configmap a")
    #expect(run.errors.contains("day.yaml holds only branch 1; the saved run has all 2 branches"))
  }

  @Test func anIncompleteRecordingIsAnError() throws {
    let blob = try home.write("blob", Data(repeating: 120, count: 100_000))
    let run = try plain(
      small + ["--record", home.url.path + "/r.yaml"],
      "create configmap a --from-file " + blob.path,
      after: "ulimit -f 120")
    #expect(run.exitCode == 2 && run.errors.contains("the recording is incomplete"))
  }

  @Test func aRecordingOfMoreThan16MiBIsRead() throws {
    let day = home.url.path + "/day.yaml"
    try plain(small + ["--record", day], "create configmap mine")
    let padding = String(
      repeating: "# " + String(repeating: "x", count: 1021) + "\n", count: 17 << 10)
    let large = Data((home.read("day.yaml") + padding).utf8)
    let run = try OrreryCommand(["run", "-"], input: large)
    #expect(run.exitCode == 0 && run.output.contains("configmap mine"), "\(run.errors)")
  }
}
