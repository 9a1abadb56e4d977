import Basics
import Engine
import Inspection
import KubeAPI
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Screens
@testable import Session

struct PictureTests {
  @Test(
    .looksAhead, .enabled(if: Repository.playsLongTests),
    arguments: [(80, 24), (120, 40), (200, 60)])
  func aLostWorker(width: Int, height: Int) {
    var desk = Desk(picture: (width, height)) { $0.dashboard.isBig = width == 120 }
    desk.press("j f")
    desk.step(until: "is tolerated for 5m")
    expectGolden(desk.text, "picture-worker-lost-\(width)x\(height)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aRolloutIsOneColourReplacingAnother() {
    var desk = Desk(picture: (80, 24))
    desk.command("set image deployment/web nginx=nginx:1.28")
    desk.step(until: "scales v1")
    #expect(["web v1", "□ web v2"].allSatisfy(desk.text.contains), "\(desk.text)")
    let theme = desk.loop.theme
    #expect(desk.style(of: "web v1")?.background == theme.workload(0, shade: 0).box.background)
    #expect(desk.style(of: "□ web v2")?.foreground == theme.workload(0, shade: 1).text.foreground)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aRolloutIsToldToItsEnd() {
    var desk = Desk(picture: (80, 24)) { $0.dashboard.isBig = true }
    desk.command("set image deployment/web nginx=nginx:1.28")
    var captions: [String] = []
    func isOver() -> Bool {
      captions.contains { $0.contains("rolled out") } && desk.state.observation.pods.userCount == 8
    }
    while captions.count < 40 {
      captions.append(desk.caption)
      #expect(!desk.lines[0].contains("available"), "\(desk.text)")
      #expect(!desk.text.contains(/\bwe v/), "\(desk.text)")
      let pods = desk.state.observation.pods.userPods.filter { !$0.isTerminating }
      #expect(
        desk.text.contains("pods \(pods.count(where: \.isReady))/\(pods.count)"), "\(desk.text)")
      if isOver() { break }
      desk.press("N")
      desk.settle()
    }
    #expect(captions.contains { $0.contains("v1 wants 5") }, "\(captions)")
    #expect(captions.contains { $0.contains("no container runs any more") }, "\(captions)")
    #expect(isOver() && !desk.text.contains("web v1"), "\(captions)\n\(desk.text)")
  }

  @Test func refusedRequestsAreExplainedWhenNothingIsBroken() {
    var desk = Desk(picture: (80, 24))
    desk.command("expose deployment web --name wrong --port 80 --target-port 81")
    desk.loop.edit { $0.state.send(.step(.seconds(3))) }
    desk.press("esc")
    #expect(desk.text.contains("a pod that is not listening"), "\(desk.text)")
  }

