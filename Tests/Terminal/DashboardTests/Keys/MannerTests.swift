import Basics
import Engine
import Explain
import Scenarios
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Session

/// Small details of the dashboard's behaviour.
@Suite struct MannerTests {
  @Test(
    "a list is where it was left after a look at another view",
    .enabled(if: Repository.playsLongTests))
  func listKeepsItsPlace() {
    var desk = Desk(width: 120, height: 40)
    desk.command("scale deployment web --replicas 60")
    desk.press("esc")
    desk.command("goto 1m")
    desk.press("4" + String(repeating: " j", count: 15))
    let before = desk.text
    desk.press("5 4")
    #expect(desk.text == before)
  }

  @Test("Esc and a key that come at once are two keys")
  func escapeInOneRead() {
    var desk = Desk()
    desk.press("enter")
    #expect(desk.state.overlays.count == 1)
    desk.frame(keys: [.alt(":")])
    #expect(desk.state.overlays.isEmpty && desk.state.prompt != nil)
    desk.press("esc F")
    desk.frame(keys: [.alt("4")])
    #expect(desk.state.overlays.isEmpty && desk.state.screen == .pods)
  }

  @Test("a menu's letters are letters: with ctrl they choose nothing")
  func menuLetters() {
    var desk = Desk()
    desk.press("j F")
    let faults = desk.state.observation.faults.count
    for letter in "oscldarDCT".unicodeScalars { desk.frame(keys: [.ctrl(letter)]) }
    #expect(desk.state.observation.faults.count == faults)
    #expect(desk.state.overlays.count == 1)
  }

  @Test("time that passed while the program was stopped is not made up for")
  func stopped() {
    var desk = Desk(isPaused: false)
    let before = desk.microseconds
    // An hour in the background.
    desk.sleep(microseconds: 3_600_000_000)
    desk.frame()
    #expect(desk.microseconds - before <= 300_000)
  }

  @Test(
    "a bookmark belongs to its branch and to what comes of it",
    .enabled(if: Repository.playsLongTests))
  func bookmarks() {
    var desk = Desk()
    desk.command("mark shared")
    desk.command("goto 50s")
    desk.press("j f")
    desk.command("goto 60s")
    desk.command("mark lost")
    desk.command("goto 40s")
    desk.press("F D")
    desk.settle()
    desk.command("goto 60s")
    #expect(desk.state.timeline.branches.count == 2)
    #expect(desk.session.bookmarksHere.map(\.name) == ["shared"])
    // The list shows the bookmarks of both branches, and selecting one switches to its branch.
    desk.press("esc '")
    #expect(desk.text.contains("lost") && desk.text.contains("in main"))
    desk.press("end enter")
    #expect(desk.state.timeline.branch.id == 0)
    #expect(desk.state.timeline.now == .zero + .seconds(60))
    #expect(desk.session.bookmarksHere.map(\.name) == ["shared", "lost"])
  }

  @Test("a step that the dashboard can't do is proposed, and passed over by hand")
  func clientsOfEtcd() throws {
    let text = """
      apiVersion: orrery/v1
      kind: Scenario
      metadata: {name: clients}
      cluster: {masters: 1, workers: 2}
      timeline:
        - etcdClients: start
        - fail: node/worker-1
      """
    var options = Desk.options
    options.session.take(try ScenarioReader.read(bytes: Array(text.utf8), file: "clients.yaml"))
    options.manifests = []
    var desk = Desk(cold: options)
    for _ in 0..<2000 where desk.state.isBooting { desk.frame() }
    #expect(desk.text.contains("1/2 etcd clients"))
    desk.press("x")
    #expect(desk.text.contains("skipped: etcd clients"))
    desk.press("j")
    #expect(desk.text.contains("2/2 worker-1 loses power"))
  }

