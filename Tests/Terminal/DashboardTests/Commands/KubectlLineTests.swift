import TestSupport
import Testing

@testable import Dashboard

/// kubectl commands typed at the `:` prompt.
struct KubectlLineTests {
  @Test(arguments: [
    ("rollo", ["rollout"]), ("ann", ["annotate"]), ("rollout st", ["status"]),
    ("rollout undo deployment/w", ["deployment/web"]),
    ("kubectl label depl", ["deployment"]), ("patch deployment w", ["web"]),
    ("expose deployment w", ["web"]), ("create dep", ["deployment"]),
  ])
  func theLineCompletesThem(_ typed: String, _ choices: [String]) {
    var desk = Desk()
    desk.press(":")
    desk.type(typed)
    #expect(
      desk.state.prompt.map {
        desk.state.modes.prompt.completions($0, in: desk.state.layerContext).choices
      } == choices)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func theCauseInAnEventIsReadToItsEnd() {
    var desk = Desk()
    desk.command("set image deployment/web nginx=none.invalid/x:1")
    desk.press("esc")
    desk.command("goto 1m")
    desk.command("get events --field-selector type=Warning")
    let printed = desk.session.command?.text.split(separator: "\n") ?? []
    let event = printed.first { $0.contains("Failed to pull image") } ?? ""
    #expect(event.count > 150)
    #expect(desk.text.contains("sideways"))
    var seen = desk.text
    for _ in 0..<20 {
      desk.press("l")
      seen += desk.text
    }
    for word in event.split(separator: " ") { #expect(seen.contains(word)) }
  }

  @Test func tablesStayWholeAndDescriptionsWrap() {
    var printed = PrintedLines(columns: 44)
    let event = "2s    Failed to pull image: not found, and that for good"
    let frame = "+-----------------------------------------------+"
    #expect(printed.wrap(event) == [event])
    #expect(printed.wrap(frame) == [frame])
    #expect(
      printed.wrap("Label:   one two three four five six seven eight") == [
        "Label:   one two three four five six seven", "         eight",
      ])
    _ = printed.wrap("  ---   -------")
    #expect(
      printed.wrap("  " + event) == [
        "  2s    Failed to pull image: not found, and", "        that for good",
      ])
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aWatchGoesOnBehindTheNextCommand() {
    var desk = Desk(width: 120, height: 40)
    let name = Candidates(context: desk.state.layerContext).names(of: .deployment).first ?? "none"
    desk.command("get deployment \(name) -w")
    #expect(desk.text.contains("watching; Ctrl-C stops, Esc closes"))
    #expect(!desk.state.isBusy, "nobody waits for its end")
    desk.command("scale deployment \(name) --replicas=1")
    #expect(desk.text.contains("\(name) scaled"))
    desk.press("esc space")
    desk.watch(seconds: 5)
    #expect(desk.text.contains("watching; Ctrl-C stops, Esc closes") && desk.text.contains("1/1"))
    desk.press("esc")
    #expect(!desk.text.contains("watching;"))
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func theNewestOfAWatchIsInSight() {
    var desk = Desk(width: 80, height: 18)
    desk.command("get events -w")
    #expect(desk.text.contains("watching; Ctrl-C stops, Esc closes"), "the last line")
    desk.press("k k")
    #expect(!desk.text.contains("watching; Ctrl-C stops, Esc closes"))
    desk.frame()
    #expect(!desk.text.contains("watching; Ctrl-C stops, Esc closes"), "one looks at an older line")
    desk.press("end")
    #expect(desk.text.contains("watching; Ctrl-C stops, Esc closes"))
    desk.command("delete pods --all -n default")
    desk.press("esc space")
    desk.watch(seconds: 3)
    #expect(desk.text.contains("watching; Ctrl-C stops, Esc closes"))
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aRolloutIsWaitedForAsTimePasses() {
    var desk = Desk(width: 120, height: 40)
    desk.press(":")
    desk.type("rollout restart deployment/web")
    desk.press("enter")
    desk.settle()
    #expect(desk.text.contains("deployment.apps/web restarted"))
    desk.press("esc :")
    desk.type("rollout status deployment/web")
    desk.press("enter")
    desk.settle()
    #expect(desk.text.contains("waiting for deployment/web to roll out"), "\(desk.text)")
    desk.command("goto +1m")
    #expect(desk.text.contains("deployment \"web\" successfully rolled out"), "\(desk.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func aRolloutThatGetsStuckIsWaitedForUntilItsDeadline() {
    var desk = Desk(width: 120, height: 40)
    desk.press(":")
    desk.type("set image deployment/web nginx=none.invalid/x:1")
    desk.press("enter")
    desk.settle()
    desk.press("esc :")
    desk.type("rollout status deployment/web")
    desk.press("enter")
    desk.command("goto +11m")
    #expect(desk.text.contains("exceeded its progress deadline"), "\(desk.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func whoLooksAgainLaterIsNotSaidToWaitForTheServer() {
    var desk = Desk(width: 120, height: 40)
    desk.press("space :")
    desk.type("wait deployment/web --for=condition=Available=false --timeout=60s")
    desk.press("enter")
    desk.watch(seconds: 2)
    #expect(desk.text.contains("Available=false on deployment/web, 2s so far"), "\(desk.text)")
  }
}
