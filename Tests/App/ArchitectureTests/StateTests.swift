import Testing

/// States are types, and each rule about them stands in one place.
struct StateTests {
  private let files: [SourceFile]

  init() throws { files = try SourceFile.all() }

  /// `Etcd` keeps the arithmetic of the code that it follows.
  @Test func onlyMajorityHalvesTheVoters() {
    let halving = /(?i)(?:voter|quorum|healthy|strength|isLearner).*\/ 2\b/
    let found = files.filter { !$0.isIn("Etcd") }.flatMap { $0.places(of: halving, hint: "/ 2") }
    #expect(found == [], "ask Majority")
  }

  @Test func aNodesReadinessIsNotComparedAsText() {
    let compared =
      /isTrue\("Ready"\)|\["Ready"\]\??\.status|(?:[=!]=|case) "NotReady"|status [=!]= "Ready"/
    // A pod has a condition of the same name.
    let found = files.filter { $0.name != "PodPhase.swift" }
      .flatMap { $0.places(of: compared, hint: "Ready\"") }
    #expect(found == [], "ask NodeReadiness")
  }

  @Test func aStatusIsNotReadBackFromItsText() {
    let searched = /(?:status|readiness)\??\.text(?: [=!]= "|\??\.(?:has|contains|trimming))/
    let found = files.flatMap { $0.places(of: searched, hint: ".text") }
    #expect(found == [], "compare the value")
  }
}
