import Basics
import Engine
import Scenarios
import TestSupport
import Testing

struct UnelectedManagerTests {
  @Test(.enabled(if: Repository.playsLongTests), arguments: [true, false])
  func aControllerManagerWithoutAnElectionExitsWithoutItsServer(hasServer: Bool) throws {
    let runner = try expectPasses(
      """
      - ssh: master-1
        run: |
          set -e
          cd /etc/kubernetes/manifests
          \(hasServer ? "true" : "mv kube-apiserver.yaml /root/")
          sleep 120
          sed -i s/leader-elect=true/leader-elect=false/ kube-controller-manager.yaml
      - wait: 2m
      """)
    let exits = runner.world.trace.after(TraceID(0)).filter {
      $0.record.note.summary.contains("failed to wait for apiserver being healthy")
    }
    #expect(exits.isEmpty == hasServer)
  }
}
