import Basics
import Engine
import Explain
import Inspection
import Kubectl
import Scenarios
import StoryPlayback

@testable import Dashboard
@testable import Session
@testable import Story

/// Holds what the screen says of the control plane against a real write on a copy.
struct WriteTrial {
  private(set) var disagreements: [String] = []

  init(_ console: Console) {
    let (world, state) = (console.world, console.state)
    // Under these, a write works at one moment and fails at the next.
    let isUnsteady = world.activeFaults.contains {
      ["flap", "overload", "slow", "delay", "loss"].contains($0.effect.name)
    }
    let canWrite = Self.canWrite(in: world)
    guard !isUnsteady || canWrite else { return }
    func check(_ speaker: String, saysDown: Bool) {
      if saysDown == canWrite {
        disagreements.append("\(speaker), and a write \(canWrite ? "works" : "fails")")
      }
    }
    let (status, now) = (console.status, console.sentence("NOW"))
    if canWrite {
      check(
        "the header says " + status, saysDown: status.contains(/NO ETCD QUORUM|NO CONTROL PLANE/))
      check("NOW says " + now, saysDown: state.health.frozenBy != nil)
    } else {
      check("the header says " + status, saysDown: !status.hasPrefix("converged"))
      check("NOW says " + now, saysDown: !state.health.isWell && state.health.obstacle != nil)
      let next = state.status.story.forecast.nextStep.entry?.step
      check(
        "NEXT says " + console.sentence("NEXT"),
        saysDown: next.map { !$0.isWrite || $0.isAttempt } ?? true)
    }
    if let ending = state.status.story.ending {
      let present = ending.bars(in: .kubectl).filter(\.lasts).map(\.labels)
      check("the chart says \(ending.lines)", saysDown: present == [["down"]])
    }
    let why = WhyNot(.committed, in: world)
    if !canWrite || !isUnsteady, canWrite != (why.unmet == nil),
      !canWrite || Self.writesAlways(in: world)
    {
      disagreements.append(
        "Why says \(why.lines()), and a write \(canWrite ? "works" : "fails")")
    }
  }

  /// The load balancer gives each command to the next API server.
  private static func outcomes(in start: World) -> [Bool] {
    var world = start
    return (1...3).map { number in
      var command = KubectlInvocation(line: "create configmap trial-\(number)")
      world.run(&command, for: .seconds(5))
      return command.exitCode == 0
    }
  }

  private static func canWrite(in world: World) -> Bool { outcomes(in: world).contains(true) }
  private static func writesAlways(in world: World) -> Bool { !outcomes(in: world).contains(false) }
}
