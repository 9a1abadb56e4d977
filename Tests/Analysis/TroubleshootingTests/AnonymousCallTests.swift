import Explain
import Scenarios
import TestSupport
import Testing
import Troubleshooting

struct AnonymousCallTests {
  @Test(.enabled(if: Repository.playsLongTests)) func aCallWithoutATokenBlamesNoAccount() throws {
    let text = """
      apiVersion: orrery/v1
      kind: Scenario
      cluster: {masters: 1, workers: 1}
      timeline:
      - kubectl: run caller --image=curlimages/curl -- sh -c 'while sleep 5; do curl -sk https://kubernetes.default/api/v1/pods; done'
      - wait: 1m
      - {why: pod/caller, says: carry no token, neverSays: may not make}
      """
    var runner = ScenarioRunner(try ScenarioReader.read(bytes: Array(text.utf8), file: "why.yaml"))
    runner.investigate = { $0.answer(about: $1) }
    try runner.run()
    #expect(runner.outcomes.filter { !$0.holds }.map(\.text) == [])
  }
}
