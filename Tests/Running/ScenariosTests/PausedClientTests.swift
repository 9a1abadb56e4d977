import Testing

struct PausedClientTests {
  @Test func aDialThatFailsDuringAPauseIsRetried() throws {
    try expectPasses(
      """
      - {fail: node/worker-1, how: cut}
      - kill: process/worker-1/kubelet
      - wait: 20s
      - {fail: process/worker-1/kubelet, how: pause}
      - wait: 60s
      - expect: {node: worker-1, condition: Ready, status: Unknown}
      - heal: all
      - expect: {node: worker-1, condition: Ready, status: "True", within: 1m}
      """)
  }
}
