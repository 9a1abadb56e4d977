import Foundation
import Lessons
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Screens
@testable import Session

/// The pictures of the README and the manual are the dashboard's own exports.
@Suite(.looksAhead) struct ReadmePictureTests {
  private static let size: (width: Int, height: Int) = (104, 31)
  private let folder: TemporaryFolder

  init() throws { folder = try TemporaryFolder() }

  private func perform(_ line: String, _ desk: inout Desk) {
    desk.loop.edit { $0.handle(Intent.submit(line)) }
    desk.loop.perform(on: IdleTerminal(from: 0, seconds: 0, size: (desk.width, desk.height))) {
      [now = desk.now] in now
    }
    desk.loop.edit { $0.state.notice = nil }
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func theMovingPictureOfALostWorker() throws {
    var desk = Desk(picture: Self.size)
    desk.loop.edit { $0.state.travel.isOn = true }
    desk.press("j space")
    perform("cast \(folder.url.path)/lost.svg", &desk)
    let (frameOfFault, framesBeforeChart) = (60, 150)
    var (framesAtRest, framesOfChart) = (0, 0)
    for frame in 0..<6_000 where framesOfChart < 240 {
      framesAtRest += desk.text.contains("} shows") ? 1 : 0
      let opensChart = framesAtRest == framesBeforeChart && framesOfChart == 0
      desk.frame(keys: frame == frameOfFault ? [.char("f")] : opensChart ? [.char("}")] : [])
      desk.loop.updateOutputFiles(desk.last.buffer, now: desk.now)
      if desk.text.contains("What it cost") { framesOfChart += 1 }
    }
    perform("cast off", &desk)
    let svg = folder.read("lost.svg")
    #expect(["<animate", "NotReady", "evicts"].allSatisfy(svg.contains))
    #expect(desk.text.contains("What it cost"), "\(desk.text)")
    expectGolden(svg, path: "../../../Sources/Manual/lost-worker.svg")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aSavedDemonstration() throws {
    var desk = Desk(picture: Self.size)
    desk.inject("node/worker-2")
    desk.pass(.seconds(420))
    let text = LessonDraft(desk.session, name: "a-dead-node").text
    let lesson = try LessonReader.read(bytes: Array(text.utf8), file: "demo.yaml")
    let player = try LessonPlayer(lesson, scene: 1)
    desk.loop.edit { $0.play(player) }
    desk.settle()
    #expect(desk.text.contains("Predict"), "\(desk.text)")
    perform("export \(folder.url.path)/view.svg", &desk)
    expectGolden(folder.read("view.svg"), path: "../../../Sources/Manual/demonstration.svg")
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      ("1", "overview"), ("2", "map"), ("4", "pods"), ("5", "etcd"), ("7", "network"),
      ("8", "trace"),
    ])
  func aView(key: String, name: String) throws {
    var desk = Desk(picture: Self.size)
    desk.press("j f")
    desk.step(until: "is tolerated for 5m")
    desk.press(key)
    perform("export \(folder.url.path)/view.svg", &desk)
    expectGolden(folder.read("view.svg"), path: "../../../Sources/Manual/\(name).svg")
  }
}
