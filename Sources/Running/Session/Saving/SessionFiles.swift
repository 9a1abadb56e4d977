import Engine
import FileAccess
import Lessons

/// The files that keep a session's work: the saved run, and the recording if one was asked for.
public struct SessionFiles {
  public var run: RunPart?
  /// The files that the session was opened with, which no output may replace.
  public var inputPaths: [String] = []
  public var drillResults: DrillResultsFile?
  public var drill: DrillPart?
  package var progress: ProgressPart?
  public var answers: AnswersFile?
  public var lastLesson: LastLessonPart?
  public var cueWriter: CueWriter?
  private var recorder: SessionRecorder?
  private var lessons: LessonPart? = LessonPart()
  private var saver: Saver = Saver()

  public init() {}

  public var recordingPath: String? { recorder?.path }
  public var isSaved: Bool { run?.isBegun == true && !saver.hasFailed(RunPart.self) }

  /// Whether `update` has to be called again soon, although nothing happens.
  package var isIndexBehind: Bool {
    run?.isIndexBehind == true && !saver.hasFailed(RunPart.self)
      || lessons?.isIndexBehind == true && !saver.hasFailed(LessonPart.self)
  }

  package var isLessonSaved: Bool { lessons?.isBegun == true && !saver.hasFailed(LessonPart.self) }

  /// While they are in a hurry, new inputs are only appended, and nothing waits for the disk.
  package mutating func setHurry(_ isInHurry: Bool) {
    run?.isInHurry = isInHurry
    lessons?.isInHurry = isInHurry
  }

  private var isDrillSaved: Bool { drill?.isBegun == true && !saver.hasFailed(DrillPart.self) }
  /// Whether work that should be in the state folder is not.
  package var hasFailed: Bool { saver.hasFailed }

  /// - Parameter found: how many inputs the file has already.
  public mutating func record(to file: OutputFile, found: Int = 0) throws(FileProblem) {
    recorder = SessionRecorder(try file.open(), found: found)
  }

  /// The command `record FILE`, or `record off` for an empty path. Returns the line to show.
  package mutating func record(_ session: ClusterSession, to path: String, force: Bool)
    -> (text: String, isProblem: Bool)
  {
    let old = recordingPath
    guard !path.isEmpty || old != nil else { return ("no recording is running", true) }
    do throws(FileProblem) {
      // A refused path must not end the running recording, but its own file is locked until then.
      if old.map(Paths.canonical) == Paths.canonical(path) { try endRecording(session) }
      let file =
        path.isEmpty ? nil : try OutputFile(path, as: .recording, force: force, inputs: inputPaths)
      try endRecording(session)
      guard let file else {
        return ("the recording is in \(old ?? ""): `orrery run` replays it", false)
      }
      try record(to: file)
    } catch {
      return (error.refusalLine, true)
    }
    let problem = update(session)
    return (problem ?? "recording to \(path): `:record off` stops it", problem != nil)
  }

  /// The command `save NAME`. Returns the line to show.
  package mutating func save(_ session: ClusterSession, as name: String)
    -> (text: String, isProblem: Bool)
  {
    guard !session.isLessonCluster else {
      return ("a lesson or drill is not saved as a run, but always and by itself", true)
    }
    guard name.wholeMatch(of: /[\p{L}\p{N}][\p{L}\p{N}._-]{0,39}/) != nil else {
      return ("save NAME: up to 40 letters, digits, dots and hyphens", true)
    }
    guard run != nil else { return ("this session is not saved", true) }
    do throws(FileProblem) { try run?.keep(session, as: name) } catch {
      return ("not saved: " + error.reasonFirst, true)
    }
    return ("saved; `orrery --resume \(name)` opens it", false)
  }

  /// Writes the new inputs. Returns a problem the first time that it occurs.
  public mutating func update(_ session: ClusterSession) -> String? {
    cueWriter?.update(session)
    let own = session.outsideLesson
    let problems =
      [saver.save(&run, of: own), saver.save(&drill, of: own), saver.save(&answers, of: session)]
      + saveLesson(of: session)
    let hasRun = isSaved
    let others = [
      drillResults?.update(own.drill?.results ?? []),
      recorder?.update(own.timeline, isSaved: hasRun),
    ]
    let text = (problems + others).compactMap(\.self).joined(separator: "; ")
    return text.isEmpty ? nil : text
  }

  /// Completes the files. Returns what to tell the user, and an error if work is lost.
  public mutating func finish(_ session: ClusterSession) -> (notes: [String], error: String?) {
    var session = session
    var notes = session.takeWrites(hasFailed: true).map(\.text)
    session.files.interruptDownloads(of: session.timeline)
    cueWriter?.update(nil)
    let lostAnswers = saver.save(&answers, of: session, isFinal: true)
    notes += saveLesson(of: session, isFinal: true).compactMap(\.self)
    if isLessonSaved, let player = session.lesson, !player.isOver, !player.lesson.isPresented,
      let command = session.savedWork.lessons?.command(for: player.lesson)
    {
      notes.append("this lesson is saved; continue it with: " + command)
    }
    var own = session.outsideLesson
    own.settleDrill()
    if let player: DrillPlayer = own.drill {
      if player.isExam, !player.isSealed || !isDrillSaved { notes += player.score }
      let problems = [
        drillResults?.update(player.finalResults, isFinal: true),
        saver.save(&drill, of: own, isFinal: true),
      ]
      if isDrillSaved {
        let what = player.isExam ? "exam" : "drill"
        notes.append("this \(what) is saved; continue it with: orrery drill --resume")
      }
      if case let problem?? = problems.first(where: { $0 != nil }) { return (notes, problem) }
    }
    let unsaved = saver.save(&run, of: own, isFinal: true)
    if let path = recordingPath, own.hasBranches {
      notes.append(
        "\(path) holds only \(own.timeline.branch.name)"
          + (isSaved ? "; the saved run has all \(own.timeline.branchCount) branches" : ""))
    }
    notes += (recorder?.copies ?? []).map { "what the recording held before is kept as " + $0 }
    // A whole recording holds the work too.
    let isRecorded = recordingPath != nil && !own.hasBranches
    do throws(FileProblem) { try endRecording(session) } catch {
      return (notes + [unsaved].compactMap { $0 }, "the recording is incomplete: \(error)")
    }
    guard isRecorded || lostAnswers != nil else { return (notes, unsaved) }
    return (notes + [unsaved].compactMap { $0 }, lostAnswers)
  }

  private mutating func saveLesson(of session: ClusterSession, isFinal: Bool = false) -> [String?] {
    let hasSavedRun = isSaved
    let areAnswersSaved = !saver.hasFailed(AnswersFile.self)
    lastLesson?.hasSavedRun = hasSavedRun
    lessons?.areAnswersSaved = areAnswersSaved
    return [
      saver.save(&lessons, of: session, isFinal: isFinal),
      saver.save(&progress, of: session, isFinal: isFinal),
      saver.save(&lastLesson, of: session, isFinal: isFinal),
    ]
  }

  private mutating func endRecording(_ session: ClusterSession) throws(FileProblem) {
    let isSaved = isSaved
    try recorder?.finish(session.outsideLesson.timeline, isSaved: isSaved)
    recorder = nil
  }
}

extension FileProblem {
  /// Why an output was refused, for the status line.
  package var refusalLine: String {
    "\(kind == .occupied ? "needs --force" : "not written"): \(reasonFirst)"
  }
}