  @Test(.looksAhead, .enabled(if: Repository.playsLongTests))
  func aTileNeverCutsANameWithoutAnEllipsis() {
    var desk = Desk(picture: (80, 24))
    desk.command("create deployment recommendations --image nginx:1.27 --replicas 5")
    desk.command("set image deployment/web nginx=nginx:1.28")
    let names = ["web", "cache", "recommendations"]
    var seen: Set<String> = []
    for replicas in [6, 12, 24] {
      desk.command("scale deployment web --replicas \(replicas)")
      desk.loop.edit { $0.state.send(.step(.seconds(1))) }
      desk.press("esc")
      for size in [(80, 24), (96, 26), (120, 40), (160, 50)] {
        (desk.width, desk.height) = size
        desk.frame()
        let tiles = desk.last.geometry.spots.filter { $0.pane == .pods }.map {
          desk.text(in: $0.rect)
        }
        for word in tiles.joined(separator: " ").matches(of: /[\w…-]+/).map({ String($0.output) })
        where names.contains(where: { $0.hasPrefix(word.replacing("…", with: "")) }) {
          let isShortenedPod = word.contains(/\w-…\w{5}$/)
          #expect(
            names.contains(word) || isShortenedPod || word.hasSuffix("…") && word.count > 3,
            "\(desk.text)")
          seen.insert(word)
        }
      }
    }
    #expect(seen.contains("web") && seen.contains { $0.hasSuffix("…") }, "\(seen)")
  }

  @Test(.looksAhead, .enabled(if: Repository.playsLongTests))
  func whatHasJustBeenDoneIsNotAlsoNext() {
    var desk = Desk(picture: (80, 24))
    desk.press("j f space + +")
    var seen: Set<String> = []
    for _ in 0..<3_000 where !desk.caption.contains("ready: all containers run") {
      desk.frame()
      guard let last = desk.state[OverviewScreen.self].rows?.actions.last?.step else { continue }
      for (done, pending) in [
        ("marks worker-2", "will mark"), ("evicts a pod of cache and", "will evict"),
      ]
      where last.action.text.hasPrefix(done) {
        seen.insert(done)
        #expect(!desk.next.contains(pending), "\(desk.text)")
      }
    }
    #expect(seen.count == 2, "\(seen)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func theMarksAndThePercentageAreExplained() {
    let desk = Desk(picture: (80, 24))
    #expect(desk.lines[0].contains("requests 100% ok"), "\(desk.text)")
    for glyphs in [Glyphs.unicode, .ascii] {
      // ASCII has one sign for any trouble, and one for a dead pod in any row.
      let repeats = Mark.allCases.count - Set(Mark.allCases.map { $0.sign(glyphs) }).count
      #expect(repeats == (glyphs.alphabet == .ascii ? 2 : 0))
    }
    let help = KeyTable().bindings(desk.loop.theme.glyphs, context: .main)
    #expect(["■", "↓", "gold", "requests"].allSatisfy(help.map(\.sign).contains))
  }

  @Test(.looksAhead, .enabled(if: Repository.playsLongTests))
  func aPodThatRunsAlthoughItWasDeletedIsAnOutline() throws {
    var desk = Desk(picture: (120, 40))
    let pod = try #require(desk.state.observation.pods.userPods.first { $0.node == "worker-2" })
    desk.command("fail process/worker-2/kubelet")
    desk.command("delete pod \(pod.key.name) --force --grace-period 0")
    let tiles = desk.state[OverviewScreen.self].rows?.picture.tiles(on: "worker-2") ?? []
    #expect(tiles.contains { $0?.uid == pod.uid && $0?.mark == .deleted })
    #expect(desk.text.contains("[web") || desk.text.contains("[cache"), "\(desk.text)")
  }

  @Test func withEveryMasterOffOnlyDNSFailsAndTheScreenSaysWhy() {
    var desk = Desk(picture: (220, 40))
    for number in 1...3 {
      desk.loop.edit { $0.state.give(.fail(Fault(.host("master-\(number)"))), said: "") }
    }
    desk.press(">")
    desk.settle()
    #expect(
      desk.text.contains("requests 100% succeed  DNS lookups 0% ok")
        && desk.text.contains("Pods keep running"),
      "\(desk.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests), .looksAhead)
  func aLargeClusterNamesWhatIsUnhealthy() {
    var desk = Desk(picture: (80, 24)) {
      $0.spec = ClusterSpec(masters: 7, workers: 40, zones: 3, etcd: .external)
    }
    desk.command("fail node/worker-33")
    desk.press("esc")
    #expect(
      desk.text.contains("worker-33 OFF") && desk.text.contains("zone-3"), "\(desk.text)")
    expectGolden(desk.text, "picture-large-80x24")
  }

  @Test(
    "tiles, counts and bars agree with the world under random faults", .looksAhead,
    .enabled(if: Repository.playsLongTests), arguments: 1...4)
  func thePictureIsTrue(seed: UInt64) throws {
    var desk = Desk(picture: (200, 60)) { $0.spec.seed = seed }
    var prng = PRNG(seed: seed)
    var slots: [UID: (node: String, slot: Int)] = [:]
    for _ in 0..<14 {
      let worker = "worker-\(1 + prng.index(below: 5))"
      let lines = [
        "fail node/\(worker)", "fail process/\(worker)/kubelet", "heal all", "fail node/master-1",
        "scale deployment web --replicas \(1 + prng.index(below: 12))",
        "set image deployment/web nginx=nginx:1.\(25 + prng.index(below: 4))",
      ]
      desk.command(lines[prng.index(below: lines.count)])
      desk.loop.edit {
        $0.state.send(.step(.milliseconds([30, 2_000, 20_000, 70_000][prng.index(below: 4)])))
      }
      desk.press("esc")
      let world = desk.state.timeline.world
      let picture = try #require(desk.state[OverviewScreen.self].rows?.picture)
      let pods = world.userObjects(.pod).compactMap(\.pod)
      for host in world.hosts {
        let tiles = picture.tiles(on: host.name)
        let bound = pods.filter { $0.spec.nodeName == host.name }.map(\.metadata.uid)
        #expect(Set(tiles.compactMap { $0?.facts.stored == .absent ? nil : $0?.uid }) == Set(bound))
        for case (let slot, let tile?) in tiles.enumerated() {
          let isRunning = world.runningPods(on: host).contains { $0.key == tile.key }
          #expect(tile.facts.real == .off ? !isRunning : host.isPowered)
          if let old = slots[tile.uid] {
            #expect(old == (host.name, slot), "a tile keeps its place")
          }
          slots[tile.uid] = (host.name, slot)
        }
      }
      let running = world.hosts.flatMap(world.runningPods).map(\.key)
      #expect(picture.queue.count == pods.count { $0.spec.nodeName.isEmpty })
      for deployment in world.userObjects(.deployment).compactMap(\.deployment) {
        let name = deployment.metadata.name
        let working = pods.count {
          $0.metadata.labels["app"] == name && $0.status.conditions.isTrue("Ready")
            && $0.metadata.deletionTimestamp == nil
            && running.contains($0.key)
        }
        let counts = " \(name) \(working)/\(deployment.spec.replicas ?? 1)"
        // A rollout has a figure for its new version instead.
        #expect(desk.text.contains(counts) || desk.text.contains(" \(name) v"), "\(desk.text)")
      }
      // When a node's bar is empty, the node is marked at the monitor's next pass.
      for wait in picture.waits
      where wait.kind == .heartbeat && world.host(named: wait.host)?.isPowered == false {
        var later = world
        func isReady() -> Bool? {
          later.object(.node, ObjectKey(name: wait.host))?.node?.status.conditions.isTrue("Ready")
        }
        later.advance(to: max(wait.countdown.due - .milliseconds(1), later.now))
        #expect(isReady() == true)
        // A heartbeat that the monitor has not seen yet, or a new leader, restarts the wait.
        later.advance(to: wait.countdown.due + .seconds(90))
        #expect(isReady() == false)
      }
      for wait in picture.waits where wait.kind == .eviction {
        #expect(
          wait.pod.flatMap(world.evictionDue) == wait.countdown.due
            && wait.countdown.remaining(at: world.now) <= wait.countdown.length)
      }
    }
  }

  @Test func itIsReadableWithoutColourOrUnicode() {
    var desk = Desk(picture: (80, 24))
    desk.press("j f")
    desk.loop = DashboardLoop(desk.loop.app, depth: .mono, isAscii: true)
    desk.frame()
    #expect(desk.text.unicodeScalars.allSatisfy { $0.isASCII })
    #expect(
      ["OFF", "X web cache", "marked Ready", "web 5/6"].allSatisfy(desk.text.contains),
      "\(desk.text)")
  }
}
