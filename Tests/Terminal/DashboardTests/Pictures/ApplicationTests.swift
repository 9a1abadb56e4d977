import Basics
import Engine
import Manifests
import StoryPlayback
import TerminalCore
import TestSupport
import Testing

@testable import Dashboard
@testable import Session

struct ApplicationTests {
  private func desk(_ commands: String..., size: (Int, Int) = (80, 24)) -> Desk {
    var desk = Desk(picture: size)
    for line in commands + ["goto +20s"] {
      desk.command(line)
      desk.press("esc")
    }
    if size.0 < 150 { desk.press("p") }
    return desk
  }

  @Test(
    .looksAhead, .enabled(if: Repository.playsLongTests),
    arguments: [
      ("set selector service web app=wbe", "The Service selects app=wbe, which no pod has"),
      (#"patch svc web -p '{"spec":{"ports":[{"port":80,"targetPort":81}]}}'"#, "✗ ■"),
      ("fail node/worker-2 cut", "vw4dn cut off"),
      ("create deployment bad --image=busybox -- false", "restart"),
      ("create ingress shop --rule=shop.example/*=web:80", "Ingress"),
      (
        "create pdb keep --selector=app=web --min-available=5",
        "budget keep   needs 5, has 6, may lose 1"
      ),
      ("autoscale deployment web --min=6 --max=9", "autoscaler web "),
    ])
  func aChangeShowsInThePicture(command: String, sign: String) {
    let desk = desk(command)
    #expect(desk.text.contains(sign), "\(desk.text)")
    let world = desk.state.timeline.world
    #expect(
      desk.last.statements.flatMap(\.claims).contains {
        if case .endpoint = $0 { true } else { false }
      })
    for statement in desk.last.statements where statement.text.hasPrefix("the lines") {
      #expect(statement.claims.allSatisfy { world.bearsOut($0) }, "\(statement)")
    }
  }

  @Test(.enabled(if: Repository.playsLongTests), .looksAhead) func aRolloutHasTwoReplicaSets() {
    var desk = desk()
    desk.command("set image deployment/web nginx=nginx:1.28")
    desk.step(until: "out of the Service")
    expectGolden(desk.text, "application-rollout-80x24")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func anUnhealthyNewcomerTakesNoOtherRow() throws {
    let desk = desk("create deployment zebra --image=nginx:missing", size: (200, 60))
    let rows = ["Deployment zebra", "Deployment web"].map { name in
      desk.lines.firstIndex { $0.contains(name) }
    }
    #expect(try #require(rows[0]) > #require(rows[1]))
    #expect(desk.text.contains("worker-5") && desk.text.contains(" Application ─"))
  }

  @Test func arrowsGoWhereTheyPointAndWhyWorksOnEachPart() {
    var desk = Desk(picture: (80, 24))
    desk.press("up")
    #expect(desk.state.selectedRow == .node("master-1"))
    desk.press("right down")
    #expect(desk.state.selectedRow == .member("master-2"))
    desk.press("p g w")
    #expect(
      desk.text.contains("Why? ")
        && desk.state.reference(of: desk.state.selectedRow)?.kind == .service)
    desk.press("esc")
    let kinds = (0..<3).map { _ in
      desk.press("right")
      return desk.state.reference(of: desk.state.selectedRow)?.kind.kind
    }
    #expect(kinds == ["Pod", "ReplicaSet", "Deployment"])
  }

  @Test func theSchedulersChoiceIsOnTheCards() {
    var desk = Desk(picture: (80, 24))
    desk.command("cordon worker-1")
    desk.command("run solo --image=nginx")
    if !desk.caption.contains("picks") { desk.step(until: "The scheduler picks") }
    #expect(desk.card(of: "worker-1").contains("cordoned"), "\(desk.text)")
    #expect(desk.card(of: "worker-5").contains("chosen"), "\(desk.text)")
    #expect((2...4).allSatisfy { desk.card(of: "worker-\($0)").contains("fits") }, "\(desk.text)")
    #expect(!desk.card(of: "worker-5").contains(/\d{3}/), "\(desk.text)")
  }

  @Test func aRequestPlaysByItselfAndIsSeenInsideEtcd() {
    var desk = Desk(picture: (80, 24))
    desk.command("create configmap a")
    desk.press("esc > 5")
    desk.settle()
    desk.command("request")
    var screens: [String] = []
    while desk.state.isPlayingSlowMotion, screens.count < 100 {
      screens.append(desk.text)
      desk.sleep(microseconds: 2_000_000)
      desk.frame()
    }
    let appended = screens.first { $0.contains("adds it to its log") } ?? ""
    #expect(appended.contains("Raft log") && appended.contains(/\[ *\d+ *\]/), "\(appended)")
    #expect(
      screens.first?.contains("kubectl makes a REST call: POST") == true, "\(screens.first ?? "")")
  }

  /// The real seconds for which the guided pace plays until the cluster has converged.
  private func duration(_ desk: inout Desk) -> Int {
    let start = desk.now
    desk.watch(seconds: 2)
    while !desk.state.snapshot.health.isConverged || desk.state.guidedPace?.tempo.isHolding == true,
      desk.now < start + 120_000_000
    {
      desk.sleep(microseconds: 67_000)
      desk.frame()
    }
    return Int((desk.now - start) / 1_000_000)
  }

  /// Online Boutique has this shape.
  @Test(.looksAhead, .enabled(if: Repository.playsLongTests))
  func twelveServicesStartWithinNinetySeconds() throws {
    let text = (1...12).map {
      """
      {apiVersion: v1, kind: Service, metadata: {name: s\($0)}, spec: {selector: {app: s\($0)}, ports: [{port: 80}]}}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: s\($0)}
      spec:
        selector: {matchLabels: {app: s\($0)}}
        template:
          metadata: {labels: {app: s\($0)}}
          spec:
            containers:
              - {name: server, image: nginx, readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: \($0 % 3 * 10)}}

      """
    }
    let manifests = try ManifestReader.read(
      text: text.joined(separator: "---\n"), file: "shop.yaml")
    var desk = Desk(opening: (80, 24)) { $0.manifests = manifests }
    #expect(duration(&desk) <= 90)
    #expect(desk.state.observation.pods.readyCount == 12)
  }

  @Test(.looksAhead, .enabled(if: Repository.playsLongTests))
  func eachFirstStoryTakesAboutAMinute() {
    var desk = Desk(opening: (80, 24))
    #expect(duration(&desk) <= 60)
    desk.command("set image deployment/web nginx=nginx:1.28")
    #expect(duration(&desk) <= 100)
    desk.press("esc j f")
    #expect(duration(&desk) <= 65)
  }
}
