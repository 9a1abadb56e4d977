import Application
import ArgumentParser
import Basics
import Dashboard
import FileAccess
import Lessons
import Manifests
import Session

/// `orrery lessons`
struct LessonsCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "lessons", abstract: "List the built-in lessons.")

  @Option(
    help: ArgumentHelp("Write every lesson as a web page, with an index.", valueName: "folder"))
  var html: String?
  @Flag(help: "With --html: let a page replace any file.") var force: Bool = false

  func run() throws {
    if let html { return try writeCourse(to: html) }
    let progress = LessonProgress(in: .state)
    let lessons = try LessonLibrary.ids.map { try LessonLibrary.load($0) }
    let byLevel = Lesson.Level.allCases.map { level in (level, lessons.filter { $0.level == level })
    }
    print("For one class period")
    for id in LessonLibrary.oneDay {
      print(line(about: try LessonLibrary.load(id), progress))
    }
    print()
    for (level, group) in byLevel {
      print(level.title)
      for lesson in group { print(line(about: lesson, progress)) }
      print()
    }
    let next = byLevel.flatMap(\.1).first { progress[$0]?.isFinished != true }
    print(next.map { "Next: orrery lesson \($0.name)" } ?? "You have finished every lesson.")
  }

  private func writeCourse(to folder: String) throws {
    do { try OutputFile.createFolder(folder) } catch { Failure.badInput("--html \(error)") }
    let lessons = try LessonLibrary.ids.map { try LessonLibrary.load($0) }
    var picture = ""
    for lesson in lessons {
      try writePage(Paths.join(folder, lesson.pageName), force: force) {
        let page = try LessonPage(lesson)
        if lesson.id == LessonLibrary.tour { picture = page.lastPicture }
        return page.html(in: lessons)
      }
    }
    let lecture = try LessonLibrary.load(LessonLibrary.lecture)
    try writePage(Paths.join(folder, lecture.pageName), force: force) {
      try LessonPage(lecture).html()
    }
    try writePage(Paths.join(folder, "index.html"), force: force) {
      PageTemplate.index(of: lessons, lecture: lecture, picture: picture)
    }
  }

  private func line(about lesson: Lesson, _ progress: LessonProgress) -> String {
    let summary = progress.summary(of: lesson)
    let gap = String(repeating: " ", count: max(1, 6 - lesson.name.count))
    return lesson.name + gap + lesson.title + (lesson.minutes.map { " (\($0) min)" } ?? "")
      + (summary.isEmpty ? "" : "  [\(summary)]")
  }
}