  @Test("the next step is done from behind the answer to the last one; a wait says how much longer")
  func stepsBehindAnswers() throws {
    let text = """
      apiVersion: orrery/v1
      kind: Scenario
      metadata: {name: two}
      cluster: {masters: 1, workers: 2}
      timeline:
        - kubectl: get nodes
        - wait: 60s
      """
    var options = Desk.options
    options.session.take(try ScenarioReader.read(bytes: Array(text.utf8), file: "two.yaml"))
    options.manifests = []
    var desk = Desk(cold: options)
    for _ in 0..<2000 where desk.state.isBooting { desk.frame() }
    desk.press("x")
    desk.settle()
    #expect(desk.state.overlays.count == 1, "what kubectl answers")
    desk.press("x")
    #expect(desk.state.isRunning)
    desk.press("x")
    #expect(desk.text.contains("still waiting: 2/2"))
  }

  @Test("x does one step and no more, also where the world shows at once that it is done")
  func oneStepAtATime() {
    var desk = Desk()
    let steps: [ScenarioStep.Action] = [
      .fail(Fault(.host("worker-2"))), .wait(.seconds(60)), .heal(.host("worker-2")),
      .wait(.seconds(30)),
    ]
    desk.loop.edit { $0.session.opening.offer(Guide(steps: steps.map { ScenarioStep($0) })) }
    desk.press("x")
    #expect(desk.state.observation.faults.map(\.target) == [.host("worker-2")])
    #expect(desk.session.guide?.text?.hasPrefix("2/4 let") ?? false, "the wait is not passed over")
    desk.loop.edit { app in
      app.timeline.advance(to: app.state.timeline.now + .seconds(60))
      app.state.refresh()
    }
    #expect(desk.session.guide?.text?.hasPrefix("3/4 heal") ?? false)
    desk.press("x")
    #expect(desk.state.observation.faults.isEmpty)
    #expect(desk.session.guide?.text?.hasPrefix("4/4 let") ?? false)
  }

  @Test("the map names a cut link and marks it beside the boxes")
  func cutOnTheMap() {
    var desk = Desk()
    desk.press("2")
    let balancer = "load balancer: 3 of 3 API servers ready"
    #expect(desk.line(with: "kubectl").contains(balancer))
    desk.command("fail link/master-1/worker-3 cut")
    #expect(desk.line(with: "Map").contains("link master-1 - worker-3 is cut"))
    #expect(desk.line(with: "kubectl").contains("✗"))
    #expect(desk.line(with: "kubectl").contains(balancer))
  }

  @Test("what a harm costs is not cut by the longest name of the others")
  func prices() {
    var desk = Desk()
    desk.press("g F")
    #expect(desk.text.contains("etcd keeps 2 of 3"))
  }

  @Test("a proposal names what is in view, or the key of the view that has it")
  func proposals() {
    var desk = Desk()
    #expect(desk.text.contains("Try: select worker-2 and press f"))
    desk.press("9")
    #expect(desk.text.contains("Try: select worker-2 (3) and press f"))
    desk.press("5")
    let leader = desk.state.observation.members.first { $0.role == .leader }?.name ?? "?"
    #expect(desk.text.contains("Try: select \(leader) and press f"))
  }

  @Test(
    "a pod that can't get its image is what to ask about",
    .enabled(if: Repository.playsLongTests))
  func proposesTheStuckPod() {
    var desk = Desk()
    desk.command("set image deployment/web nginx=none.invalid/x:1")
    desk.press("esc")
    desk.command("goto 1m")
    desk.press("esc")
    desk.press("C")
    #expect(desk.text.contains("none.invalid/x:1"), "\(desk.text)")
  }

