import Explain
import Scenarios
import TestSupport
import Testing
import Troubleshooting

struct LateSymptomTests {
  @Test(.enabled(if: Repository.playsLongTests))
  func whatStillWorkedAfterItsCauseIsNotSaidToHaveStoppedThen() throws {
    let text = """
      apiVersion: orrery/v1
      kind: Scenario
      cluster: {masters: 1, workers: 1}
      timeline:
      - kubectl: create deployment web --image=nginx
      - kubectl: expose deployment web --port=80
      - wait: 30s
      - fail: process/worker-1/kubelet
      - wait: 10s
      - kubectl: create configmap unrelated
      - wait: 100s
      - {why: service/web, says: it still worked at, neverSays: It worked until}
      """
    var runner = ScenarioRunner(try ScenarioReader.read(bytes: Array(text.utf8), file: "why.yaml"))
    runner.investigate = { $0.answer(about: $1) }
    try runner.run()
    #expect(runner.outcomes.filter { !$0.holds }.map(\.text) == [])
  }
}
