import Scenarios
import Testing

/// A component that stands aside leaves its work undone, and takes it up again afterwards.
struct StandInTests {
  private func expectPasses(cluster: String = "", _ steps: String) throws {
    let text =
      "apiVersion: orrery/v1\nkind: Scenario\ncluster: {masters: 1, workers: 2\(cluster)}\ntimeline:\n"
      + steps
    var runner = ScenarioRunner(
      sharingBoot: try ScenarioReader.read(bytes: Array(text.utf8), file: "a.yaml"))
    try runner.run()
    #expect(runner.outcomes.filter { !$0.holds }.map(\.text) == [])
  }

  @Test(arguments: [("scheduler", 2), ("replicaset-controller", 0)])
  func aRoleIsTakenAndHandedBack(role: String, pods: Int) throws {
    try expectPasses(
      """
      - takeOver: \(role)
      - kubectl: create deployment web --image=nginx --replicas=2
      - wait: 30s
      - expect: {pods: {selector: app=web, count: \(pods), ready: 0}}
      - handBack: \(role)
      - until: {pods: {selector: app=web, ready: 2}}
      """)
  }

  @Test func nobodyMarksASilentNodeWhileTheUserIsTheNodeController() throws {
    try expectPasses(
      """
      - takeOver: node-controller
      - fail: process/worker-2/kubelet
      - wait: 2m
      - expect: {node: worker-2, condition: Ready, status: "True"}
      - handBack: node-controller
      - until: {node: worker-2, condition: Ready, status: Unknown}
      """)
  }

  @Test func oneControllerIsSwitchedOff() throws {
    try expectPasses(
      cluster: ", flags: {kube-controller-manager: {controllers: '*,-job-controller'}}",
      """
      - kubectl: create job once --image=busybox -- true
      - kubectl: create deployment web --image=nginx
      - until: {pods: {selector: app=web, ready: 1}}
      - expect: {pods: {selector: job-name=once, count: 0}}
      """)
  }
}
