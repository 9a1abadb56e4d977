import Branching
import FileAccess
import Lessons
import Platform

/// The folders of the lessons that a session has opened.
struct LessonPart: SavedPart {
  static let loss: String = "this lesson is not saved"

  /// While it is set, the disk is waited for only if a step has been ticked off.
  var isInHurry: Bool = false
  /// Work that has joined an answers file stays where it was until that file has it.
  var areAnswersSaved: Bool = true
  /// By the path of their folders.
  private var writers: [String: LessonWriter] = [:]

  var isBegun: Bool { !writers.isEmpty }
  var isIndexBehind: Bool { writers.values.contains(where: \.isIndexBehind) }

  mutating func save(_ session: ClusterSession, isFinal: Bool) throws(FileProblem) {
    let paceWhileRunning: LessonWriter.Pace = isInHurry ? .hurried : .usual
    let pace = isFinal ? .final : paceWhileRunning
    for folder in session.savedWork.lessonFolders {
      let path = folder.folder.path
      try writers[path, default: LessonWriter(folder)].save(session, at: pace)
      if areAnswersSaved { writers[path]?.removeJoinedWork() }
    }
  }
}

/// Writes one lesson's folder. The index comes last, so that a crash leaves it with all that it names.
private struct LessonWriter {
  enum Pace { case hurried, usual, final }

  private var place: LessonFolder
  /// That of the visit on the screen, and the timeline that it is about.
  private var open: (file: JournalFile, timeline: Int)?
  /// The journals that are on the disk, and that may be deleted once no visit needs them.
  private var journals: Set<String>
  private var saved: (index: LessonIndex, journalSize: Int, at: Double)?
  private var answers: AnswerSheet
  private var areAnswersSaved: Bool = true
  private var savedHome: (home: SavedHome, version: [Int])?
  private(set) var isIndexBehind: Bool = false

  /// Real seconds between two writes of the index while only time passes, and while inputs keep coming.
  private static let interval: Double = 5
  private static let intervalForInputs: Double = 1

  init(_ place: LessonFolder) {
    self.place = place
    journals = place.journals
    answers = place.blank
  }

  private var folder: PrivateFolder { place.folder }

  mutating func save(_ session: ClusterSession, at pace: Pace) throws(FileProblem) {
    if saved != nil, pace != .hurried, !folder.has(LessonIndex.file) { startOver() }
    let shown = session.outlineOfVisit.flatMap { $0.lesson == place.keyOfWork ? $0 : nil }
    let hasNewSteps = shown?.outline.steps != saved?.index.visits.last?.outline.steps
    guard pace != .hurried || hasNewSteps else {
      if shown != nil, open?.timeline == session.savedWork.timelineNumber { try append(session) }
      return isIndexBehind = shown != nil
    }
    if place.owner.answers == nil { try saveAnswers(session.answers) }
    var visits = session.savedWork.visits.kept.filter { $0.lesson == place.keyOfWork }
    for visit in visits where !visit.journal.isEmpty && !journals.contains(visit.journalName) {
      try folder.write(visit.journal, as: visit.journalName)
      journals.insert(visit.journalName)
    }
    if var visit = shown {
      try saveHome(of: session, isFinal: pace == .final)
      if visit.outline.cluster.branches.isEmpty { open = nil } else { try append(session) }
      visit.journalName = open?.file.name ?? Journal.file
      for (index, branch) in visit.outline.cluster.branches.enumerated() {
        visit.outline.cluster.branches[index].inputs = open?.file.journal.count(of: branch.id)
      }
      visits.append(visit)
    }
    try save(LessonIndex(owner: place.owner, visits: visits), isFinal: pace == .final)
  }

  /// Someone may clean the state folder while Orrery runs. Everything is then written again.
  private mutating func startOver() {
    open?.file.close()
    journals = []
    saved = nil
    savedHome = nil
    areAnswersSaved = answers.isEmpty
  }

  private mutating func append(_ session: ClusterSession) throws(FileProblem) {
    let folder = folder
    let number = session.savedWork.timelineNumber
    if open?.timeline != number { open = (JournalFile(named: SceneVisit.newJournalName()), number) }
    if let file = open?.file, !file.isOpen {
      try folder.create()
      journals.insert(file.name)
    }
    try open?.file.append(session.timeline, after: session.savedWork.earlierInputs, in: folder)
  }

  private mutating func save(_ index: LessonIndex, isFinal: Bool) throws(FileProblem) {
    let now = Date().timeIntervalSince1970
    let size = open?.file.journal.bytes.count ?? 0
    isIndexBehind = size != saved?.journalSize
    if let saved, !isFinal,
      index.visits.map(\.withoutClock) == saved.index.visits.map(\.withoutClock)
    {
      let interval = isIndexBehind ? Self.intervalForInputs : Self.interval
      guard isIndexBehind || index != saved.index, abs(now - saved.at) >= interval else { return }
    }
    try open?.file.flush()
    try folder.write(json: index, as: LessonIndex.file)
    saved = (index, size, now)
    isIndexBehind = false
    for name in journals.subtracting(index.visits.map(\.journalName)) {
      folder.remove(name)
      journals.remove(name)
    }
  }

  private mutating func saveAnswers(_ latest: [AnswerSheet]) throws(FileProblem) {
    if let sheet = latest.last(where: answers.isSameLesson), answers.merge(sheet) {
      areAnswersSaved = false
    }
    guard !areAnswersSaved else { return }
    try folder.write(answers.text, as: LessonFolder.answersFile)
    areAnswersSaved = true
  }

  private mutating func saveHome(of session: ClusterSession, isFinal: Bool) throws(FileProblem) {
    let files = session.timeline.workstationFiles
    let version = [session.lesson?.index ?? 0, files.version, files.writes.count]
    let mayHaveChanged = version != savedHome?.version && !session.timeline.isInPast
    guard isFinal || savedHome == nil || mayHaveChanged else { return }
    let home = session.files.lessonHome(on: session.timeline)
    if home != savedHome?.home { try folder.write(json: home, as: LessonFolder.homeFile) }
    savedHome = (home, version)
  }

  mutating func removeJoinedWork() {
    guard saved != nil else { return }
    for other in place.joined {
      let names = [LessonIndex.file, LessonFolder.answersFile, LessonFolder.homeFile]
      for name in names + other.journals { other.folder.remove(name) }
    }
    place.joined = []
  }
}

extension SceneVisit {
  /// The same, apart from how far its branches have come.
  fileprivate var withoutClock: SceneVisit {
    var visit = self
    visit.outline.cluster.now = 0
    for index in visit.outline.cluster.branches.indices {
      visit.outline.cluster.branches[index].end = 0
      visit.outline.cluster.branches[index].events = nil
      visit.outline.cluster.branches[index].inputs = nil
    }
    return visit
  }
}
