import FileAccess
import Foundation
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Lessons
@testable import Screens
@testable import Session

/// What the lecture draws large, and how a speaker gets through any lesson.
@Suite(.enabled(if: Repository.playsLongTests)) struct CloseUpTests {
  private func desk(_ lesson: Lesson, scene: Int = 0, size: (Int, Int) = (80, 24)) throws -> Desk {
    let player = try LessonPlayer(lesson, scene: scene)
    var desk = Desk(cold: Desk.options, overview: .picture)
    (desk.width, desk.height) = size
    desk.loop.edit { $0.play(player) }
    desk.reading = 0
    desk.frame()
    return desk
  }

  private var lecture: Lesson { get throws { try LessonLibrary.load(LessonLibrary.lecture) } }

  private func own(_ scene: String) throws -> Lesson {
    let text = """
      apiVersion: orrery/v1
      kind: Lesson
      metadata: {name: own, title: Own, beats: true}
      cluster: {masters: 1, workers: 1}
      scenes: [{title: One, say: Look., \(scene)}]
      """
    return try LessonReader.read(bytes: Array(text.utf8), file: "own.yaml")
  }

  @Test(arguments: [
    (1, 1, ["kind: Deployment", "image: nginx"]), (1, 3, ["spec.replicas", "1 → 2"]),
    (1, 5, ["placed"]), (2, 2, ["authorization ✓"]), (2, 4, ["admission ✓", "201 Created"]),
    (2, 8, ["Answer:", "validation ✗", "422 Invalid"]),
    (4, 3, ["holder  master-", "expires in"]), (5, 2, ["do not match", "fits"]),
    (5, 3, ["score 3", "nodeName      none"]), (5, 4, ["nodeName      none → worker-3"]),
    (6, 2, ["3 → 2", "marks NotReady"]), (6, 3, ["requests 100% ok", "worker-2 silent"]),
    (6, 6, ["creates a pod", "deletes the pod"]), (7, 2, ["web  10.244.3.3", "true → false"]),
    (8, 3, ["I am system:serviceaccount:shop:default", "worker-1"]),
    (9, 3, ["none → 203.0.113.1", "1 load balancer"]),
    (11, 2, ["proxy is stopped", "1 stale", "users ▶"]), (12, 3, ["discarded", "/color=green"]),
    (13, 4, ["etcdutl snapshot restore", "Deployment blog is gone"]),
    (14, 7, ["2 votes of 3", "term 3 begins"]), (14, 8, ["Answer:", "put /note"]),
    (15, 2, ["kubectl is down", "kubectl works"]), (16, 1, ["requests fail in a minute", "0% ok"]),
    (16, 2, ["web cannot start"]),
  ])
  func aBeatDrawsWhatItSays(scene: Int, beat: Int, texts: [String]) throws {
    var desk = try desk(lecture, scene: scene - 1)
    #expect(!texts.allSatisfy(desk.text.contains) || scene == 4, "\(desk.text)")
    for _ in 0..<beat { desk.press("right") }
    desk.frame()
    #expect(texts.allSatisfy(desk.text.contains), "\(desk.text)")
  }

  @Test func noBeatBringsMoreThanTwoNewTerms() throws {
    var known: [Glossary.Term] = []
    for scene in try lecture.scenes {
      known += Glossary.terms(in: scene.openingText, among: Glossary.all)
      for index in 0..<Scene.Beat.most {
        let caption = scene.writtenCaption(ofBeat: index) ?? ""
        let new = Glossary.terms(in: caption, among: Glossary.all).filter { !known.contains($0) }
        #expect(new.count <= 2, "\(caption)")
        known += new
      }
      known += Glossary.terms(in: scene.explanation, among: Glossary.all)
    }
  }

  @Test func aCardHasAnyKindAndFieldButNoSecretsValue() throws {
    var desk = try desk(
      own(
        """
        stage: [], run: [{kubectl: create secret generic key --from-literal=word=marzipan},
        {kubectl: label secret key example.com/team=red}], beats: [{command: create}, {command: label}],
        cards: [{kind: secret, name: key, fields: {team: metadata.labels.example.com/team, data: data}}]
        """.replacing("\n", with: " ")))
    #expect(desk.text.contains("no Secret key"), "\(desk.text)")
    desk.press("page-down page-down")
    #expect(desk.text.contains("none → red") && desk.text.contains("word=(hidden)"), "\(desk.text)")
  }

  @Test(arguments: [
    ("cards: [{kind: pod}]", "expected a stage"),
    ("stage: [], cards: [{kind: pod, selector: 'a in'}]", "expected a label selector"),
    ("summary: [{part: a, job: b, without: c, check: d}]", "expected the name of a check"),
  ])
  func aMistakeInASceneGetsOneLine(scene: String, words: String) {
    #expect { try own(scene) } throws: { "\($0)".contains(words) }
  }

  @Test(arguments: ["w", "F", ": g e t", "? ?", "ctrl-k", "$ l s", "4 /"])
  func pageDownGoesOnWhateverIsOpen(keys: String) throws {
    var desk = try desk(lecture)
    desk.press("page-down")
    for key in keys.split(separator: " ") {
      desk.press(String(key))
      desk.settle()
    }
    desk.press("page-down")
    #expect(desk.session.beat?.number == 2, "\(desk.text)")
    #expect(
      desk.state.overlays.isEmpty && desk.state.prompt == nil && !desk.state.status.isShellOpen)
    desk.press("left")
    #expect(desk.session.beat?.number == 1 && desk.text.contains("P Scenes"), "\(desk.text)")
  }

  @Test(arguments: Repository.sweep(LessonLibrary.ids, takingEvery: 10))
  func pageDownTakesAPresentedLessonToItsEnd(id: String) throws {
    let lesson = try LessonLibrary.load(id).presented
    var desk = try desk(lesson)
    for _ in 0..<20 * lesson.scenes.count where desk.state.lesson?.phase != .summary {
      desk.press("page-down")
    }
    desk.press("page-down")
    #expect(desk.state.lesson?.phase == .summary, "\(desk.text)")
    #expect(desk.state.lesson?.lesson.id == id && desk.session.lessonProgress.text.isEmpty)
  }

  @Test func aRefusedCallOfTheSpeakersFillsThePanelOfChecks() throws {
    var desk = try desk(lecture, scene: 1)
    desk.command("get pods --as=guest")
    desk.frame()
    #expect(desk.text.contains("authorization ✗") && desk.text.contains("403"), "\(desk.text)")
    #expect(desk.state.overlays.isEmpty && desk.text.contains("orbidden"), "\(desk.text)")
  }

  @Test func aMemberKeepsItsSeatWhoeverLeads() throws {
    for members in 4...7 {
      let area = Rect(x: 0, y: 0, width: 78, height: 14)
      let layouts = (0..<members).map { RaftLayout(members: members, leader: $0, in: area) }
      #expect(layouts.allSatisfy { $0.cards == layouts[0].cards })
      for (leader, layout) in layouts.enumerated() {
        for other in 0..<members where other != leader {
          // A wire that passed behind a third card would have a gap.
          let wire = layout.wire(from: leader, to: other)
          #expect(
            zip(wire, wire.dropFirst()).allSatisfy { abs($0.x - $1.x) + abs($0.y - $1.y) == 1 })
        }
      }
    }
  }

  @Test func theSpeakersWindowFollowsTheProjector() throws {
    let home = try TemporaryFolder()
    let state = PrivateFolder(home.url.path)
    var writer = CueWriter(in: state)
    var desk = try desk(lecture, scene: 3)
    let window = SpeakersWindow(themeName: "dark", themes: [], depth: .trueColor, isAscii: false)
    func shown() -> String {
      let cue = SpeakersCue(in: state)
      return window.draw(cue, now: (cue?.startedAt ?? 0) + 65, width: 80, height: 24).runningText
    }
    desk.press("page-down")
    writer.update(desk.session)
    for words in ["beat 1 of 4", "Clock 1:05", "loses power", "b) After about 20", "node/lb-1"] {
      #expect(shown().contains(words), "\(shown())")
    }
    writer.update(nil)
    #expect(shown().contains("No lesson is being presented"))
    withExtendedLifetime(home) {}
  }

  @Test func theHandoutHasEachPictureWithItsQuestionAndConclusion() throws {
    let handout = try LessonExport(lecture).handout(isForTeacher: false, pictures: PrintedStage())
    let pictures = handout.matches(of: /data:image\/svg\+xml;base64,(\S+)/).map {
      String(decoding: Data(base64Encoded: String($0.1)) ?? Data(), as: UTF8.self)
    }
    // The last scene has its table instead.
    #expect(Set(pictures).count == 15 && pictures.allSatisfy { $0.contains("</svg>") })
    #expect(pictures[4].contains("worker-3") && handout.contains("filters, scores and binds"))
    let (notes, answers) = (handout.prefix { $0 != "[" }, handout.split(separator: "## Answers"))
    #expect(notes.contains("called nodes") && answers.count == 2)
    #expect(answers[1].contains("b) Nothing new at all") && answers[0].contains("*kubelet:*"))
    #expect(
      handout.ranges(of: "\na) ").count == (try lecture.scenes.count { $0.prediction != nil }))
  }

  @Test func textStaysTextAcrossLines() {
    #expect(Markdown.text("![a\nb](c.png)") == "![a\nb\\](c.png)")
    #expect(Markdown.text("\u{1B} a]") == "\\^[ a]")
    #expect(Markdown.text("$a\nb$") == "\\$a\nb\\$")
  }

  @Test func newAnswersGetColumnsUnderTheirNameAndStoredOnesKeepTheirs() throws {
    func header(_ sheets: [AnswerSheet]) throws -> String {
      let books = try sheets.map { sheet in
        let earlier = try EarlierEdition(rawValue: sheet.lessonID)?.lessonToGrade()
        var book = Gradebook(try earlier ?? LessonLibrary.load(sheet.lessonFile))
        _ = try book.grade(AnswerSheet(bytes: Array(sheet.text.utf8), file: "a"), file: "a")
        return book
      }
      return GradeTable(books).csv[0]
    }
    func stored(_ id: String) throws -> AnswerSheet {
      try AnswerSheet(
        bytes: Array((AnswerSheet.header + "lesson: \(id)\nscenes: []").utf8), file: "a")
    }
    let new = AnswerSheet(try lecture)
    #expect(try header([new]).contains("\"architecture right"))
    #expect(try header([stored("architecture2")]).contains("\"architecture2 right"))
    #expect(try header([stored("tour3")]).contains("\"tour3 right"))
    let both = try header([stored("architecture"), new])
    #expect(both.contains("\"architecture right") && both.contains("\"architecture3 right"))

  }

  /// The overview and one frame of each scene, too small to read. `RECORD=1` writes it.
  @Test func theManualsSheetOfScenesIsCurrent() throws {
    let (width, height, columns) = (100, 30, 3)
    let theme = DashboardLoop.theme("dark", [], .trueColor, false)
    let loader = SceneLoader(try lecture)
    var shapes = ""
    var pictures: Set<String> = []
    let overview = Desk(picture: (width, height))
    let scenes = try lecture.scenes.indices.map {
      PrintedStage.app(
        atPrintedBeatOf: try LessonPlayer(loader, scene: $0), size: (width, height)
      ).state
    }
    for (index, var state) in (scenes + [overview.state]).enumerated() {
      let outline = Self.outline(of: state.settledFrame(theme: theme).buffer)
      pictures.insert(outline)
      let (x, y) = (index % columns * (width + 4) + 2, index / columns * (2 * height + 4) + 2)
      shapes += "<g transform=\"translate(\(x) \(y))\">\(outline)</g>\n"
    }
    #expect(pictures.count == 17)
    let rows = (pictures.count + columns - 1) / columns
    let box = "0 0 \(columns * (width + 4)) \(rows * (2 * height + 4))"
    let svg =
      "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"\(box)\" shape-rendering=\"crispEdges\">\n"
      + shapes + "</svg>\n"
    Golden.expect(svg, in: "Sources/Manual/scenes.svg", #_sourceLocation)
  }

  /// The grounds as they are, and each word as a stroke.
  private static func outline(of buffer: CellBuffer) -> String {
    var grounds: [UInt32: String] = [:]
    var words: [UInt32: String] = [:]
    for y in 0..<buffer.height {
      func add(_ colour: (Cell) -> UInt32?, to paths: inout [UInt32: String]) {
        var start = 0
        for x in 1...buffer.width
        where x == buffer.width || colour(buffer[x, y]) != colour(buffer[start, y]) {
          if let own = colour(buffer[start, y]) {
            paths[own, default: ""] += "M\(start) \(2 * y + 1)h\(x - start)"
          }
          start = x
        }
      }
      add({ $0.background.rgbValue }, to: &grounds)
      add({ $0.scalar == 0x20 ? nil : $0.foreground.rgbValue }, to: &words)
    }
    return [(grounds, "2"), (words, ".6")].flatMap { paths, width in
      paths.sorted { $0.key < $1.key }.map { colour, path in
        "<path stroke=\"#\(String(format: "%06x", colour))\" stroke-width=\"\(width)\" d=\"\(path)\"/>"
      }
    }.joined()
  }
}
