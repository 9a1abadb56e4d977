import KubeAPI
import Testing

struct ControllerSelectionTests {
  @Test(arguments: ["serviceaccount-token", "legacy-service-account-token-cleaner", "svm"])
  func anAliasIsTakenWithoutAWarning(alias: String) throws {
    let selection = try #require(ControllerSelection("*,-" + alias))
    #expect(selection.warnings.isEmpty)
  }

  @Test func aNameThatOnlyOrreryKnowsWorksWithAWarning() throws {
    let selection = try #require(ControllerSelection("*,-replication-controller"))
    #expect(!selection.enables("replication-controller"))
    #expect(selection.warnings.count == 1)
    #expect(selection.warnings.first?.hasSuffix(" replicationcontroller-controller") == true)
  }

  @Test func theTokenControllerStartsWhateverTheListSays() throws {
    let selection = try #require(ControllerSelection("job,svm,-serviceaccount-token"))
    #expect(selection.started == ["serviceaccount-token-controller", "job-controller"])
  }

  @Test func theStarLeavesOutWhatKubeadmAdds() throws {
    let star = try #require(ControllerSelection("*"))
    let added = ControllerSelection.all.started.filter { !star.started.contains($0) }
    #expect(added == ["bootstrap-signer-controller", "token-cleaner-controller"])
  }
}
