import Basics
import Engine
import Foundation
import KubeAPI
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Session
@testable import SessionInterface

/// Writes that are typed with random gaps, paces, pauses and Esc all take effect, in order.
struct QuickTypistTests {
  private static let rounds: Int = 6

  /// Each line fails unless the one before it has finished.
  private static func lines(ofRound round: Int, _ dice: inout RandomTests.Dice) -> [String] {
    let name = "typed-\(round)"
    let create = "kubectl create deployment \(name) --image=nginx --replicas=0"
    let creations = [create, create + " --dry-run=client -o yaml | kubectl apply -f -"]
    let expose = "kubectl expose deployment \(name) --port=80"
    let label = "kubectl label service \(name) round=done"
    let endings = [[expose, label], [expose + " && " + label], [expose + "\n" + label]]
    return [creations[dice.roll(2)], "kubectl scale deployment \(name) --replicas=1"]
      + endings[dice.roll(3)]
  }

  /// Returns the rounds that took effect, in the order in which they did.
  private func play(on start: Desk, seed: UInt64) -> [String] {
    var desk = start
    var dice = RandomTests.Dice(state: seed &* 7919)
    let paces: [SessionCommand] = [
      .toggleRun, .toggleRun, .toggleGuidedPace, .changePace(-1), .changePace(1), .setSpeed(.real),
      .setSpeed(Speed("1/1000") ?? .real),
    ]
    var keys: [Key] = []
    for round in 0..<Self.rounds {
      for line in Self.lines(ofRound: round, &dice) {
        keys += [.char(":"), .paste(line), .enter]
        if dice.roll(2) == 0 { keys.append(.escape) }
        // A line may come in one burst with the next, unless that would overtake a paste.
        let isPaste = line.contains("\n")
        guard isPaste || dice.roll(3) > 0 else { continue }
        desk.frame(keys: keys)
        keys = []
        let pace = paces[dice.roll(paces.count)]
        desk.loop.edit { $0.state.send(pace) }
        for _ in 0..<dice.roll(4) { desk.frame() }
      }
    }
    desk.frame(keys: keys)
    // Two seconds of real time, which is less than one caption is held.
    for _ in 0..<60 where !desk.session.unfinishedWork.isEmpty { desk.frame() }
    let world = desk.state.timeline.world
    let scaled = world.userObjects(.deployment).filter { $0.deployment?.spec.replicas == 1 }
    let labelled = world.userObjects(.service).filter { $0.metadata.labels["round"] == "done" }
    return labelled.sorted { $0.resourceVersion < $1.resourceVersion }.map(\.key.name)
      .filter(scaled.map(\.key.name).contains)
  }

  private static let everyRound: [String] = (0..<rounds).map { "typed-\($0)" }

  private func guidedDesk() -> Desk {
    var desk = Desk()
    desk.press("a space")
    return desk
  }

  @Test(arguments: Repository.sweep(1...6, cutTo: 1))
  func everyWriteTakesEffectInOrder(seed: UInt64) {
    #expect(play(on: guidedDesk(), seed: seed) == Self.everyRound)
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: Repository.sweep(1...6, cutTo: 2))
  func everyWriteInALessonTakesEffectInOrder(seed: UInt64) throws {
    #expect(play(on: try Desk.inTask(), seed: seed) == Self.everyRound)
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func aCommandThatEscInterruptsIsNoticed() {
    var desk = guidedDesk()
    desk.loop.edit { $0.session.commands.plantInterruptionOfNewcomers() }
    #expect(play(on: desk, seed: 1) != Self.everyRound)
  }

  /// The README's steps, with no look at the screen in between.
  @Test(.enabled(if: Repository.playsLongTests))
  func theFirstFiveMinutesWorkAtOnce() {
    var desk = Desk(opening: (80, 24))
    desk.press("j f")
    desk.watch(seconds: 1)
    desk.press("space [ w esc f space")
    desk.type(":set image deployment/web nginx=nginx:1.28")
    desk.press("enter")
    desk.frame()
    #expect(desk.text.contains("image updated"), "\(desk.text)")
    desk.type(":quit")
    desk.press("enter")
    #expect(desk.state.effects.contains(.quit) && desk.session.unfinishedWork.isEmpty)
  }
}
