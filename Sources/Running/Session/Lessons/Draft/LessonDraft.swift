import Basics
import Branching
import Engine
import FileAccess
import Inspection
import KubeAPI
import Lessons
import Manifests
import Scenarios
import SessionInterface

/// A session as a lesson for its author to read once, and to edit.
///
/// The session gives the commands. The lesson is then played, because its pods and its times differ a
/// little from the session's, and that run gives the scenes, their texts and their answers.
package struct LessonDraft {
  /// What the user has done, and where the scenes begin.
  package struct Source {
    let timeline: Timeline
    /// What came before is the first scene's setup.
    let openedAt: Tick?
    let bookmarks: [Bookmark]
    var typedLines: [TypedLine] = []
    var localCommands: [LocalCommand] = []
    var files: WorkstationFiles?

    package init(_ timeline: Timeline, openedAt: Tick?, bookmarks: [Bookmark] = []) {
      self.timeline = timeline
      self.openedAt = openedAt
      self.bookmarks = bookmarks
    }
  }

  package private(set) var text: String = ""
  /// What the lesson lacks or may do differently.
  package private(set) var omissions: [String] = []
  private let head: String
  private let session: Timeline

  private static let opening: String = """
    # A draft made by :lesson save. Read it once before you show it; `orrery manual writing-lessons` lists the fields.
    apiVersion: orrery/v1
    kind: Lesson

    """

  /// - Parameter pulse: called often, because the work takes seconds.
  package init(
    _ session: ClusterSession, name: String, asksQuestions: Bool = true, pulse: () -> Void = {}
  ) {
    var source = Source(
      session.timeline, openedAt: session.openedAt, bookmarks: session.bookmarksHere)
    source.typedLines = session.commands.typedLines
    source.localCommands = session.commands.localCommands(before: session.timeline)
    source.files = WorkstationFiles(
      own: session.workstationFiles, directory: session.timeline.loginSettings.directory,
      user: session.user)
    self.init(source, name: name, asksQuestions: asksQuestions, pulse: pulse)
  }

  package init(_ source: Source, name: String, asksQuestions: Bool = true, pulse: () -> Void = {}) {
    session = source.timeline
    let preamble = Recording(source.timeline.initialSpec).preamble(name: name).split(
      separator: "\n")
    let words = name.replacing("-", with: " ").replacing("_", with: " ")
    let uid = source.timeline.world.digest().hexadecimal
    head =
      Self.opening
      + "metadata: {name: \(name.lessonText), title: \(words.capitalisingFirst.lessonText), "
      + "uid: \(uid.quotedYAML)}\n"
      + preamble.drop { !$0.hasPrefix("cluster:") }.joined(separator: "\n") + "\nscenes:\n"
    var demonstration = Demonstration(source)
    let writer = SceneWriter(asksQuestions: asksQuestions, planted: source.timeline.world)
    var run = write(demonstration.acts, with: writer, pulse)
    while let failure = run.failure, let action = failure.action {
      demonstration.mend(action, in: failure.world)
      run = write(demonstration.acts, with: writer, pulse)
    }
    omissions = demonstration.omissions
    if run.failure != nil {
      omissions.append("a step still fails, which `orrery lesson FILE --check` shows")
    } else if demonstration.hasRequestSteps, let refusal = firstRefusal {
      omissions.append("a request is refused when it is repeated (\(refusal.message))")
    }
  }

  /// A `request` step does not read its answer, so a refusal does not fail its scene.
  private var firstRefusal: APIStatus? {
    guard let lesson = try? LessonReader.read(bytes: Array(text.utf8), file: "draft.yaml") else {
      return nil
    }
    var loader = SceneLoader(lesson)
    return try? loader.playModel(lesson.scenes.count - 1).world.user.unreadRefusals.first
  }

  /// Plays the acts without any text, writes their scenes from that run, and plays those. The
  /// explanations come last, so that they have the times of the finished lesson.
  private mutating func write(
    _ acts: [Demonstration.Act], with blank: SceneWriter, _ pulse: () -> Void
  ) -> DraftRun {
    var scenes = acts.map { DraftScene($0) }
    // A line in a shell may set a variable or write a file that a later act needs.
    for (index, act) in acts.dropLast().enumerated() {
      let lines = act.looks.map(\.step).filter { $0.text.hasPrefix("{ssh:") }
      scenes[index + 1].setup.insert(contentsOf: lines, at: 0)
    }
    var run = DraftRun(head: head, scenes: scenes, session: session, pulse: pulse)
    if run.failure == nil {
      var writer = blank
      scenes = zip(acts, run.played).flatMap { writer.scenes(of: $0, played: $1) }
      run = DraftRun(head: head, scenes: scenes, session: session, pulse: pulse)
    }
    while let failure = run.failure, failure.action == nil,
      scenes[failure.scene].question.take() != nil
    {
      run = DraftRun(head: head, scenes: scenes, session: session, pulse: pulse)
    }
    text =
      head
      + (run.failure == nil ? SceneText.explained(run, pulse: pulse) : run.scenes).map(\.text)
      .joined()
    return run
  }
}

extension String {
  var capitalisingFirst: String { prefix(1).uppercased() + dropFirst() }
}

extension SessionFiles {
  package static func savingNotice(_ path: String) -> String {
    "saving \(path): playing its scenes"
  }

  /// A lesson is there to be edited, so not even an earlier draft is replaced unasked.
  package func saveLesson(
    _ session: ClusterSession, to path: String, force: Bool, asksQuestions: Bool = true,
    pulse: () -> Void = {}
  ) -> (
    text: String, isProblem: Bool
  ) {
    do throws(FileProblem) {
      guard force || FileStatus(path)?.isRegular != true else {
        throw FileProblem(path, "the file exists", kind: .occupied)
      }
      let type = OutputType("a lesson", .mayHoldSecrets) { _ in false }
      let file = try OutputFile(path, as: type, force: force, inputs: inputPaths)
      let draft = LessonDraft(
        session, name: String(Paths.name(of: path).prefix { $0 != "." }),
        asksQuestions: asksQuestions, pulse: pulse)
      try file.write(draft.text)
      let note = draft.omissions.isEmpty ? "" : ", but " + draft.omissions.joined(separator: "; ")
      return ("written: \(path)\(note)", !draft.omissions.isEmpty)
    } catch {
      return (error.refusalLine, true)
    }
  }
}
