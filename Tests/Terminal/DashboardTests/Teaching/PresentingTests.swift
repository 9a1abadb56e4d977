import Foundation
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Lessons
@testable import Session

/// A beat's picture is the world of its caption, and a clicker does no harm.
@Suite(.enabled(if: Repository.playsLongTests)) struct PresentingTests {
  private static let theme = DashboardLoop.theme("dark", [], .trueColor, false)

  private func desk(_ name: String, scene: Int) throws -> Desk {
    let player = try LessonPlayer(builtIn: name, scene: scene)
    var desk = Desk(cold: Desk.options, overview: .picture)
    (desk.width, desk.height) = (100, 30)
    desk.loop.edit { $0.play(player) }
    desk.reading = 0
    desk.frame()
    return desk
  }

  /// The text of each patch of this colour.
  private func patches(of role: Role, in buffer: CellBuffer) -> [String] {
    let ground = Self.theme[role].background
    var left = Set(buffer.cells.indices.filter { buffer.cells[$0].background == ground })
    var patches: [String] = []
    while let first = left.popFirst() {
      var patch = [first]
      var next = 0
      while next < patch.count {
        let neighbours = [1, -1, buffer.width, -buffer.width].map { patch[next] + $0 }
        patch += neighbours.compactMap { left.remove($0) }
        next += 1
      }
      let cells = patch.sorted().map { buffer[$0 % buffer.width, $0 / buffer.width] }
      patches.append(cells.map { "\($0.character)" }.joined())
    }
    return patches
  }

  @Test(arguments: Repository.sweep(Array(0..<16), takingEvery: 2))
  func goldIsALeaderAndARedCardIsOff(scene: Int) throws {
    var desk = try desk(LessonLibrary.lecture, scene: scene)
    repeat {
      let gold = patches(of: .boxLeader, in: desk.last.buffer)
      #expect(gold.allSatisfy { $0.contains(/★|LEADER/) }, "\(gold)\n\(desk.text)")
      let redCards = patches(of: .cardOff, in: desk.last.buffer)
      let isAnyOff = desk.state.timeline.world.hosts.contains { !$0.isPowered }
      #expect(redCards.isEmpty || isAnyOff, "\(desk.text)")
      desk.press("page-down")
    } while desk.session.isAtBeat
  }

  @Test func bothColoursAreFoundWhereTheyBelong() {
    var desk = Desk(picture: (100, 30))
    #expect(patches(of: .boxLeader, in: desk.last.buffer).count >= 3)
    #expect(patches(of: .cardOff, in: desk.last.buffer) == [])
    desk.press("j f")
    #expect(patches(of: .cardOff, in: desk.last.buffer).contains { $0.contains("worker-2") })
  }

  @Test(arguments: LessonLibrary.listed + [LessonLibrary.lecture, LessonLibrary.failures])
  func aCaptionWithAFigureStatesWhatMustHold(name: String) throws {
    let figure = /\b(two|three|four|five|six|seven|eight|\d+ (pods|of|seconds|minutes))\b/
    for scene in try LessonLibrary.load(name).scenes {
      guard case .beats(let beats) = scene.pace else { continue }
      for beat in beats where beat.caption.lowercased().contains(figure) {
        if case .check = beat.anchor { continue }
        #expect(!(beat.claims + beat.claimsOnOtherTopology).isEmpty, "\(beat.caption)")
      }
    }
  }

  @Test(arguments: [(1, true), (2, false)])
  func aFalseClaimFailsTheCheck(pods: Int, passes: Bool) throws {
    let text = """
      apiVersion: orrery/v1
      kind: Lesson
      metadata: {name: own, title: Own}
      cluster: {masters: 1, workers: 1}
      scenes:
        - title: One
          say: Look.
          run: [{kubectl: run a --image=nginx}, {wait: 10s}]
          beats: [{step: scheduler, say: It is placed., that: {pods: {name: a, count: \(pods)}}}]
      """
    let lesson = try LessonReader.read(bytes: Array(text.utf8), file: "own.yaml")
    #expect(try LessonCheck.onScreen(lesson).passed == passes)
  }

  @Test(arguments: [".", "b", "f5"]) func aClickersOtherButtonsDoNothing(key: String) throws {
    var desk = try desk(LessonLibrary.lecture, scene: 3)
    desk.press("page-down")
    let (now, answers) = (desk.state.timeline.now, desk.state.lesson?.answers.text)
    desk.press(key)
    #expect(desk.state.timeline.now == now && desk.state.lesson?.answers.text == answers)
    #expect(desk.session.beat?.number == 1 && desk.state.overlays.isEmpty)
  }

  @Test(arguments: ["fail node/worker-1", "fail link/master-1/worker-1"])
  func aDetourKeepsTheStage(line: String) throws {
    var desk = try desk(LessonLibrary.lecture, scene: 0)
    desk.command(line)
    #expect(desk.session.isOnDetour && desk.state.sceneStage != nil)
  }
}
