import Basics
import Engine
import Foundation
import Inspection
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Session
@testable import Story

/// Classroom demonstrations, and what a student must be able to see in them.
@Suite struct LessonTests {
  @Test(
    "the guided pace leaves each decisive sentence long enough to be read", .looksAhead,
    .enabled(if: Repository.playsLongTests))
  func sentences() {
    var desk = Desk()
    desk.press("j f a space")
    var shown: [(text: String, frames: Int)] = []
    for _ in 0..<900 {
      desk.frame()
      let text = desk.caption
      if shown.last?.text == text {
        shown[shown.count - 1].frames += 1
      } else {
        shown.append((text, 1))
      }
    }
    let parts = ["no heartbeat came", "out of their Services", "is tolerated for 5m"]
    for part in parts {
      let frames = shown.first { $0.text.contains(part) }?.frames ?? 0
      // A second and a half, at 30 frames a second.
      #expect(frames >= 45, "\(part): \(shown)")
    }
    #expect(!shown.contains { $0.text.contains("pod of kube-proxy") }, "\(shown)")
  }

  @Test("what was selected in a list is selected on the map, and back", arguments: [false, true])
  func selectionOnTheMap(isAscii: Bool) throws {
    var desk = Desk(ascii: isAscii)
    desk.press("3 j 2")
    #expect(desk.state.selectedRow == .node("worker-2"))
    let mark = desk.loop.theme.glyphs.selected
    #expect(desk.card(of: "worker-2").hasPrefix(mark) && !desk.card(of: "worker-3").hasPrefix(mark))
    desk.press("f")
    #expect(desk.state.observation.faults.map(\.target) == [.host("worker-2")])
    desk.press("l 3")
    #expect(desk.state.selectedRow == .node("worker-3"))
    desk.press("4")
    guard case .pod(let uid)? = desk.state.selectedRow else {
      Issue.record("no pod is selected")
      return
    }
    let pod = try #require(desk.state.observation.pods[uid])
    desk.press("2")
    #expect(desk.state.selectedRow == .node(pod.node), "a pod's machine")
  }

  @Test(
    "N shows what the loss of the quorum does to the API servers, [ goes back to the loss",
    .enabled(if: Repository.playsLongTests))
  func lostQuorum() {
    var desk = Desk()
    desk.press("g f j f y")
    #expect(desk.lines[0].contains("NO ETCD QUORUM"))
    #expect(desk.text.contains("0 of 3 ready"), "\(desk.text)")
    let struck = desk.microseconds
    var ahead = desk
    ahead.height = Desk.withoutStory.height
    ahead.frame()
    var told: [String] = []
    for _ in 0..<8 {
      ahead.press("N")
      ahead.settle()
      told.append(ahead.state.notice?.text ?? "")
    }
    #expect(told.contains { $0.contains("load balancer stops sending") }, "\(told)")
    desk.loop.edit { app in
      app.timeline.advance(to: app.state.timeline.now + .seconds(20))
      app.state.refresh()
    }
    desk.press("[")
    #expect(desk.microseconds < struck + 5_000_000, "pre-votes are no change")
  }

  @Test(
    "a search that finds nothing leaves time where it was", .enabled(if: Repository.playsLongTests))
  func nothingToFind() {
    var options = Desk.options
    options.manifests = []
    options.spec = ClusterSpec(masters: 1, workers: 1, seed: 7)
    var desk = Desk(cold: options)
    for _ in 0..<5000 where desk.state.isBooting { desk.frame() }
    desk.height = Desk.withoutStory.height
    desk.frame()
    let now = desk.microseconds
    for key in ["n", "N"] {
      desk.press(key)
      desk.settle()
    }
    #expect(desk.text.contains("no step comes in the next 15m"), "\(desk.text)")
    #expect(desk.microseconds == now && !desk.state.timeline.isInPast)
    desk.press("j f")
    #expect(desk.state.observation.faults.count == 1)
    #expect(desk.state.timeline.branches.count == 1, "what is done there is no other branch")
  }

  @Test("n tells which write it found, and how much time it passed over")
  func nextWrite() throws {
    var desk = Desk()
    #expect(!desk.text.contains("updated status of node"), "a heartbeat is no news")
    let before = desk.microseconds
    desk.press("f n")
    desk.settle()
    let notice = desk.state.notice?.text ?? ""
    let isLong = desk.microseconds >= before + 1_000_000
    #expect(notice.hasPrefix(isLong ? "skipped " : "after "), "\(notice)")
    let write = try #require(desk.state.snapshot.actions.last { $0.action.note.kind == .write })
    #expect(notice.hasSuffix(ActionText(write.action).text), "\(notice)")
  }

  @Test("N says who noticed")
  func whoNoticed() {
    var desk = Desk.withoutStory
    desk.press("j f")
    var told: [String] = []
    for _ in 0..<2 {
      desk.press("N")
      desk.settle()
      told.append(desk.state.notice?.text ?? "")
    }
    #expect(told.contains { $0.contains("The node controller marks worker-2 NotReady") }, "\(told)")
  }

  @Test("N finds the next etcd leader, and no API server that waits for it a moment")
  func nextLeader() {
    var desk = Desk.withoutStory
    let leader = desk.state.observation.members.first { $0.role == .leader }?.name ?? ""
    desk.command("fail process/\(leader)/etcd")
    var told: [String] = []
    while told.count < 4, !(told.last?.contains(" leads term ") ?? false) {
      desk.press("N")
      desk.settle()
      told.append(desk.state.notice?.text ?? "")
    }
    #expect(told.last?.contains(" leads term ") ?? false, "\(told)")
    #expect(!told.contains { $0.contains("0 of 3 API") || $0.contains("1 of 3 API") }, "\(told)")
  }

