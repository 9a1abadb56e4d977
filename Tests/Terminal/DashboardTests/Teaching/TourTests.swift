import Engine
import Lessons
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard

/// The textbook's statements about the architecture must be seen, and not only told.
@Suite struct TourTests {
  private func desk(at title: String, size: (Int, Int) = (80, 24)) throws -> Desk {
    let tour = try LessonLibrary.load(LessonLibrary.tour)
    let scene = try #require(tour.scenes.firstIndex { $0.title == title })
    let player = try LessonPlayer(builtIn: LessonLibrary.tour, scene: scene)
    var desk = Desk(cold: Desk.options, overview: .picture)
    (desk.width, desk.height) = size
    desk.loop.edit { $0.play(player) }
    desk.reading = 0
    desk.frame()
    return desk
  }

  private func picture(_ desk: Desk) -> String {
    desk.lines.drop { !$0.contains(/^ \S+ (PAUSE|GUIDED|RUN)/) }.dropLast().joined(separator: "\n")
  }

  /// Each list of signs is in one frame, and the frames come in this order.
  @Test(
    .looksAhead, .enabled(if: Repository.playsLongTests),
    arguments: [
      ("The kubelet", [["kubelet", "runtime", "1 restart"], ["2 restarts"]]),
      ("etcd", [["etcd", "│"], ["etcd is stopped", "API server not ready"]]),
      ("The scheduler", [["waiting for a node"], ["tainted", "wrong labels"]]),
      ("The worker dies again", [["♥"], ["NotReady"], ["want 4, ready 4"]]),
      ("A Service", [["Deployment"], ["3 endpoints", "─▶ ■ web-"]]),
      ("Reaching it from outside", [["0 load balancers"], ["1 load balancer"]]),
      ("An election", [["Raft", "LEADER", "follower"], ["OFF", "LEADER"]]),
    ])
  func aStatementIsSeen(scene: String, signs: [[String]]) throws {
    var desk = try desk(at: scene)
    var all = [picture(desk)]
    while desk.state.lesson?.hasHintsLeft == true { desk.press("ctrl-g") }
    desk.press(desk.state.lesson?.isSolving == true ? "ctrl-x y" : "page-down")
    for _ in 0..<500 where desk.state.lesson?.phase == .running {
      desk.sleep(microseconds: 400_000)
      desk.frame()
      if all.last != picture(desk) { all.append(picture(desk)) }
    }
    var rest = all[...]
    for group in signs {
      rest = rest.drop { picture in !group.allSatisfy(picture.contains) }
      try #require(!rest.isEmpty, "\(group) is in none of\n\(all.joined(separator: "\n\n"))")
    }
  }