  @Test(
    "no pod is evicted while most nodes are down, and Why has the figures",
    .enabled(if: Repository.playsLongTests))
  func mostNodesAreLost() throws {
    func pass(_ desk: inout Desk, seconds: Int) {
      desk.loop.edit { app in
        app.timeline.advance(to: app.state.timeline.now + .seconds(seconds))
        app.state.refresh()
      }
    }
    func inject(_ desk: inout Desk, _ node: String) {
      desk.loop.edit { $0.state.give(.fail(Fault(.host(node))), said: "") }
    }

    var most = Desk()
    for number in 2...5 { inject(&most, "worker-\(number)") }
    pass(&most, seconds: 20)
    inject(&most, "worker-1")
    pass(&most, seconds: 80)
    let pods = most.state.observation.pods.pods(on: "worker-1")
    let answer = try WhyNot(.evicted(#require(pods.first).key), in: most.state.timeline.world)
    let details = answer.unmet?.details.joined(separator: "; ") ?? ""
    #expect(details.contains("5 of 8 nodes not ready") && details.contains("55%"), "\(details)")

  }

  @Test("the palette's keys are read at 80 columns, though some names are long")
  func paletteDetails() {
    var desk = Desk()
    desk.press("ctrl-k")
    #expect(desk.text.contains("Cluster, key f"))
    #expect(desk.text.contains("Time, key Space"))
  }

  @Test("a restore that would be refused asks nothing")
  func refusedRestore() {
    var desk = Desk()
    desk.command("etcdutl snapshot restore /nonexistent/file.db")
    #expect(!desk.text.contains("will be restored"))
    #expect(desk.text.contains("no such file"))
  }

  @Test("one line is one line")
  func plural() {
    var desk = Desk()
    desk.command("get node worker-1 -o name")
    desk.press("y")
    #expect(desk.text.contains("1 line copied"))
  }

  @Test("f in the details of a member stops that member, not the pane's first row")
  func detailsOfAProcess() {
    var desk = Desk(width: 120, height: 40)
    desk.press("5 down enter")
    let title = desk.state.sheet?.title
    guard let host = title?.split(separator: " ").last.map(String.init) else {
      Issue.record("no details: \(desk.text)")
      return
    }
    desk.press("f")
    desk.settle()
    #expect(desk.state.observation.faults.map(\.target) == [.process(host: host, name: "etcd")])
  }

  @Test("f in details that another popup led to stops the process they are of")
  func detailsBehindALink() {
    var desk = Desk(width: 120, height: 40)
    desk.loop.edit { $0.state.openDetails(of: .host("lb-1")) }
    desk.press("enter f")
    desk.settle()
    let targets = desk.state.observation.faults.map(\.target)
    #expect(targets == [.process(host: "master-1", name: "kube-apiserver")])
  }

  @Test("a key of the screen, pressed in a popup, says what to do first")
  func keysBehindAPopup() {
    var desk = Desk()
    desk.press("enter")
    desk.press("[")
    #expect(desk.text.contains("Esc first, then: "))
    #expect(desk.state.overlays.count == 1)
  }

  @Test(
    "[ stops where the session began, ] comes back to its end",
    .enabled(if: Repository.playsLongTests))
  func thereAndBack() {
    var desk = Desk()
    let opened = desk.microseconds
    desk.press(">")
    desk.settle()
    let end = desk.microseconds
    #expect(end > opened)
    desk.press("[")
    desk.settle()
    #expect(desk.microseconds == opened)
    desk.press("[")
    desk.settle()
    #expect(desk.microseconds < opened)
    desk.press("] ] ] ] ] ] ] ] ] ] ] ]")
    desk.settle()
    #expect(desk.microseconds == end)
  }

  @Test("a look into the past makes no other branch")
  func readingInThePast() {
    var desk = Desk(width: 120, height: 40)
    desk.press(">")
    desk.settle()
    desk.press("<")
    desk.settle()
    let then = desk.microseconds
    desk.command("get nodes")
    #expect(desk.text.contains("worker-5"))
    #expect(desk.text.contains("no branch was started"))
    #expect(desk.microseconds == then)
    #expect(desk.state.timeline.branches.count == 1)
    desk.press("esc")
    desk.command("cordon worker-5")
    #expect(desk.state.timeline.branches.count == 2, "an action does")
  }

  @Test("a watch goes on behind the next command and shows what it wrote")
  func watching() {
    var desk = Desk(width: 120, height: 40)
    desk.command("etcdctl watch foo")
    #expect(desk.text.contains("watching; Ctrl-C stops, Esc closes"))
    desk.command("etcdctl put foo bar")
    #expect(desk.text.contains("OK"))
    desk.press("esc")
    #expect(desk.text.contains("PUT") && desk.text.contains("bar"))
    desk.press("esc")
    #expect(desk.state.overlays.isEmpty && desk.session.stream == nil)
  }

  @Test("Esc clears the filter")
  func filters() {
    var desk = Desk(width: 120, height: 40)
    desk.press("4 /")
    desk.type("cache")
    desk.press("enter")
    #expect(desk.text.contains("2 of 33 pods"))
    desk.press("esc")
    #expect(desk.text.contains("8 of 33 pods, system pods hidden"))
  }

  @Test("a second filter takes the place of the first; one that finds nothing says how to go on")
  func secondFilter() {
    var desk = Desk()
    desk.press("3")
    for name in ["worker-1", "worker-2"] {
      desk.press("/")
      desk.type(name)
      desk.press("enter")
      #expect(desk.state.filter == name)
    }
    // Enter alone keeps the previous filter, and an editing key edits it.
    desk.press("/ enter")
    #expect(desk.state.filter == "worker-2")
    desk.press("/ backspace")
    #expect(desk.state.filter == "worker-")
    desk.type("none")
    desk.press("enter f")
    #expect(desk.text.contains("nothing is selected: Esc clears the filter"), "\(desk.text)")
  }

  @Test("the trace is found by the words that it shows")
  func tracedWords() {
    var desk = Desk(width: 120, height: 40)
    desk.press("8")
    let isOfKubelet = { (line: String) in line.contains(/^.? *\d:\d\d:\d\d.*kubelet/) }
    let isOfOther = { (line: String) in
      line.contains(/^.? *\d:\d\d:\d\d/) && !line.contains("kubelet")
    }
    #expect(desk.lines.contains(where: isOfOther), "\(desk.text)")
    desk.command("filter kubelet worker-1 updated")
    #expect(
      desk.lines.contains(where: isOfKubelet) && !desk.lines.contains(where: isOfOther),
      "\(desk.text)")
    #expect(!desk.text.contains("No records match"))
    desk.command("filter kubelet worker-1 unheard-of")
    #expect(desk.text.contains("No records match"), "\(desk.text)")
  }

  @Test("the palette knows what is in the menus' menus")
  func paletteInDepth() {
    var desk = Desk(width: 120, height: 40)
    for _ in 0..<3 { desk.press("up") }
    desk.press("g ctrl-k")
    desk.type("overload")
    #expect(desk.text.contains("kube-apiserver on master-1: Overload"))
    desk.press("esc ctrl-k")
    desk.type("one way")
    #expect(desk.text.contains("Cut one way: master-1 to"))
  }

  @Test("no member is promised as spare while two followers cannot reach each other")
  func noSpareOverLinks() throws {
    var desk = Desk(width: 120, height: 40)
    let leader = try #require(desk.state.timeline.world.leaders(of: "etcd").first)
    let others = ["master-1", "master-2", "master-3"].filter { $0 != leader }
    desk.command("fail link/\(others[0])/\(others[1]) cut")
    #expect(desk.text.contains("quorum 2, link broken"), "\(desk.text)")
  }

  @Test("what a fault costs etcd is known of cut links too")
  func quorumOverLinks() throws {
    var desk = Desk(width: 120, height: 40)
    let leader = try #require(desk.state.timeline.world.leaders(of: "etcd").first)
    let others = ["master-1", "master-2", "master-3"].filter { $0 != leader }
    desk.command("fail link/\(leader)/\(others[0]) cut")
    #expect(desk.text.contains("2/3 healthy, quorum 2, can lose 0"))
    desk.command("fail node/\(others[1])")
    #expect(desk.text.contains("no etcd quorum"), "\(desk.text)")
    desk.command("heal node/\(others[1])")
    // Naming the link in the opposite direction refers to the same fault.
    desk.command("heal link/\(others[0])/\(leader)")
    #expect(desk.state.observation.faults.isEmpty)
  }

  @Test("a refusal longer than its line is read in full, and the next key goes on")
  func longRefusals() {
    var desk = Desk()
    desk.press(":")
    desk.type("fail link/master-1/worker-1 oneway")
    desk.press("enter")
    #expect(desk.text.contains("Message") && desk.text.contains("unsynced"))
    desk.press("2")
    #expect(desk.state.overlays.isEmpty && desk.state.screen == .topology)
  }

}
