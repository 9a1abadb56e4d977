import KubeAPI
import Manifests
import Testing

@testable import Lessons

/// Orrery reads the learners' files that it wrote, whatever characters their texts have.
struct WrittenFileTests {
  private static let texts: [String] = [
    "Ada\u{92}s", "a\u{7F}b", "a\u{85}b", "a \u{2028} b", "a\u{FEFF}b", "a\u{FFFE}b", "a\"b\\: #",
  ]

  @Test(arguments: texts) func anAnswersFile(text: String) throws {
    let quoted = text.quotedYAML
    let scene = "{scene: 1, title: \(quoted), option: \(quoted), prediction: a}"
    let file = AnswerSheet.header + "lesson: \(quoted)\nfile: \((text + ".yaml").quotedYAML)\n"
    let sheet = try AnswerSheet(bytes: Array((file + "scenes: [\(scene)]").utf8), file: "a")
    let back = try AnswerSheet(bytes: Array(sheet.text.utf8), file: "a")
    #expect(back.lessonID == text && back.lessonFile == text + ".yaml")
    #expect(back.scenes[0]?.title == text && back.scenes[0]?.option == text)
  }

  @Test(arguments: texts) func aFileOfResults(text: String) throws {
    let results = [DrillResult(drill: text, seed: 1, isExam: false, outcome: .solved)]
    let bytes = Array(DrillResult.text(of: results).utf8)
    #expect(try DrillResult.all(bytes: bytes, file: "a") == results)
  }
}
