import Lessons
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Session

@Suite struct DrillTests {
  /// With seed 5, the first drill's application is `checkout`.
  private static let opened: DrillPlayer? = try? player(examSeconds: nil)

  private static func player(examSeconds: Int?) throws -> DrillPlayer {
    let drills = try DrillLibrary().drills.filter { ["network-1", "network-7"].contains($0.id) }
    return try DrillPlayer(drills, seed: 5, examSeconds: examSeconds)
  }

  private func desk(_ player: DrillPlayer? = opened) throws -> Desk {
    let player = try #require(player)
    var desk = Desk(cold: Desk.options)
    desk.loop.edit { $0.updateSession { $0.play(player) } }
    desk.press("ctrl-] space")
    return desk
  }

  @Test(.enabled(if: Repository.playsLongTests)) func nothingRevealsOrUndoesTheCause() throws {
    var desk = try desk()
    let (now, inputs) = (desk.microseconds, desk.state.timeline.inputs.count)
    for key in "F H A B J P N < [ 1 2 5 7 8 ctrl-k backspace ctrl-r #".split(separator: " ") {
      desk.press(String(key))
      #expect(desk.text.contains("until the drill ends"), "\(key)")
    }
    for line in [
      "heal all", "why lb", "faults", "goto 1s", "restart all", "lesson tour", "request", "restart",
      "undo", "reset",
    ] {
      desk.command(line)
      #expect(desk.text.contains("until the drill ends"), "\(line)")
    }
    desk.command("pods")
    for key in ["w", "f", "a", "n"] {
      desk.press(key)
      #expect(desk.text.contains("until the drill ends"), "\(key)")
    }
    #expect(desk.microseconds == now && desk.state.timeline.inputs.count == inputs)
    #expect(desk.state.overlays.isEmpty && desk.text.contains("Every request to checkout"))
    #expect(!desk.text.contains("network") && !desk.text.contains("selector"))
  }

  @Test func kubectlListsAndHintsRemain() throws {
    var desk = try desk()
    desk.command("get svc checkout")
    #expect(desk.state.overlays.isEmpty && desk.text.contains("80/TCP"))
    desk.command("svc")
    desk.press("enter")
    desk.settle()
    #expect(desk.text.contains("kubectl describe service checkout"))
    desk.press("ctrl-g ctrl-g")
    #expect(desk.text.contains("Hint 2:") && desk.text.contains("Every request to checkout"))
  }

  @Test func aCommandNeedsNoColon() throws {
    var desk = try desk()
    desk.press("ctrl-]")
    for (line, output) in [("get svc checkout", "80/TCP"), ("kubectl get nodes", "control-plane")] {
      desk.type(line)
      desk.press("enter")
      desk.settle()
      #expect(desk.text.contains(output))
    }
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func aCommandThatIsTypedAfterTheEndIsNotTakenAsKeys() throws {
    var desk = try desk()
    desk.press("ctrl-]")
    for line in [
      "kubectl set selector service checkout app=checkout", "drill wait 20s", "cat file",
    ] {
      desk.type(line)
      desk.press("enter")
      desk.settle()
    }
    #expect(desk.text.contains("The drill has ended. Text ignored."))
    desk.press("esc")
    #expect(
      !desk.state.modes.typingGuard.isActive(in: desk.state.layerContext)
        && desk.text.contains("no faults"))
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aRepairLeadsToTheDebriefAndItsReplay() throws
  {
    var desk = try desk()
    desk.press("ctrl-g")
    desk.command("set selector service checkout app=checkout")
    desk.command("drill wait 5s")
    #expect(desk.state.isOnCall && desk.text.contains("[x] checkout answers"))
    desk.command("drill wait 10s")
    let result = try #require(desk.session.drill?.results.first)
    #expect(result.outcome == .solved && result.hints == 1)
    // 20 requests a second, for the half minute before the learner was called.
    #expect((560...660).contains(result.lostRequests))
    #expect(
      desk.text.contains("Solved in 0:0") && desk.text.contains("Cause: The Service selected"))
    let end = desk.microseconds
    desk.press("page-down")
    var chapters: [String] = []
    for _ in 0..<300 where desk.session.isReplayingDrill {
      if chapters.last != desk.lines[1] { chapters.append(desk.lines[1]) }
      desk.sleep(microseconds: 200_000)
      desk.frame()
    }
    #expect(chapters.map { $0.split(separator: " ")[0] } == ["Before", "The", "You:"])
    #expect(desk.microseconds == end && !desk.state.isRunning)
    desk.press("ctrl-n")
    #expect(desk.state.isOnCall && desk.text.contains("Customers get 503"))
  }

  @Test func anExamEndsWhenItsTimeIsUp() throws {
    var desk = try desk(Self.player(examSeconds: 60))
    desk.press("ctrl-g")
    #expect(desk.text.contains("no hints in an exam") && desk.text.contains("1:00 left"))
    desk.sleep(microseconds: 60_000_000)
    desk.frame()
    #expect(desk.text.contains("Out of time after 1:00") && desk.text.contains("0 of 2 solved"))
    #expect(desk.session.drill?.finalResults.map(\.outcome) == [.outOfTime, .unfinished])
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aMockExamShowsNothingUntilItsEnd() throws {
    var player = try Self.player(examSeconds: 600)
    player.curriculum = Curriculum.all[0]
    var desk = try desk(player)
    desk.command("set selector service checkout app=checkout")
    desk.command("drill wait 30s")
    #expect(desk.state.isOnCall && !desk.text.contains(/\[[x ]\]|holding|Solved/))
    desk.press("ctrl-n")
    desk.command("drill give-up")
    desk.press("ctrl-g page-down")
    #expect(desk.text.contains("Handed in") && !desk.text.contains(/Cause|repair|network-7/))
    desk.press("esc ctrl-x y")
    #expect(desk.session.drill?.results.map(\.outcome) == [.gaveUp, .solved])
    let report = try #require(desk.session.drill).report.flatMap(\.runs).map(\.text)
    #expect(report.contains("The checks") && report.contains { $0.hasPrefix("[ ] ") })
    #expect(desk.text.contains("CKA mock exam: "))
    desk.press("ctrl-n")
    #expect(desk.text.contains("100% of the marks") && desk.text.contains("The Service selected"))
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aMockExamMarksTheClusterAsItWasLeft() throws {
    var player = try Self.player(examSeconds: 600)
    player.curriculum = Curriculum.all[0]
    var desk = try desk(player)
    desk.command("set selector service checkout app=checkout")
    for line in [
      "drill wait 30s", "drill next", "drill question 1", "delete svc checkout", "drill end",
    ] {
      desk.command(line)
    }
    #expect(desk.session.drill?.results.map(\.credit) == [0, 0])
  }
}
