import FileAccess
import Foundation
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Lessons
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
    (1, 4, ["placed"]), (2, 2, ["Who asks? ✓", "Is it valid? ✗"]), (2, 3, ["Is it valid? ✗"]),
    (4, 3, ["holder  master-", "expires in"]), (5, 2, ["nodeName      none → worker-3"]),
    (6, 2, ["has    3 → 2"]), (7, 2, ["10.244.2.2", "true → false"]),
    (8, 3, ["I am system:serviceaccount:shop:default"]), (9, 3, ["none → 203.0.113.1"]),
    (11, 2, ["proxy is stopped", "1 stale"]), (12, 3, ["discarded", "/color=green"]),
    (13, 4, ["etcdutl snapshot restore", "Deployment blog is gone"]), (14, 7, ["2 votes of 3"]),
    (15, 2, ["kubectl is down", "kubectl works"]), (16, 1, ["requests fail in a minute", "0% ok"]),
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

  @Test(arguments: Repository.sweep(Array(0..<16), takingEvery: 4))
  func eachWhatIfWorksAsWritten(index: Int) throws {
    var result = try desk(lecture, scene: index, size: (120, 36))
    while result.state.lesson?.phase != .result { result.press("page-down") }
    for whatIf in try lecture.scenes[index].whatIfs {
      var desk = result
      for match in whatIf.matches(of: /\s:(.+?)(?=,? and (?:then )?:|, and press|\.$)/) {
        let isRefused = desk.refuses(String(match.1))
        #expect(!isRefused, "\(whatIf)\n\(desk.text)")
      }
    }
  }

  @Test(arguments: ["fail node/worker-9", "get pod nobody", "ssh master-1 ls /nowhere", "hael"])
  func aWhatIfThatDoesNotWorkIsNoticed(line: String) throws {
    var desk = try desk(lecture, size: (120, 36))
    let isRefused = desk.refuses(line)
    #expect(isRefused, "\(desk.text)")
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
    #expect(pictures[4].contains("worker-3") && handout.contains("filters, scores and writes"))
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

extension Desk {
  /// Whether the line is wrong in itself. A command may still fail because of the scene's fault.
  fileprivate mutating func refuses(_ line: String) -> Bool {
    loop.edit { $0.state.overlays = [] }
    let started = session.jobs.count
    command(line)
    guard session.jobs.count > started else {
      return [.warn, .error].contains(state.notice?.role) || state.overlays.last is MessageSheet
    }
    let output = session.command?.text.lowercased() ?? ""
    return output.contains(/usage:|no such|unknown (flag|command)|not found/)
  }
}
