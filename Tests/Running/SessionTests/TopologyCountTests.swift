import Lessons
import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import Scenarios
import SessionSupport
import Story
import TestSupport
import Testing

@testable import Session

/// Without a fault, the topology of etcd makes no difference to the application.
@Suite(.enabled(if: Repository.playsLongTests)) struct TopologyCountTests {
  private static let start = ClusterSession.booted(
    ClusterSpec(), manifests: DemoApplication.manifests)

  private static let linesOfMenus = [
    "drain worker-2 --ignore-daemonsets --delete-emptydir-data", "cordon worker-2",
    "drain master-3 --ignore-daemonsets --delete-emptydir-data",
    "taint nodes worker-4 broken=yes:NoExecute", "delete pod POD",
    "set image deployment/web nginx=nginx:no-such-tag", "scale deployment web --replicas=7",
    "rollout restart deployment/web", "delete deployment/cache", "node add worker",
    "node add master", "node remove worker-2", "node remove master-3",
    "taint nodes master-1 broken=yes:NoExecute",
  ]

  @Test(arguments: Repository.sweep(linesOfMenus, takingEvery: 3))
  func bothColumnsTellTheSameCounts(line: String) throws {
    var session = Self.start
    let pod = try #require(session.timeline.world.objects(.pod, in: "default").last)
    session.play(.run(line.replacing("POD", with: pod.key.name)))
    session.play(.forward(.minutes(1)))
    var endings: [Ending] = []
    for case .compared(_, _, let catchUp?) in session.play(.changeTopology("external")) {
      #expect(catchUp.caveats == [])
      endings = catchUp.endings
    }
    let counts = endings.map(\.pods).map {
      [$0.wanted, $0.notRunning, $0.notReady, $0.replaced, $0.added, $0.removed, $0.recovered]
    }
    try #require(counts.count == 2)
    #expect(counts[0] == counts[1])
  }
}