  @Test(
    "N passes over the single steps of many pods that start",
    .enabled(if: Repository.playsLongTests))
  func manyPodsStart() {
    var desk = Desk.withoutStory
    desk.command("scale deployment/web --replicas=30")
    desk.press("esc")
    let before = desk.microseconds
    var told: [String] = []
    for _ in 0..<8 {
      desk.press("N")
      desk.settle()
      told.append(desk.state.notice?.text ?? "")
    }
    #expect(desk.microseconds > before + 100_000, "\(told)")
  }

  @Test(
    "N takes nobody for the author of what another has written",
    .enabled(if: Repository.playsLongTests))
  func authorsOfMoments() {
    var desk = Desk.withoutStory
    desk.command("scale deployment/web --replicas=9")
    desk.press("esc")
    var told: [String] = []
    for _ in 0..<12 {
      desk.press("N")
      desk.settle()
      told.append(desk.state.notice?.text ?? "")
    }
    let readiness = told.filter { $0.contains("pods of web ready") }
    #expect(!readiness.isEmpty && readiness.allSatisfy { $0.contains("The kubelet") }, "\(told)")
  }

  @Test("a Service that loses its endpoints makes a step")
  func lostEndpoints() {
    var desk = Desk()
    desk.command(#"patch service web -p '{"spec":{"selector":{"app":"none"}}}'"#)
    var timeline = desk.state.timeline
    timeline.advance(to: timeline.now + .seconds(5))
    let told = Storyteller.recentNews(in: timeline).map(\.step.caption.text)
    #expect(told.contains { $0.contains("takes 6 pods of web out of the Service web") }, "\(told)")
  }

  @Test(
    "the guided pace tells that a rollout is bad", .looksAhead,
    .enabled(if: Repository.playsLongTests))
  func badRollout() {
    var desk = Desk()
    desk.press("a")
    desk.command("set image deployment/web nginx=ngnix:1.28")
    desk.press("esc")
    let told = desk.step(until: "as stalled")
    #expect(told.contains { $0.contains("pull") }, "\(told)")
    #expect(told.last?.contains("as stalled") == true, "\(told)")
    for _ in 0..<2 {
      desk.press("N")
      desk.settle()
    }
    #expect(desk.text.contains(/pull|no step comes/), "\(desk.text)")
    #expect(!told.contains { $0.contains("compacts etcd") }, "\(told)")
  }

  @Test(
    "the guided pace says when nothing more comes, and stays there",
    .enabled(if: Repository.playsLongTests))
  func endOfTheTale() {
    var desk = Desk()
    let now = desk.microseconds
    desk.press("a N")
    desk.settle()
    #expect(!desk.state.isRunning && desk.microseconds == now, "\(desk.text)")
    #expect(desk.text.contains("no step comes in the next 15m"), "\(desk.text)")
  }

  @Test(
    "the guided pace tells what a command does while it does it",
    .looksAhead,
    .enabled(if: Repository.playsLongTests))
  func drainInSlowMotion() {
    var desk = Desk()
    desk.press("a space :")
    desk.type("drain worker-2")
    desk.press("enter")
    var told: Set<String> = []
    for _ in 0..<4000 where desk.session.command?.isAwaited ?? false {
      desk.frame()
      told.insert(desk.caption)
    }
    #expect(desk.session.command?.isFinished ?? false)
    for words in ["are evicted", "The ReplicaSet controller creates", "removes a pod"] {
      #expect(told.joined().contains(words), "\(told)")
    }
  }

  @Test("Tab is offered where it does something, and completes the file behind -f")
  func tab() throws {
    let folder = try ToolTests.folder()
    defer { try? FileManager.default.removeItem(at: folder) }
    for name in ["shop.yaml", "shop.txt", "other.yaml"] {
      try Data().write(to: folder.appendingPathComponent(name))
    }
    var desk = Desk(width: 120, height: 40)
    desk.press("B")
    #expect(desk.text.contains("Branches") && !desk.text.contains("Tab Edit"))
    desk.press("esc F")
    #expect(desk.text.contains("Tab Edit"))
    desk.press("esc :")
    desk.type("apply -f \(folder.path)/sh")
    desk.press("tab")
    #expect(desk.state.prompt?.text == "apply -f \(folder.path)/shop.yaml ")
    desk.press("tab")
    #expect(desk.text.contains("no completions"))
  }

  @Test("a cold start is no alarm")
  func coldStart() {
    var options = Desk.options
    options.isCold = true
    options.isPaused = false
    let cold = Desk(cold: options)
    #expect(cold.lines[0].contains("◔ etcd starting, no quorum yet"), "\(cold.text)")
    #expect(cold.lines.contains { $0.contains("◔ master-1") && $0.contains("starting") })
    #expect(!cold.text.contains("QUORUM"))
  }

  @Test("the screen says what it is, and its best keys are in sight")
  func whatThisIs() {
    var desk = Desk()
    #expect(desk.text.contains("A simulated cluster. Try: "), "\(desk.text)")
    desk.press("? ?")
    #expect(desk.text.contains("A simulated Kubernetes cluster in virtual time"))
    #expect(desk.text.contains("Click to select"))
    desk.press("esc")
    #expect(!desk.text.contains("A simulated"))
    for key in ["space", "Z"] {
      desk.press(key)
      let hints = desk.lines.last { $0.contains("Space ") } ?? ""
      #expect(hints.contains(" N Next ") && hints.contains(" F Faults "), "\(hints)")
    }
  }
}
