import Basics
import Engine
import Inspection
import KubeAPI
import TerminalCore
import TestSupport
import Testing

@testable import Dashboard

/// Each role is played by keys at 80x24, and so is "Who acts next?".
struct RoleTests {
  private func desk(taking key: String) -> Desk {
    var desk = Desk(picture: (80, 24))
    desk.press("O \(key)")
    desk.pass(.seconds(3))
    return desk
  }

  private func pods(_ desk: Desk, named prefix: String) -> [Observation.Pod] {
    desk.state.observation.pods.userPods.filter {
      $0.key.name.hasPrefix(prefix) && !$0.isTerminating
    }
  }

  private func expect(
    _ desk: Desk, shows texts: String..., sourceLocation: SourceLocation = #_sourceLocation
  ) {
    for text in texts {
      #expect(desk.text.contains(text), "\(desk.text)", sourceLocation: sourceLocation)
    }
  }

  @Test(.enabled(if: Repository.playsLongTests), .looksAhead) func theScheduler() {
    var desk = desk(taking: "s")
    desk.command("label node worker-2 disk=ssd")
    desk.apply(
      "{apiVersion: v1, kind: Pod, metadata: {name: db}, spec: "
        + "{nodeSelector: {disk: ssd}, containers: [{name: db, image: redis}]}}")
    desk.pass(.seconds(11))
    expect(desk, shows: "are the scheduler. db needs a node with disk=ssd.")
    desk.press("enter")
    expect(desk, shows: "Choose with the left and right arrow keys")
    desk.press("right enter")
    expect(
      desk, shows: "POST /api/v1/namespaces/default/pods/db/binding",
      "Wrong. The scheduler would have refused worker-1", "0 of 1 right")
    expectGolden(desk.text, "role-scheduler-80x24")
    desk.pass(.seconds(2))
    #expect(pods(desk, named: "db").map(\.phase) == [.failed])
    desk.press("backspace")
    desk.settle()
    #expect(!desk.text.contains("Wrong."))
    desk.press("right right enter")
    expect(desk, shows: "Right. worker-2 passes", "1 of 2 right")
    desk.press("O")
    desk.command("scale deployment web --replicas=7")
    desk.pass(.seconds(10))
    #expect(desk.state.health.isWell && !desk.text.contains(" YOU "), "\(desk.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func theReplicaSetController() {
    var desk = desk(taking: "r")
    desk.command("scale deployment cache --replicas=3")
    desk.pass(.seconds(11))
    expect(desk, shows: "wants 3 pods, and has 2.")
    desk.press("right right enter")
    expect(
      desk, shows: "DELETE /api/v1/", "Wrong. The ReplicaSet controller would create", "and has 1.")
    desk.press("backspace")
    desk.settle()
    desk.press("right enter")
    expect(desk, shows: "POST /api/v1/namespaces/default/pods", "Right. ", "[Report its status]")
    desk.pass(.seconds(5))
    desk.press("enter")
    expect(desk, shows: "PATCH /apis/apps/v1/", "Right. ", "No work waits for you.")
    desk.press("O")
    desk.pass(.seconds(5))
    #expect(
      pods(desk, named: "cache").map(\.isReady) == [true, true, true] && desk.state.health.isWell)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func theNodeController() {
    var desk = desk(taking: "n")
    desk.inject("node/worker-2 power")
    desk.press("enter enter")
    expect(desk, shows: "worker-2 has sent no heartbeat for")
    desk.press("right enter")
    expect(desk, shows: "Wrong. The node controller waits for 5", "[Taint it]")
    #expect(desk.state.observation.nodes.named("worker-2")?.readiness == .unknown)
    desk.press("<")
    desk.settle()
    // A change starts a branch, on which the early move never comes.
    desk.command("create configmap other-future")
    desk.pass(.seconds(50))
    desk.press("right enter")
    expect(desk, shows: "Right. The node controller waits")
    desk.press("enter")
    expect(desk, shows: "Right. The node controller would taint worker-2 too")
    desk.press("O")
    desk.pass(.seconds(310))
    #expect(pods(desk, named: "web").map(\.isReady) == Array(repeating: true, count: 6))
  }

  @Test(.looksAhead) func theAnswersBuildAChain() throws {
    var desk = Desk(picture: (80, 24))
    desk.command("create deployment shop --image=nginx")
    desk.press("esc Q")
    for actor in ["deployment", "replicaset", "scheduler"] {
      let question = try #require(desk.state.quiz?.question, "\(desk.text)")
      #expect(question.step?.actor.name == actor && !desk.text.contains(" will "), "\(desk.text)")
      let isRight = actor != "replicaset"
      desk.press("\(Quiz.letters[isRight ? question.answer : (question.answer + 1) % 4]) N")
      desk.settle()
      expect(desk, shows: isRight ? "Right. The " : "Wrong. The ReplicaSet controller creates")
      desk.press("N")
    }
    expect(desk, shows: "3 replicaset > 4 scheduler > 5 Who acts next?", "2 of 3 right")
    expectGolden(desk.text, "quiz-80x24")
    desk.press("Q")
    #expect(desk.next.contains("kubelet"), "\(desk.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aComponentsReactionIsNotTheUsersStep() {
    var desk = Desk(picture: (80, 24))
    desk.command("create job once --image=busybox -- sleep 5")
    desk.command("taint node worker-3 maintenance=yes:NoExecute")
    desk.pass(.seconds(3))
    #expect(desk.actions.count { $0.hasPrefix("you ") } == 2, "\(desk.actions)")
    #expect(desk.actions.contains { $0.hasPrefix("job creates") }, "\(desk.actions)")
  }
}
