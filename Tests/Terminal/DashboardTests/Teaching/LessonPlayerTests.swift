import Engine
import Lessons
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard

extension Desk {
  fileprivate init(lesson: String, scene: Int = 0, size: (Int, Int) = (80, 24), isBig: Bool = false)
    throws
  {
    var options = Desk.options
    options.dashboard.isBig = isBig
    self.init(cold: options)
    (width, height) = size
    let player = try LessonPlayer(builtIn: lesson, scene: scene)
    loop.edit { $0.play(player) }
    reading = 0
    frame()
  }

  fileprivate mutating func runScene() {
    while state.lesson?.hasHintsLeft == true { press("ctrl-g") }
    press(state.lesson?.isSolving == true ? "ctrl-x y" : "page-down")
    if state.lesson?.phase == .running { press("page-down") }
  }

  /// Whether all of a text is on the screen, however it is wrapped.
  fileprivate func showsWhole(_ sentence: String) -> Bool {
    text.filter { !$0.isWhitespace }.contains(
      sentence.replacing("```", with: "").filter { !$0.isWhitespace })
  }
}

@Suite struct LessonPlayerTests {
  static let lessons = LessonLibrary.ids

  @Test(
    .enabled(if: Repository.playsLongTests), arguments: Repository.sweep(lessons, takingEvery: 15),
    [false, true])
  func everySceneFitsOnOnePage(id: String, isBig: Bool) throws {
    var desk = try Desk(lesson: id, size: isBig ? (120, 40) : (80, 24), isBig: isBig)
    for scene in try LessonLibrary.load(id).scenes {
      let figures = try #require(desk.state.lesson).start.state.figures
      let texts = [scene.narration, scene.task, scene.prediction?.question].compactMap { $0 }
      for text in texts + (scene.prediction.map { $0.order.map($0.label) } ?? []) {
        try #require(desk.showsWhole(figures.fill(text)), "\(desk.text)")
      }
      if let prediction = scene.prediction {
        desk.press(prediction.letter(of: prediction.answer == 0 ? 1 : 0))
      }
      guard !scene.steps.isEmpty else {
        desk.press("page-down")
        continue
      }
      desk.runScene()
      let run = try #require(desk.state.lesson?.run)
      #expect(desk.text.contains("You chose:") == (scene.prediction != nil))
      // Feedback, or the commands of a solution, may move the explanation to a second page.
      if scene.prediction?.feedback.isEmpty == false || scene.task != nil,
        desk.text.contains("PgDn More")
      {
        desk.press("page-down")
      }
      try #require(desk.showsWhole(run.state.figures.fill(scene.explanation)), "\(desk.text)")
      desk.sleep(microseconds: 1_000_000)
      desk.frame()
      desk.press("page-down")
    }
    #expect(desk.text.contains("End of the lesson. Predictions right: 0 of"))
  }

  @Test(
    .looksAhead, .enabled(if: Repository.playsLongTests),
    arguments: lessons,
    Repository.sweep(1...2, cutTo: 1))
  func aLessonPassesAndEveryFocusIsOnTheScreen(id: String, seed: UInt64) throws {
    var lesson = try LessonLibrary.load(id)
    lesson.seed = seed
    let check = try LessonCheck.onScreen(lesson)
    #expect(check.passed, "\(check.lines.filter { $0.contains("FAIL") })")
  }

  @Test func aSceneCanBeBrokenAndReset() throws {
    var desk = try Desk(lesson: "L06")
    let start = desk.state.timeline.world.digest()
    desk.type(":fail etcd/etcd-3")
    desk.press("enter")
    #expect(desk.text.contains("Return to the scene") && !desk.text.contains("Answer:"))
    desk.press("ctrl-r b")
    #expect(desk.state.timeline.world.digest() == start)
    desk.runScene()
    #expect(desk.showsWhole("before writes stop? Answer: b) One You were right."))
    desk.press("page-down page-up")
    #expect(desk.lines[0].contains("1/4"))
  }

  @Test func feedbackAndExplanationShareAPageWhereThereIsRoom() throws {
    let text = """
      apiVersion: orrery/v1
      kind: Lesson
      metadata: {name: a, title: A}
      cluster: {masters: 1, workers: 1}
      scenes:
        - title: T
          say: Look.
          predict: {question: Q, options: [One, Two], answer: a, feedback: {b: "No.\\nNot two."}}
          run: [{check: None, that: {pods: {selector: app=web, count: 0}}}]
          explain: "First.\\nSecond.\\nThird.\\nLast."
      """
    let player = try LessonPlayer(LessonReader.read(bytes: Array(text.utf8), file: "a.yaml"))
    for (height, isOnOnePage) in [(24, false), (30, true)] {
      var desk = try Desk(lesson: "L06", size: (100, height))
      desk.loop.edit { $0.play(player) }
      desk.press("b")
      desk.runScene()
      #expect(desk.text.contains("Not two."), "\(desk.text)")
      #expect(desk.text.contains("Last.") == isOnOnePage, "\(desk.text)")
    }
  }

  @Test func aPageDownThatComesWithTheAnswerDoesNotSkipIt() throws {
    var desk = try Desk(lesson: "L06")
    desk.press("b page-down")
    for _ in 0..<3_000 where desk.state.lesson?.phase == .running {
      desk.sleep(microseconds: 200_000)
      desk.frame()
    }
    var late = desk
    desk.press("page-down")
    #expect(desk.lines[0].contains("1/4") && desk.text.contains("Answer:"), "\(desk.text)")
    desk.press("page-down")
    #expect(desk.lines[0].contains("2/4"), "\(desk.text)")

    late.watch(seconds: 1)
    late.press("page-down")
    #expect(late.lines[0].contains("2/4"), "\(late.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func theLastScreenLeadsToTheNextLesson() throws {
    let lesson = try LessonLibrary.load("L06")
    var desk = try Desk(lesson: "L06", scene: lesson.scenes.count - 1)
    for _ in 0..<8 where desk.state.lesson?.phase != .summary { desk.runScene() }
    let next = try #require(lesson.next)
    #expect(desk.text.contains("Next lesson") && desk.text.contains(next.name), "\(desk.text)")
    desk.press("page-down")
    desk.settle()
    #expect(desk.state.lesson?.lesson.name == next.name)
  }

  @Test func longTextIsPagedOnASmallScreen() throws {
    var desk = try Desk(lesson: "L06", size: (60, 19))
    #expect(desk.text.contains("PgDn More") && !desk.text.contains("a) None"))
    desk.press("page-down")
    #expect(desk.text.contains("a) None") && desk.state.lesson?.phase == .intro)
  }

  @Test func everyViewOpensOnEtcdAlone() throws {
    var desk = try Desk(lesson: "L06")
    // Next would give the answer away, so it stays closed.
    for key in "123456780" {
      // Esc leads back to the scene's view if there is nothing to close.
      for keys in ["j enter", "w", "F", "tab l"] {
        desk.press("\(key) \(keys)")
        #expect(desk.state.screen.key == String(key))
        desk.press("esc")
      }
    }
  }

  @Test func leavingALessonReturnsToTheEarlierCluster() {
    var desk = Desk()
    #expect(desk.text.contains("I Tour"))
    desk.press("f")
    let before = desk.state.timeline.world.digest()
    desk.press("P")
    desk.type("L06")
    desk.press("enter")
    #expect(desk.lines[0].contains("Three members"))
    desk.press("P enter")
    #expect(desk.state.lesson == nil && desk.state.timeline.world.digest() == before)
  }
}
