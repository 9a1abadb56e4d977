import Engine
import Inspection
import TestSupport
import Testing

@testable import Dashboard
@testable import Story

@Suite struct RequestTests {
  private func steps(of command: String, _ desk: inout Desk) throws -> [SlowMotion.Hop] {
    desk.command(command)
    desk.press("esc .")
    desk.settle()
    desk.command("request")
    try #require(desk.state.screen == .slowMotion, "\(desk.text)")
    return desk.details
  }

  @Test("a new pod passes every stage, with the revision that it really got")
  func create() throws {
    var desk = Desk()
    let steps = try steps(of: "run solo --image=nginx", &desk)
    let stages: [SlowMotion.Stage] = [
      .client, .balancer, .authentication, .authorization, .admission, .validation, .leader,
      .followers, .commit, .response, .watchers,
    ]
    let firsts = stages.compactMap { stage in steps.firstIndex { $0.stage == stage } }
    #expect(firsts.count == stages.count && firsts == firsts.sorted())
    let world = desk.state.timeline.world
    let revision = try #require(
      desk.state.details.history(ofKey: "/registry/pods/default/solo")?.revisions.last
    ).modRevision
    #expect(steps.contains { $0.summary == "applies it as revision \(revision)" })
    #expect(steps.filter { $0.stage == .leader }.map(\.host) == world.leaders(of: "etcd"))
    #expect(steps.contains { $0.summary == "kube-scheduler receives ADDED" })
    #expect(desk.hops.count == steps.count)
    desk.press("j j")
    expectGolden(desk.text, "request-80x24")
    desk.press("esc")
    #expect(desk.state.screen == .overview)
  }

  @Test("a controller's write that is stored shows no refusal")
  func aControllersWrite() throws {
    var desk = Desk(picture: (80, 24))
    desk.command("scale deploy web --replicas=7")
    desk.step(until: "The ReplicaSet controller creates")
    desk.press("V")
    #expect(desk.hops.contains { $0.stage == .commit } && !desk.hops.contains(where: \.isFailure))
  }

  @Test("any step opens, and goes both ways")
  func aStepOpens() throws {
    var desk = Desk(picture: (80, 24))
    desk.command("scale deploy web --replicas=7")
    desk.press("esc")
    for _ in 0..<6 where !desk.text.contains("LAST  The scheduler picks") {
      desk.press("N")
      desk.settle()
    }
    let time = desk.microseconds
    desk.press("V right right left")
    #expect(desk.hops.first?.summary.hasSuffix("/binding") == true, "\(desk.text)")
    #expect(desk.text.contains("step 2 of \(desk.hops.count)"), "\(desk.text)")
    desk.press("esc")
    #expect(desk.microseconds == time && desk.text.contains("LAST  The scheduler picks"))
  }

  @Test(
    "a pod's write is traced from the pod, with its token", .enabled(if: Repository.playsLongTests))
  func fromAPod() throws {
    var desk = Desk()
    desk.command("run app --image=bitnami/kubectl --command -- sleep infinity")
    desk.command("goto +20s")
    let steps = try steps(of: "exec app -- kubectl create configmap a", &desk)
    #expect(steps[0].sentences[0].hasPrefix("kubectl in the pod app"))
    #expect(steps.contains { $0.summary == "the user is system:serviceaccount:default:default" })
    #expect(steps.first(where: \.isFailure)?.stage == .authorization)
  }

  @Test(
    "a refused request ends at the stage that refused it", .enabled(if: Repository.playsLongTests),
    arguments: [
      ("run Bad_Name --image=nginx", SlowMotion.Stage.validation),
      ("run solo --image=nginx -n missing", .admission),
      ("run solo --image=nginx --as jane", .authorization),
      ("create namespace default", .commit),
    ])
  func refusal(command: String, stage: SlowMotion.Stage) throws {
    var desk = Desk()
    let steps = try steps(of: command, &desk)
    #expect(steps.filter(\.isFailure).map(\.stage) == [stage, .response])
    #expect(steps.contains { $0.stage == .leader } == (stage == .commit))
    #expect(!steps.contains { $0.stage == .watchers })
  }

  @Test(
    "a stopped follower does not acknowledge", .enabled(if: Repository.playsLongTests),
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
    var desk = Desk(width: 100, height: 30)
    desk.command("run Bad_Name --image=nginx")
    desk.press("esc")
    desk.command("create configmap settings")
    desk.press("esc 8")
    #expect(desk.text.contains("API  etcd"))
    #expect(desk.text.contains(/you +├─+▶✖ +│/))
    #expect(desk.text.contains(/you +├─+▶•─+▶• +settings +created configmap/))
  }
}
