import Basics
import Engine
import Foundation
import Inspection
import KubeAPI
import TestSupport
import Testing

@testable import Dashboard
@testable import Session

/// The controller actions of the picture: what is told, when, and in which order.
struct ActionLogTests {
  private func order(of parts: [String], in desk: Desk, after start: String) -> [Int] {
    let rows = desk.actions.drop { !$0.contains(start) }
    return parts.map { part in rows.firstIndex { $0.contains(part) } ?? -1 }
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aRollingUpdateIsToldInRounds() {
    var desk = Desk(picture: (120, 60))
    desk.command("set image deployment/web nginx=nginx:1.28")
    desk.pass(.seconds(20))
    let rows = Array(desk.actions.drop { !$0.contains("you ran kubectl set image") })
    let firstReady = rows.firstIndex { $0.contains("ready") && $0.hasPrefix("kubelet") } ?? .max
    let lastDeletion = rows.lastIndex { $0.hasPrefix("replicaset deletes") } ?? 0
    #expect(firstReady < lastDeletion && !rows.contains { $0.contains("6 pods") }, "\(rows)")
    desk.press("tab tab tab tab z")
    #expect(desk.text.contains("round 2: scales v2 of web"), "\(desk.text)")
    let times = desk.state.snapshot.log.rows.map(\.step.at)
    #expect(
      times == times.sorted(),
      "\(zip(times, desk.actions).map { "\($0.microseconds) \($1)" }.suffix(22))")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aStatefulSetsPodsAreToldOneAfterTheOther() {
    var desk = Desk(picture: (120, 35))
    desk.apply(NextStepTests.workload("StatefulSet", spec: "serviceName: db, replicas: 3"))
    desk.pass(.seconds(30))
    let parts = (0...2).flatMap {
      ["statefulset creates db-\($0)", "kubelet reports db-\($0) ready"]
    }
    let places = order(of: parts, in: desk, after: "statefulset db")
    #expect(places == places.sorted() && !places.contains(-1), "\(desk.actions)")
    #expect(desk.text.contains("db 3/3"), "\(desk.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests), .looksAhead)
  func aWriteThatIsNotStoredIsAnAttempt() {
    var desk = Desk(picture: (120, 35)) {
      $0.spec = ClusterSpec(masters: 3, workers: 3, etcd: .external)
    }
    desk.inject("node/worker-1")
    desk.pass(.seconds(1))
    let due = desk.nextStep?.at ?? .zero
    desk.pass(due - desk.state.timeline.now - .seconds(2))
    desk.inject("node/etcd-1")
    desk.inject("node/etcd-2")
    desk.pass(.seconds(12))
    desk.press("tab tab tab tab z")
    #expect(
      desk.text.contains("tries to mark worker-1 NotReady, but that is not stored"), "\(desk.text)")
    #expect(!desk.actions.contains { $0.contains("marks worker-1") }, "\(desk.actions)")
  }

  @Test func aRestartIsToldWhenTheContainerStarts() throws {
    var desk = Desk(picture: (120, 35)) { $0.spec = ClusterSpec(masters: 1, workers: 3) }
    let pod = try #require(desk.state.observation.pods.userPods.first).key.name
    desk.inject("node/master-1")
    desk.inject("container/default/\(pod) crash")
    desk.pass(.seconds(20))
    #expect(desk.actions.contains("kubelet restarts \(pod)'s container redis"), "\(desk.actions)")
    desk.command("heal all")
    desk.pass(.seconds(90))
    #expect(
      desk.actions.count { $0.contains("restarts " + pod) } == 1, "\(desk.actions)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func everyActorAndEveryActionOfTheUserIsNamed()
    throws
  {
    var desk = Desk(picture: (120, 35))
    let pod = try #require(desk.state.observation.pods.userPods.first).key.name
    for line in [
      "create job once --image=busybox -- true", "cordon worker-1",
      "delete pod \(pod) --wait=false",
      "kill process/master-3/kube-scheduler",
    ] {
      desk.command(line)
      desk.pass(.seconds(5))
    }
    let parts = [
      "job creates once-", "you cordoned worker-1", "you deleted pod " + pod,
      "you killed kube-scheduler on master-3",
    ]
    #expect(!order(of: parts, in: desk, after: "job once").contains(-1), "\(desk.actions)")
  }
}
