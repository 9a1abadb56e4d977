import TestSupport
import Testing

struct NoElectionTests {
  @Test(.enabled(if: Repository.playsLongTests)) func theHealthEndpointHasNoElectionCheck() throws {
    _ = try expectPasses(
      """
      - wait: 10s
      - {ssh: master-1, run: "curl -sk 'https://localhost:10259/healthz?verbose'", output: ping ok}
      """, cluster: "masters: 1, workers: 1, flags: {kube-scheduler: {leader-elect: false}}")
  }
}