/// `orrery lesson ID|FILE`
struct LessonCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "lesson", abstract: "Play a lesson, check it, or print its handout.",
    discussion: """
      PgDn goes forward, PgUp goes back, a to d choose a prediction, and :reset starts the scene again. \
      In a task, Ctrl-G gives a hint and Ctrl-X plays the solution.

      Exit code of --check: 0 if every checkpoint holds, 1 if one fails, 2 on bad input, 3 if \
      an invariant breaks. A focus that is not on the screen is a warning.
      """)

  @Argument(help: "An ID from `orrery lessons`, or a lesson file.") var lesson: String
  @Argument(help: "Your own application, for a lesson such as `failures`: files or a folder.")
  var manifests: [String] = []
  @OptionGroup(title: "Manifests") var manifestOptions: ManifestOptions
  @Flag(help: "Play the model solution without a screen.") var check: Bool = false
  @Flag(help: "With --check: print each scene's 80x24 screens.") var screens: Bool = false
  @Flag(help: "Show it to a room: a clicker steps through every scene, and nothing is graded.")
  var present: Bool = false
  @Flag(help: "Print a worksheet in Markdown.") var handout: Bool = false
  @Flag(help: "With --handout: add the answers and the notes.") var teacher: Bool = false
  @Option(help: ArgumentHelp("Write the lesson as one web page.", valueName: "file")) var html:
    String?
  @Flag(help: "With --html: let the page replace any file.") var force: Bool = false
  @Flag(help: "Print the lesson's YAML, as a start for your own.") var source: Bool = false
  @Option(help: "The random seed. Default: the lesson's own.") var seed: UInt64?
  @Option(help: "The scene to start at. Default: the one you reached last time.") var scene: Int?
  @Option(help: ArgumentHelp("Save predictions and actions for `orrery grade`.", valueName: "file"))
  var answers: String?
  @Flag(help: "Use the layout for projectors.") var big: Bool = false
  @OptionGroup(title: "Display") var display: DisplayOptions
  @Flag(help: "Serve the Kubernetes and etcd APIs, as `orrery serve` does.") var serve: Bool = false
  @OptionGroup(title: "Real clients") var gateway: GatewayOptions

  func validate() throws {
    let modes: Int = [check, handout, source, html != nil].count { $0 }
    guard modes <= 1 else {
      throw ValidationError("choose one of --check, --handout, --html and --source")
    }
    guard handout || !teacher else { throw ValidationError("--teacher needs --handout") }
    guard !present || answers == nil else {
      throw ValidationError("--present grades nothing, so it takes no --answers")
    }
    guard !present || !handout && !source else {
      throw ValidationError("--present does not apply to --handout and --source")
    }
    guard check || !screens else { throw ValidationError("--screens needs --check") }
    guard modes == 0 || !serve else {
      throw ValidationError("--serve applies only to a lesson played on screen")
    }
    guard modes == 0 || (answers == nil && scene == nil && display.cast == nil) else {
      throw ValidationError("--answers, --scene and --cast apply only to a lesson played on screen")
    }
  }

  func run() throws {
    var lesson = lesson
    do {
      if !manifests.isEmpty {
        lesson = try OwnApplication(manifests, manifestOptions).lessonFile(from: lesson)
      }
      if source {
        let text: String = TextDecoding.text(try LessonLibrary.source(lesson))
        return print(text.escapingControls, terminator: "")
      }
      var loaded: Lesson = try LessonLibrary.load(lesson) {
        Console.disclose($0, asksFirst: !check && !handout && html == nil)
      }
      loaded.seed = seed
      if loaded.isBuiltIn, self.lesson == loaded.id { loaded.typedName = self.lesson }
      if present { loaded = loaded.presented }
      if handout {
        let text = try export(loaded).handout(isForTeacher: teacher, pictures: PrintedStage())
        return print(text.escapingControls)
      }
      if let html {
        return try writePage(html, force: force) { try LessonPage(export(loaded)).html() }
      }
      guard check else { return try play(loaded) }
      let result: LessonCheck = try LessonCheck.onScreen(loaded, printsScreens: screens)
      for line in result.lines { print(line.escapingControls) }
      if !result.passed { throw ExitCode(result.brokeInvariant ? 3 : 1) }
    } catch let problem as ManifestProblem {
      Failure.badInput(problem.description)
    }
  }

  private func export(_ lesson: Lesson) -> LessonExport {
    let export = LessonExport(lesson)
    for warning in export.warnings { Failure.warn("warning: " + warning) }
    return export
  }

  private func play(_ lesson: Lesson) throws {
    let first: Int = scene ?? 1
    guard (1...lesson.scenes.count).contains(first) else {
      Failure.badInput("--scene \(first): expected a number from 1 to \(lesson.scenes.count)")
    }
    let place: LessonStart.Place = scene.map { .scene($0 - 1) } ?? .usual
    let opening: LessonOpening
    do { opening = try LessonOpening(lesson, at: place, answers: answers) } catch {
      Failure.badInput("\(error)")
    }
    Console.attachKeyboard()
    var dashboard: DashboardCommand = try DashboardCommand.parse([])
    dashboard.big = big
    dashboard.display = display
    dashboard.serve = serve
    dashboard.gateway = gateway
    dashboard.run(lesson: opening)
  }
}

/// Refuses a file of the user's before it makes the page, which takes a while.
private func writePage(_ path: String, force: Bool, _ text: () throws -> String) throws {
  let type = OutputType("a lesson's web page", .none) { PageTemplate.isOwn($0) }
  var outputs = OutputPaths(force: force)
  outputs.claim("--html", path, as: type)?.writeOrExit(try text())
  print("written: \(path)")
}
