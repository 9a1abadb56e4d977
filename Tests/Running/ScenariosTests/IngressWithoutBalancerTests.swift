import TestSupport
import Testing

struct IngressWithoutBalancerTests {
  @Test(.enabled(if: Repository.playsLongTests)) func theIngressLosesItsEndpoints() throws {
    _ = try expectPasses(
      """
      - kubectl: create deployment web --image=nginx
      - kubectl: expose deployment web --port=80
      - kubectl: create ingress web --default-backend=web:80
      - wait: 30s
      - expect: {traffic: ingress/web, atLeast: 100}
      - fail: node/lb-1
      - wait: 90s
      - expect: {traffic: ingress/web, atMost: 0}
      """, cluster: "masters: 3, workers: 1")
  }
}
