import Foundation
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Session

/// Types what the README's first five minutes have in backticks, in order and in one run.
@Suite(.looksAhead) struct FiveMinutesTests {
  /// What each step promises: texts that must all be seen while it plays.
  private static let promises: [[String]] = [
    ["marked Ready", "requests to", "NotReady", "evicts", "8 pods are ready"],
    ["Why? worker-2", "you cut the power of worker-2", "Undone: worker-2 loses power"],
    ["takes the leader's Lease", "you powered on master-1"], ["reports web rolled out"],
    ["is held", "web 6/8", "□"],
    ["2 pods of web", "endpoint  ■■■■■■■■", "10 pods are ready"],
  ]

  private func steps(in page: String) throws -> [[String]] {
    try String(contentsOfFile: Repository.path(page), encoding: .utf8)
      .matches(of: /\n\d\. (.*(?:\n   .*)*)/)
      .map { step in
        step.1.matches(of: /`([^`]+)`( six times)?/).flatMap {
          Array(repeating: String($0.1), count: $0.2 == nil ? 1 : 6)
        }
      }
  }

  @Test func theReadmeNeedsAtMostEightKeys() throws {
    let keys = try steps(in: "README.md").joined().flatMap {
      $0.hasPrefix(":") ? [":", "Enter"] : [$0]
    }
    #expect((1...8).contains(Set(keys).count), "\(keys)")
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func theStepsWorkAsWritten() throws {
    let steps = try steps(in: "README.md")
    try #require(steps.count == Self.promises.count)
    var desk = Desk(opening: (80, 24))
    desk.loop.edit { $0.state.send(.finishSetup) }
    for (words, promises) in zip(steps, Self.promises) {
      var seen = ""
      /// Looks on, as a reader would, for as long as something is playing.
      func watch() {
        for round in 0..<1_000 {
          desk.sleep(microseconds: 120_000)
          desk.frame()
          seen += desk.text.lowercased()
          let isPlaying = desk.state.isRunning && !desk.state.snapshot.health.isConverged
          if round > 8, !isPlaying, desk.session.seek == nil, !desk.state.isPlayingSlowMotion {
            break
          }
        }
      }
      for word in words {
        if word.hasPrefix(":") {
          desk.type(word)
          desk.press("enter")
        } else {
          desk.press(word.count > 1 ? word.lowercased() : word)
        }
        watch()
      }
      #expect(!seen.contains(/started branch|past -0s/), "\(words)")
      for promise in promises {
        #expect(
          seen.contains(promise.lowercased()),
          "\(words): \(promise)\n\(desk.text)")
      }
    }
  }

  @Test(.enabled(if: Repository.playsLongTests)) func whatIsTypedWhileAShellOpensGoesToTheShell() {
    var desk = Desk()
    desk.press("4")
    desk.frame(keys: [.char("i")] + "echo $((6*7))".unicodeScalars.map { .char($0) } + [.enter])
    desk.settle()
    #expect(desk.text.contains("\n42") || desk.text.contains(" 42"), "\(desk.text)")
    #expect(desk.state.overlays.isEmpty && !desk.state.isRunning)
  }

  @Test func theHelpOpensOnTheFirstKeys() {
    var desk = Desk()
    desk.press("?")
    #expect(desk.text.contains("the keys that work here") && !desk.text.contains("heartbeat write"))
    desk.press("?")
    #expect(desk.text.contains("Next non-heartbeat write"))
  }
}
