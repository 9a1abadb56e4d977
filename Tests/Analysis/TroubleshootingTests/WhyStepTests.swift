import Explain
import Scenarios
import TestSupport
import Testing
import Troubleshooting

struct WhyStepTests {
  private func read(_ steps: String, cluster: String = "masters: 1, workers: 1") throws -> Scenario
  {
    let text = "apiVersion: orrery/v1\nkind: Scenario\ncluster: {\(cluster)}\ntimeline:\n" + steps
    return try ScenarioReader.read(bytes: Array(text.utf8), file: "why.yaml")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func eachPhraseIsAnExpectation() throws {
    var runner = ScenarioRunner(
      try read(
        """
        - kubectl: create deployment web --image=nginx
        - wait: 20s
        - kubectl: scale deployment web --replicas=1
        - kubectl: set image deployment/web nginx=nginx:broken
        - wait: 20s
        - {why: deployment/web, says: [set image, the moon], neverSays: [nothing wrong, web]}
        - {why: pod/none, says: anything}
        """))
    runner.investigate = { $0.answer(about: $1) }
    try runner.run()
    #expect(runner.outcomes.map(\.holds) == [true, false, true, false, false])
  }

  private var preparation: String {
    let repository = "https://pkgs.k8s.io/core:/stable:/v1.36/deb"
    return [
      "curl -fsSL \(repository)/Release.key | gpg --dearmor -o /etc/apt/keyrings/k8s.gpg",
      "echo deb [signed-by=/etc/apt/keyrings/k8s.gpg] \(repository)/ / > /etc/apt/sources.list.d/k8s.list",
      "apt-get update", "apt-get install -y containerd kubelet kubeadm", "swapoff -a",
      "sysctl -w net.ipv4.ip_forward=1",
    ].joined(separator: "; ")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aFailedJoinIsATrouble() throws {
    let steps = """
      - {ssh: master-1, run: "\(preparation); kubeadm init"}
      - {ssh: worker-1, run: "\(preparation); sysctl -w net.ipv4.ip_forward=0"}
      - {ssh: master-1, run: ssh worker-1 $(kubeadm token create --print-join-command), exitCode: 1}
      """
    var runner = ScenarioRunner(try read(steps, cluster: "masters: 1, workers: 1, bare: true"))
    try runner.run()
    let troubles = Triage(runner.world).list.all
    #expect(troubles.contains(.nodes(["worker-1"], .kubeadmFailed(.join))))
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aPodRangeThatIsUsedUpIsNamed() throws {
    let steps = """
      - {ssh: master-1, run: "\(preparation)"}
      - {ssh: worker-1, run: "\(preparation)"}
      - {ssh: master-1, run: kubeadm init --pod-network-cidr=10.244.0.0/24}
      - {ssh: master-1, run: ssh worker-1 $(kubeadm token create --print-join-command)}
      - wait: 20s
      - {why: node/worker-1, says: 10.244.0.0/24 is used up}
      """
    var runner = ScenarioRunner(try read(steps, cluster: "masters: 1, workers: 1, bare: true"))
    runner.investigate = { $0.answer(about: $1) }
    try runner.run()
    #expect(runner.failed.map(\.found) == [])
    #expect(runner.outcomes.last?.holds == true)
  }

  @Test(arguments: ["- why: cluster", "- {why: web, says: a}", "- {why: cluster, says: {a: b}}"])
  func aStepThatChecksNothingIsRefused(step: String) {
    #expect(throws: (any Error).self) { try read(step) }
  }
}