  /// Each sentence is said in slow motion, and they come in this order.
  @Test(
    .looksAhead, .enabled(if: Repository.playsLongTests),
    arguments: [
      ("The API server checks", ["REST call: POST", "who asks", "may", "it does not|is invalid"]),
      ("The address outlives its pods", ["address of the Service", "kube-proxy", "answers"]),
      ("The master dies", ["address of the Service", "has passed no master"]),
      (
        "One write, step by step",
        ["through the leader", "tells the leader", "2 of 3", "is stored"]
      ),
      ("The quorum", ["through the leader", "stops at the leader"]),
      ("An election", ["heard from no leader", "votes for itself", "is the leader"]),
      (
        "Reaching it from outside",
        ["cloud controller asks the cloud", "load balancer at", "answers"]
      ),
      ("A pod uses its token", ["in the pod app", "token names", "may not"]),
    ])
  func aClaimIsShown(scene: String, sentences: [String]) throws {
    var play = ScenePlay(try #require(desk(at: scene).state.lesson), size: (80, 24))
    var captions: [String] = []
    play.play { _, caption in captions.append(caption) }
    var rest = captions[...]
    for sentence in sentences {
      let pattern = try Regex(sentence)
      rest = rest.drop { !$0.contains(pattern) }
      try #require(!rest.isEmpty, "\(sentence) is not in \(captions)")
    }
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aBeginnersCaptionWithAnUnknownTermIsFound()
    throws
  {
    func warnings(level: String, say: String) throws -> [String] {
      let text = """
        apiVersion: orrery/v1
        kind: Lesson
        metadata: {name: a, title: A, level: \(level)}
        cluster: {masters: 1, workers: 1}
        scenes:
          - title: T
            say: \(say)
            run: [{kubectl: create job once --image=busybox -- true}, {wait: 10s}]
        """
      let lesson = try LessonReader.read(bytes: Array(text.utf8), file: "a.yaml")
      let check = try LessonCheck.onScreen(lesson)
      #expect(check.passed)
      return check.lines.filter { $0.contains("WARN") && $0.contains("uses the term \"Job\"") }
    }
    #expect(try warnings(level: "beginner", say: "Look.").count == 1)
    #expect(try warnings(level: "beginner", say: "This is a [[Job]].") == [])
    #expect(try warnings(level: "advanced", say: "Look.") == [])
  }

  @Test(.looksAhead) func theFirstSceneHasOneMachineAndOneKeyShowsTheRest() throws {
    var desk = try desk(at: "A container crashes")
    expectGolden(desk.text, "tour-first-80x24")
    #expect(!desk.text.contains("master") && !desk.text.contains("kubelet"))
    desk.press("?")
    #expect(desk.text.contains("runtime: The program on each node"), "\(desk.text)")
    desk.press("esc ctrl-t")
    #expect(desk.text.contains("master-1") && desk.text.contains("NOW"), "\(desk.text)")
  }

  @Test(.looksAhead) func aStageFitsAPhone() throws {
    let desk = try desk(at: "A manifest", size: (44, 40))
    expectGolden(desk.text, "tour-phone-44x40")
    #expect(desk.text.contains("worker-2") && desk.text.contains("API server"))
  }

  private func explainedWords(_ desk: Desk) throws -> [String] {
    var desk = desk
    desk.press("K")
    let words = try #require(desk.state.overlays.last as? WordsSheet)
    return words.sheet.lines.compactMap { $0.runs.first?.text }
  }

  @Test func onlyTheDashboardExplainsAllOfOrrerysOwnWords() throws {
    let onDashboard = try explainedWords(Desk())
    #expect(onDashboard.contains("etcd: "))
    #expect(Set(onDashboard).isSuperset(of: Glossary.ownTerms.map { $0.name + ": " }))
    let inLesson = try explainedWords(desk(at: "A container crashes"))
    #expect(inLesson.contains("runtime: "))
    #expect(Set(inLesson).isDisjoint(with: ["lane: ", "degraded: "]))
  }

  @Test func aClickExplainsAWord() throws {
    var desk = try desk(at: "The kubelet")
    let row = try #require(desk.lines.firstIndex { $0.contains("That something is the kubelet") })
    let point = Point(x: " That something is the k".count, y: row)
    #expect(
      Words(on: desk.state).meaning(at: point)?.hasPrefix("kubelet: Kubernetes' agent") == true)
    desk.frame(keys: [.mouse(MouseEvent(.press, at: point))])
    #expect(desk.text.contains("kubelet: Kubernetes' agent"), "\(desk.text)")
  }

  @Test(
    .looksAhead, .enabled(if: Repository.playsLongTests),
    arguments: [
      ("A worker dies", "f"), ("Three masters", "f"), ("An election", "f"),
      ("One scheduler at a time", "f"),
    ])
  func aMachineIsFailedByKey(scene: String, keys: String) throws {
    var desk = try desk(at: scene)
    desk.press(keys)
    desk.settle()
    let player = try #require(desk.state.lesson)
    #expect(player.solved.contains(player.index), "\(desk.text)")
  }

  @Test func anOpenQuestionHidesEveryForecast() throws {
    var desk = Desk(cold: Desk.options, overview: .picture)
    let player = try LessonPlayer(builtIn: "L03", scene: 1)
    desk.loop.edit { $0.play(player) }
    desk.press("ctrl-t")
    #expect(!desk.text.contains("NotReady") && !desk.text.contains("can lose"), "\(desk.text)")
    desk.press("9")
    #expect(desk.state.screen == .overview && desk.text.contains("give the answer away"))
  }
}
