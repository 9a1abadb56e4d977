import Testing

struct MissingImageTests {
  @Test(arguments: [
    ("shop:404", false), ("docker.io/library/shop:404", false), ("ubuntu:404", false),
    ("shop:1404", true), ("team/shop:404", true), ("example.com/shop:404", true),
  ])
  func onlyAOneWordNameLacksTheTag404(image: String, exists: Bool) throws {
    try expectPasses(
      """
      - until: converged
      - kubectl: run box --image=\(image)
      - wait: 1m
      - {kubectl: describe pod box, output: \(exists ? "Successfully pulled" : "ErrImagePull")}
      """)
  }

  @Test func aRolloutToAMissingImageStaysStuckAndScalesInProportion() throws {
    try expectPasses(
      """
      - until: converged
      - kubectl: create deployment web --image=nginx --replicas=10
      - kubectl: >-
          patch deployment web
          -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":3,"maxUnavailable":2}}}}'
      - wait: 1m
      - kubectl: set image deployment/web nginx=shop:404
      - wait: 1m
      - kubectl: scale deployment web --replicas=30
      - wait: 1m
      - kubectl: get rs --sort-by=.spec.replicas -o jsonpath='<{.items[*].spec.replicas}>'
        output: <13 20>
      """)
  }
}
