import Foundation
import TestSupport
import Testing

/// Lessons and answers that change hands.
struct TeachersFileTests {
  private func lesson(run: String, predict: String = "") -> Data {
    Data(
      """
      apiVersion: orrery/v1
      kind: Lesson
      metadata: {name: quiz, title: Quiz}
      cluster: {masters: 1, workers: 0}
      scenes: [{title: One, say: Hello, \(predict) run: [\(run)]}]
      """.utf8)
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      "kubectl: create configmap a --from-file=$(path)", "kubectl: apply -f $(path)",
      "etcdutl: snapshot status $(path)", "kubectl: get pods -o go-template-file=$(path)",
    ])
  func aFigureCannotNameAFileOutside(step: String) throws {
    let (outside, course) = (try TemporaryFolder(), try TemporaryFolder())
    let secret = try outside.write("secret", Data("private".utf8))
    _ = try course.write(
      "l.yaml", lesson(run: "{let: {path: {oneOf: [\(secret.path)]}}}, {\(step)}"))
    let run = try OrreryCommand(["lesson", "l.yaml", "--check"], after: "cd \(course.url.path)")
    #expect(
      run.exitCode == 1 && run.output.contains("outside the scenario's folder"), "\(run.output)")
    withExtendedLifetime((outside, course)) {}
  }

  @Test func aPredictionFollowsItsOption() throws {
    let folder = try TemporaryFolder()
    let check = "{check: Up, that: {etcd: {healthy: 1}}}"
    _ = try folder.write(
      "l.yaml",
      lesson(run: check, predict: "predict: {question: Which, options: [Slow, Fast], answer: b},"))
    _ = try folder.write(
      "a.yaml",
      Data(
        """
        apiVersion: orrery/v1
        kind: Answers
        lesson: quiz
        file: l.yaml
        scenes: [{scene: 1, title: One, digest: earlier, option: Slow, prediction: b}]
        """.utf8))
    let output = try OrreryCommand(["grade", "a.yaml"], after: "cd \(folder.url.path)").output
    #expect(
      output.contains("predicted a (wrong)") && output.contains("has changed since"), "\(output)")
    withExtendedLifetime(folder) {}
  }
}
