import Explain
import Scenarios
import TestSupport
import Testing
import Troubleshooting

struct LeftoverSliceTests {
  @Test(.enabled(if: Repository.playsLongTests))
  func noControllerIsAwaitedForAServiceWithoutASelector() throws {
    let text = """
      apiVersion: orrery/v1
      kind: Scenario
      cluster: {masters: 1, workers: 1}
      timeline:
      - kubectl: create deployment web --image=nginx
      - kubectl: expose deployment web --port=80
      - wait: 30s
      - kubectl: patch svc web --type=json -p '[{"op":"remove","path":"/spec/selector"}]'
      - kubectl: rollout restart deploy/web
      - wait: 40s
      - {why: service/web, says: has no selector, neverSays: acts on the next watch event}
      """
    var runner = ScenarioRunner(try ScenarioReader.read(bytes: Array(text.utf8), file: "why.yaml"))
    runner.investigate = { $0.answer(about: $1) }
    try runner.run()
    #expect(runner.outcomes.filter { !$0.holds }.map(\.text) == [])
  }
}
