import Lessons
import Testing

/// A handout shows a lesson's text as text.
struct HandoutTextTests {
  @Test(arguments: [
    ("Name the <pod>, not <!-- this -->", #"Name the \<pod>, not \<!\-- this \-->"#),
    ("Type `logs <pod>` or ``a ` <b>``", "Type `logs <pod>` or ``a ` <b>``"),
    ("1 < 2 && a &lt; b &#60;", #"1 < 2 && a \&lt; b \&#60;"#),
    (#"\<b> io\.x \n"#, #"\\\<b> io\\.x \n"#),
    ("``<b>` and\n<i>`", #"\`\`\<b>\` and"# + "\n" + #"\<i>\`"#),
    ("Run\n  ```sh\nlogs <pod>\n  ```\n<b>", "Run\n```sh\nlogs <pod>\n```\n\\<b>"),
    ("```\n<b>", #"\`\`\`"# + "\n\\<b>"),
    ("~~~\n<\u{338}b>", "\\~\\~\\~\n\\<\u{338}b>"),
    ("*.example.com or shop.*", #"\*.example.com or shop.\*"#),
    ("_a_ My_Pod [b](c) $1 $2 --all", #"\_a\_ My_Pod \[b\](c) \$1 $2 \--all"#),
    ("# one\n* two *", ##"\# one"## + "\n" + #"* two \*"#),
  ])
  func aPassageIsEscapedOutsideItsCode(written: String, expected: String) throws {
    let block = "say: |\n  " + written.replacing("\n", with: "\n  ")
    let handout = try lesson(block).handout()
    #expect(handout.contains("\n\n\(expected)\n\n"), "\(handout)")
  }

  @Test func everyFieldIsEscaped() throws {
    let text = """
      apiVersion: orrery/v1
      kind: Lesson
      metadata: {name: own, title: <x>, description: <x>}
      cluster: {masters: 0, workers: 0, etcd: external}
      scenes:
      - title: <x>
        say: <x>
        predict: {question: <x>, options: [<x>, <x>.], answer: a, feedback: {b: <x>}}
        task: <x>
        solution: []
        run: [{check: Healthy, that: {etcd: {healthy: 3}}}]
        explain: <x>
        notes: <x>
      """
    let read = try LessonReader.read(bytes: Array(text.utf8), file: "own.yaml")
    let handout = try read.handout(isForTeacher: true)
    #expect(handout.ranges(of: #"\<x>"#).count == 12, "\(handout)")
    #expect(handout.ranges(of: "<x>").count == 12)
  }

  @Test func onlyTheTeacherGetsSpoilersAndErrors() throws {
    let lesson = try lesson(
      "say: It fails.\nspoilers: [title, say, run]\nrun: [{etcdctl: pt, exitCode: 1, show: true}]")
    let students = try lesson.handout()
    let teachers = try lesson.handout(isForTeacher: true)
    for text in ["First", "It fails.", "etcdctl pt", "unknown command"] {
      #expect(teachers.contains(text) && !students.contains(text), "\(text)")
    }
  }

  @Test func aLaterSceneDoesNotAnswerAnEarlierOne() throws {
    let handout = try LessonLibrary.load("L06").handout()
    #expect(handout.contains("How many members can fail"))
    #expect(!handout.contains("survive one failure") && !handout.contains("/failed two"))
  }

  @Test func aCommandStaysAsItIsTyped() throws {
    let handout = try lesson("say: x\nrun: [{etcdctl: \"put /a '<b> $$(HOST) ```'\"}]").handout()
    #expect(handout.contains("````\n$ etcdctl put /a '<b> $(HOST) ```'\n````"), "\(handout)")
  }
}
