import Basics
import Branching
import Engine
import FileAccess
import Lessons
import Scenarios

/// A part of saved work that could not be opened, and why.
enum WorkLoss: Equatable, Sendable {
  case branch(String)
  /// An input of another engine revision that fails on this one.
  case input(String)

  var text: String {
    switch self {
    case .branch(let text), .input(let text): text
    }
  }
}

/// The recording of a branch, which grows with its inputs.
private struct BranchText: Sendable {
  private(set) var text: String
  private var recording: Recording
  private var count: Int = 0

  init(_ spec: ClusterSpec) {
    recording = Recording(spec)
    text = recording.header(name: "class")
  }

  mutating func catchUp(with inputs: [Timeline.Recorded]) {
    for input in inputs.dropFirst(count) { text += recording.step(input) }
    count = inputs.count
  }
}

/// What is saved beside the timeline's inputs: where its branches start, and how far the learner is.
struct SavedWork: Sendable {
  private(set) var progress: LessonProgress = LessonProgress()
  /// The learner's answers, as of when each lesson was last left.
  private(set) var answerSheets: [AnswerSheet] = []
  /// Whether they are kept for grading. If so, they alone say which tasks are solved.
  private(set) var keepsAnswers: Bool = false
  var visits: SceneVisits = SceneVisits()
  /// Where lessons are saved. Nil if they last only as long as the session, or if a class saves them.
  private(set) var lessons: SavedLessons?
  /// Those of the lessons that this session has opened.
  private(set) var lessonFolders: [LessonFolder] = []
  /// Changes whenever another timeline takes the place of the session's.
  private(set) var timelineNumber: Int = 0
  /// Whether the timeline starts at a scene or a drill, and so lacks the inputs since power-on.
  private(set) var isLessonCluster: Bool = false
  /// The inputs between the origin and the timeline's own start.
  private(set) var earlierInputs: [Timeline.Recorded] = []
  /// Where the branches start that do not start at power-on.
  private var origins: [BranchID: Origin] = [:]
  private var texts: [BranchID: BranchText] = [:]
  /// Where the dormant branches are.
  var branchStore: BranchStore?
  /// What could not be opened, until someone has taken note.
  private var losses: [WorkLoss] = []

  /// Takes over what belongs to the learner, and not to the cluster that is being left.
  mutating func succeed(_ earlier: SavedWork) {
    takeLearner(from: earlier)
    timelineNumber = earlier.timelineNumber + 1
    losses = earlier.losses + losses.filter { !earlier.losses.contains($0) }
  }

  // MARK: The learner

  mutating func takeLearner(from other: SavedWork) {
    progress = other.progress
    answerSheets = other.answerSheets
    keepsAnswers = other.keepsAnswers
    visits = other.visits
    lessons = other.lessons
    lessonFolders = other.lessonFolders
  }

  mutating func saveLessons(in lessons: SavedLessons) { self.lessons = lessons }

  /// Locks and reads a lesson's saved work. Nil if that has been done, or if there is no such place.
  mutating func open(_ lesson: Lesson) throws(FileProblem) -> FoundWork? {
    guard let lessons, folder(of: lesson) == nil else { return nil }
    let found = try lessons.open(lesson, progress: progress)
    lessonFolders.append(found.folder)
    visits.add(found.visits)
    guard let earlier = found.answers else { return found }
    var sheet = sheet(for: lesson) ?? AnswerSheet(lesson)
    sheet.join(earlier)
    answerSheets.removeAll(where: sheet.isSameLesson)
    answerSheets.append(sheet)
    return found
  }

  func folder(of lesson: Lesson) -> LessonFolder? {
    let key = lesson.keyOfWork
    return lessonFolders.first { $0.keyOfWork == key }
  }

  mutating func resume(_ progress: LessonProgress) { self.progress = progress }

  mutating func keepAnswers(beginningWith sheets: [AnswerSheet]) {
    answerSheets = sheets
    keepsAnswers = true
  }

  mutating func note(_ player: LessonPlayer) { progress.note(player) }

  /// What a room is shown is nobody's answer.
  mutating func keepAnswers(of player: LessonPlayer) {
    if !player.lesson.isPresented { answerSheets.merge([player.answers]) }
  }

  /// Nil unless answers are kept for grading, or the lesson is saved.
  func sheet(for lesson: Lesson) -> AnswerSheet? {
    guard keepsAnswers || lessons != nil, !lesson.isPresented else { return nil }
    let blank = AnswerSheet(lesson)
    return answerSheets.first(where: blank.isSameLesson) ?? blank
  }

  // MARK: Branches

  /// Marks the timeline as a scene's or a drill's. Without an origin, it cannot be opened again.
  mutating func start(at origin: Origin?) {
    isLessonCluster = true
    origins[0] = origin
  }

  mutating func setEarlierInputs(_ inputs: [Timeline.Recorded]) {
    assert(isLessonCluster, "nothing comes before power-on")
    earlierInputs = inputs
  }

  mutating func reopen(_ branch: BranchID, from origin: Origin?) {
    origins[branch] = origin
    texts[branch] = nil
  }

  /// The origin of a branch, or of the one that it forked from.
  func origin(of branch: BranchID, in timeline: Timeline) -> Origin? {
    let parent = timeline.branchLogs.first { $0.id == branch }?.parent
    return origins[branch] ?? parent.flatMap { origin(of: $0, in: timeline) }
  }

  /// Only the inputs that are new since the last call are written.
  mutating func recording(of log: BranchLog) -> String {
    var text = texts.removeValue(forKey: log.id) ?? BranchText(log.keyframes[0].world.spec)
    text.catchUp(with: earlierInputs + log.inputs)
    texts[log.id] = text
    return text.text
  }

  /// That of a branch of the timeline with these inputs.
  func recording(of inputs: [Timeline.Recorded], on timeline: Timeline) -> String {
    var text = BranchText(timeline.initialSpec)
    text.catchUp(with: earlierInputs + inputs)
    return text.text
  }

  // MARK: What could not be opened

  mutating func lose(_ new: [WorkLoss]) { losses += new }

  /// Branches share inputs, and each is reported once.
  mutating func lose(inputs: [String]) {
    losses += inputs.map(WorkLoss.input).filter { !losses.contains($0) }
  }

  mutating func takeLosses() -> [WorkLoss] {
    defer { losses = [] }
    return losses
  }
}
