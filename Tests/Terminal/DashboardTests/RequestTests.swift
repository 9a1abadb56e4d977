import Engine
import Inspection
import Testing

@testable import Dashboard

@Suite struct RequestTests {
  private func steps(of command: String, _ desk: inout Desk) throws -> [RequestSteps.Step] {
    desk.command(command)
    desk.press("esc .")
    desk.settle()
    desk.command("request")
    return try #require(desk.state[TraceScreen.self].rows?.request).steps
  }

  @Test("a new pod passes every stage, with the revision that it really got")
  func create() throws {
    var desk = Desk()
    let steps = try steps(of: "run solo --image=nginx", &desk)
    let firsts = RequestSteps.Stage.allCases.dropLast().compactMap { stage in
      steps.firstIndex { $0.stage == stage }
    }
    let isForwarded = steps.contains { $0.stage == .forwarding }
    #expect(firsts.count == (isForwarded ? 10 : 9) && firsts == firsts.sorted())
    let world = desk.state.timeline.world
    let revision = try #require(
      desk.state.history(ofKey: "/registry/pods/default/solo")?.revisions.last
    ).modRevision
    #expect(steps.contains { $0.summary == "applies it as revision \(revision)" })
    #expect(steps.filter { $0.stage == .leader }.map(\.host) == world.leaders(of: "etcd"))
    #expect(steps.contains { $0.summary == "kube-scheduler receives ADDED" })
    desk.press("j j")
    expectGolden(desk.text, "request-80x24")
    desk.press("esc")
    #expect(desk.state[TraceScreen.self].rows?.trace != nil)
    desk.press("enter")
    #expect(desk.text.contains("step 1 of \(steps.count)"))
    desk.press("<")
    #expect(desk.state[TraceScreen.self].rows?.trace != nil)
  }

  @Test(
    "a refused request ends at the stage that refused it",
    arguments: [
      ("run Bad_Name --image=nginx", RequestSteps.Stage.validation),
      ("run solo --image=nginx -n missing", .admission),
      ("run solo --image=nginx --as jane", .authorization),
      ("create namespace default", .commit),
    ])
  func refusal(command: String, stage: RequestSteps.Stage) throws {
    var desk = Desk()
    let steps = try steps(of: command, &desk)
    #expect(steps.filter(\.isFailure).map(\.stage) == [stage, .response])
    #expect(steps.contains { $0.stage == .leader } == (stage == .commit))
    #expect(!steps.contains { $0.stage == .watchers })
  }

  @Test(
    "a stopped follower does not acknowledge",
    arguments: ["scale deploy web --replicas=7", "delete svc web"])
  func stoppedFollower(command: String) throws {
    var desk = Desk()
    let followers = desk.state.observation.members.filter { $0.role == .follower }.map(\.name)
    desk.command("fail node/\(followers[1])")
    let steps = try steps(of: command, &desk)
    #expect(steps.filter { $0.stage == .followers }.map(\.host) == [followers[0]])
    #expect(steps.contains { $0.stage == .watchers })
  }

  @Test("the trace draws a request to the API server, and only then a commit to etcd")
  func arrows() {
    var desk = Desk()
    desk.command("run Bad_Name --image=nginx")
    desk.press("esc")
    desk.command("create configmap settings")
    desk.press("esc 8")
    #expect(desk.text.contains("kub prx ccm sch kcm you api etc"))
    #expect(desk.text.contains("│   │   │   │   │   ├──▶✖   │"))
    #expect(desk.text.contains("│   │   │   │   │   ├──▶•──▶•"))
  }
}
