import Basics
import KubeAPI
import Story
import TestSupport
import Testing

@testable import Dashboard
@testable import Screens
@testable import Session

struct StaticPodWayTests {
  @Test(.enabled(if: Repository.playsLongTests)) func noAPIServerAnnouncesAStaticPod() throws {
    var desk = Desk(picture: (120, 35))
    let spec = "spec: {containers: [{name: c, image: nginx}]}"
    let pod = "{apiVersion: v1, kind: Pod, metadata: {name: still}, \(spec)}"
    desk.command("ssh worker-1 sh -c \"echo '\(pod)' > /etc/kubernetes/manifests/still.yaml\"")
    desk.pass(.seconds(30))
    let steps: [Step] = desk.state.snapshot.log.rows.map { $0.step }
    let found = steps.first { step in
      guard case .startsContainers = step.kind else { return false }
      return step.pods.first?.name == "still-worker-1"
    }
    let start = try #require(found)
    let news = MessagePath(of: start, in: desk.state.timeline)?.messages(of: .news) ?? []
    #expect(news.isEmpty)
  }
}
