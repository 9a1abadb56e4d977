import Basics
import Engine
import Inspection
import KubeAPI
import Scenarios
import TestSupport
import Testing

struct KubeadmTests {
  private func runner(_ name: String) throws -> ScenarioRunner {
    ScenarioRunner(
      sharingBoot: try ScenarioReader.read(path: DataFile.path("Kubeadm/\(name).yaml")))
  }

  private func finish(_ runner: inout ScenarioRunner) throws {
    try runner.run()
    #expect(runner.failed.map { "\($0.source): found \($0.found)" } == [])
    // A failure would print the whole of any value in the expression.
    let (isFinished, faults) = (runner.isFinished, runner.world.activeFaults)
    #expect(isFinished)
    #expect(faults == [])
    #expect(runner.world.monitor.violations.map(\.evidence) == [])
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      "certificates", "rejoin-worker", "rejoin-master", "master-registers-again", "skew", "tokens",
    ])
  func procedureWorks(_ name: String) throws {
    var runner = try runner(name)
    try finish(&runner)
  }

  @Test func aQuestionWaitsForWhatIsTyped() throws {
    var world = try expectPasses("- wait: 1s").world
    try world.apply(.ssh(NodeLogin(host: "worker-1", terminal: 1, isTTY: true)))
    func type(_ text: String) throws -> String {
      let cursor = world.terminal(1, after: 0).cursor
      try world.apply(.terminal(1, .bytes(Array(text.utf8))))
      world.advance(to: world.now + .seconds(2))
      return String(
        decoding: world.terminal(1, after: cursor).chunks.flatMap(\.bytes), as: UTF8.self)
    }
    #expect(try type("kubeadm reset\r").hasSuffix("[y/N]: "))
    #expect(try type("n\r").contains("aborted reset operation"))
    #expect(try type("kubeadm reset\r").hasSuffix("[y/N]: "))
    #expect(try type("\u{3}").hasSuffix("# "))
    #expect(world.activeFaults == [])
    #expect(try type("kubeadm reset\r").hasSuffix("[y/N]: "))
    #expect(try type("y\r").contains("Stopping the kubelet service"))
  }

  /// Plays the inputs again, and asks the application and the API as it goes.
  @Test(.enabled(if: Repository.playsLongTests))
  func anUpgradeLosesNoRequests() throws {
    var runner = try runner("upgrade")
    var world = runner.world
    try finish(&runner)
    let (web, start) = (ObjectKey(namespace: "default", name: "web"), world.now)
    var (sent, lost, reads, failedReads, ticks) = (0, 0, 0, 0, 0)
    for input in runner.inputs {
      while start + .milliseconds(100 * ticks) < input.at {
        world.advance(to: start + .milliseconds(100 * ticks))
        ticks += 1
        guard !world.loads.isEmpty else { continue }
        let sample = world.traffic(to: [web], requests: 10)[0]
        (sent, lost) = (sent + sample.total, lost + sample.failed)
        guard ticks % 10 == 0 else { continue }
        reads += 1
        if try !Self.answersRead(world) { failedReads += 1 }
      }
      world.reach(input.at, events: input.events)
      try world.apply(input.input)
    }
    #expect(sent > 5000 && lost == 0)
    // A read can be in flight to an API server, or its etcd member, as that one restarts.
    #expect(reads > 50 && failedReads * 20 <= reads)
    try expectReplay(runner.recordingText, endsIn: runner.world)
  }

  private static func answersRead(_ original: World) throws -> Bool {
    var (world, request) = (original, APIRequest(.get, .namespace, name: "default"))
    request.dialsAnew = true
    let id = try #require(try world.apply(.request(request)))
    while world.step(through: original.now + .seconds(5)) {
      guard let answer = world.takeAnswer(id) else { continue }
      if case .object = answer { return true }
      break
    }
    return false
  }
}
