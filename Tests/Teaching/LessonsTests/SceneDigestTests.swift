import Testing

@testable import Lessons

struct SceneDigestTests {
  private static let check: String = "{check: Healthy, that: {etcd: {healthy: 3}}}"

  @Test(arguments: [
    (check + ", {wait: 3s}", false), (check + ", {wait: 3s}, {wait: 1s}", false),
    ("{wait: 3s}, " + check, true), (check + ", {wait: 3s}, " + check, true),
  ])
  func aWaitChangesASceneOnlyBeforeACheckpoint(steps: String, isChanged: Bool) throws {
    let earlier = try lesson("say: x\nrun: [\(Self.check)]")
    var sheet = AnswerSheet(earlier)
    sheet.scenes[0] = AnswerSheet.Entry(title: "First", digest: earlier.scenes[0].digest)
    let alignment = sheet.aligned(to: try lesson("say: x\nrun: [\(steps)]"))
    #expect(alignment.changes.isEmpty != isChanged)
  }
}
