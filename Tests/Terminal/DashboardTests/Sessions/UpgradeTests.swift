import Basics
import Branching
import Engine
import FileAccess
import Foundation
import Manifests
import Scenarios
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Session

/// A saved run survives a change of the engine revision.
struct UpgradeTests {
  private static func act(_ desk: inout Desk, _ number: Int, _ draws: inout Draws) {
    func type(_ lines: String...) {
      for line in lines + ["exit"] {
        desk.frame(keys: [.paste(line), .enter])
        desk.settle()
      }
    }
    let worker = "worker-\(1 + draws.next() % 2)"
    switch draws.next() % 9 {
    case 0: desk.command("create configmap map-\(number)")
    case 1: desk.command("exec box -- touch /tmp/exec-\(number)")
    case 2:
      desk.command("exec -it box -- sh")
      type("echo a > /tmp/typed-\(number)", "sleep 2; touch /tmp/slow-\(number)")
    case 3: desk.command("ssh \(worker) sleep 1; touch /root/ssh-\(number)")
    case 4:
      desk.command("ssh \(worker)")
      type("touch /root/typed-\(number)", "kubectl version --client > /root/out-\(number)")
    case 5: desk.command("ssh master-1 kubectl create configmap node-\(number)")
    case 6: desk.command(number % 2 == 0 ? "fail process/worker-5/kubelet" : "heal all")
    case 7: desk.command("etcdctl put /mine/\(number) a")
    default: desk.command("goto \(desk.microseconds / 1_000_000 - 1)s")
    }
    desk.press("esc esc")
    desk.command("goto \(desk.microseconds / 1_000_000 + 1 + draws.next() % 3)s")
  }

  /// The user's objects, files and faults at the end of each branch.
  private static func inventory(_ timeline: Timeline) throws -> [[String]] {
    let text = """
      {apiVersion: orrery/v1, kind: Scenario, timeline: [
        {kubectl: get configmaps -o name}, {kubectl: exec box -- ls /tmp},
        {etcdctl: get /mine --prefix}, {ssh: worker-1, run: ls /root}, {ssh: worker-2, run: ls /root}]}
      """
    let scenario = try ScenarioReader.read(bytes: Array(text.utf8), file: "inventory.yaml")
    return try timeline.branches.map { branch in
      let world = try #require(timeline.world(of: branch.id, at: branch.end))
      var runner = ScenarioRunner(scenario, world: world)
      try runner.run()
      #expect(runner.failed.isEmpty, "\(runner.failed)")
      return world.activeFaults.map(\.text)
        + runner.entries.compactMap { if case .act(let act) = $0 { act.output } else { nil } }
    }
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: Repository.sweep(5...10, cutTo: 2))
  func aRandomRunResumesWhole(seed: UInt64) throws {
    var (desk, draws) = (Desk(), Draws(seed, 1))
    // Not on the node whose kubelet is stopped below, whatever the seed.
    desk.command(
      #"run box --image=busybox --overrides='{"spec":{"nodeName":"worker-1"}}' -- sleep 1d"#)
    desk.command("wait pod/box --for condition=Ready")
    desk.command("exec -it box -- sh")
    desk.frame(keys: [.paste("touch /tmp/first; exit"), .enter])
    desk.settle()
    desk.command("goto \(desk.microseconds / 1_000_000 + 5)s")
    for number in 1...14 { Self.act(&desk, number, &draws) }

    let home = try TemporaryFolder()
    let state = PrivateFolder(home.url.path)
    var saver = RunPart(in: state)
    try saver.save(desk.session, isFinal: true)
    let saved = try #require(SavedRun.all(in: state).first)
    // Another seed moves every delay and start-up time, as a new engine would. The journals of
    // earlier engines have no checksums.
    for path in StoredInputs.paths(in: saved.folder) {
      try InputFile.text(path).replacing(/engineRevision: \d+/, with: "engineRevision: 1")
        .replacing("\"seed\":1,", with: "\"seed\":\(seed + 1),")
        .replacing(/# checksum \w+\n/, with: "")
        .write(toFile: path, atomically: true, encoding: .utf8)
    }
    let work = try EarlierWork(saved)
    #expect(work.notices.count == 1, "\(work.notices)")
    let before = try Self.inventory(desk.state.timeline)
    #expect(before[0].joined().contains("first"))
    var resumed = work.session(ClusterSession.Options())
    for branch in resumed.timeline.dormant { #expect(Playhead.wake(branch.id, in: &resumed)) }
    #expect(try Self.inventory(resumed.timeline) == before)
    withExtendedLifetime(home) {}
  }

  @Test func aScenarioContinuesAtItsNextStepAndItsChecksAreJudged() throws {
    let text = """
      apiVersion: orrery/v1
      kind: Scenario
      timeline:
        - {fail: node/worker-1, how: disk-pressure}
        - {fail: node/worker-1, how: power}
        - {kubectl: get nodes, output: worker-9}
      """
    let bytes = Array(text.utf8)
    var desk = Desk()
    let steps = try ScenarioReader.read(bytes: bytes, file: "s.yaml").steps
    desk.loop.edit { $0.session.opening.offer(Guide(steps: steps)) }
    desk.press("x")
    #expect(desk.session.guide?.next == 1, "a second fault on the same machine is a step")

    let home = try TemporaryFolder()
    var saver = RunPart(in: PrivateFolder(home.url.path))
    saver.source = ScenarioSource(path: "s.yaml", bytes: bytes)
    try saver.save(desk.session, isFinal: true)
    let saved = try #require(SavedRun.all(in: PrivateFolder(home.url.path)).first)
    let resumed = try EarlierWork(saved).session(Desk.options.session)
    desk.loop.edit { $0.session = resumed }
    #expect(desk.session.guide?.text?.hasPrefix("2/3 worker-1 loses power") == true)
    desk.press("x x")
    desk.settle()
    #expect(
      desk.text.contains("check failed") && desk.session.guide?.current == nil, "\(desk.text)")
    withExtendedLifetime(home) {}
  }
}
