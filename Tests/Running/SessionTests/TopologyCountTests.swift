import Lessons
import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import Scenarios
import SessionSupport
import TestSupport
import Testing

@testable import Session
@testable import Story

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
    var charts: [Chart] = []
    for case .compared(_, _, let notes) in session.play(.changeTopology("external")) {
      #expect(notes.caveats == [])
      charts = notes.charts
    }
    let counts = charts.map { chart in
      chart.present.workloads.map { [$0.desired, $0.working] }
        + chart.resized.map { [$0.from, $0.to] }
        + [[chart.gone.count, chart.bars(in: .pods).isEmpty ? 0 : 1]]
    }
    try #require(counts.count == 2)
    #expect(counts[0] == counts[1])
  }
}
