import Basics
import Branching
import Engine
import KubeAPI
import Manifests
import Scenarios

/// One learner's predictions and actions (`kind: Answers`). Grading replays them.
public struct AnswerSheet: Sendable {
  /// The learner's actions before running a scene. Times and event counts are relative to the start
  /// of the scene.
  final class Attempt: Sendable {
    let actions: [(input: Input, at: Span, events: UInt64)]
    let duration: Span
    /// The deliveries until its end. Nil in files up to 0.8.0, whose commands may have been cut short.
    let events: UInt64?
    let engineRevision: Int
    /// Whether it solved its task on that revision. Nil in files up to 0.13.0, and until it is judged.
    let isSolved: Bool?
    /// One for each step that was done, in a scene that has steps.
    let marks: [StepProgress.Mark]

    /// What counts on another revision, where a replay may differ.
    var standingVerdict: Bool? { engineRevision == Recording.engineRevision ? nil : isSolved }

    init(
      actions: [(input: Input, at: Span, events: UInt64)], duration: Span, events: UInt64?,
      engineRevision: Int, isSolved: Bool? = nil, marks: [StepProgress.Mark] = []
    ) {
      self.marks = marks
      self.isSolved = isSolved
      self.actions = actions
      self.duration = duration
      self.events = events
      self.engineRevision = engineRevision
    }

    /// The actions as a recording that continues `world`.
    func recording(from world: World) -> Scenario {
      var scenario = Scenario(name: "", cluster: world.spec)
      scenario.engineRevision = engineRevision
      let timed = actions.map { (ScenarioStep.Action($0.input), $0.at) }
      scenario.steps = (timed + [(.reach(digest: nil), duration)]).map { action, at in
        var step = ScenarioStep(action)
        step.at = world.now + at
        return step
      }
      return scenario
    }
  }

  struct Entry: Sendable {
    var prediction: Int?
    var attempt: Attempt?
    var sawSolution: Bool = false
    var wrongTries: [WrongTry] = []
    /// The task was judged before the scene was played, so a prediction may still follow.
    var isUnplayed: Bool = false
    /// The scene as the learner saw it, and the text of the chosen option. Nil in older files.
    var title: String?
    var digest: String?
    var option: String?
    /// The position in the answers file, for error messages.
    var location: SourceLocation?
  }

  /// How every answers file starts.
  public static let header: String = "apiVersion: orrery/v1\nkind: Answers\n"
  /// Bounds the time that grading takes.
  static let longestAttempt: Span = .hours(24)

  public let lessonID: String
  public let lessonFile: String
  /// What its columns are called in a gradebook. Files that do not say use the lesson's ID.
  let columnName: String
  public let seed: UInt64?
  private(set) var engineRevision: Int = Recording.engineRevision
  /// Keyed by scene index.
  var scenes: [Int: Entry] = [:]

  public init(_ lesson: Lesson) {
    lessonID = lesson.id
    lessonFile = lesson.file
    columnName = lesson.typedName ?? lesson.name
    seed = lesson.seed
  }

  /// The same answers, to a lesson whose file may have been renamed or moved.
  package func moved(to lesson: Lesson) -> AnswerSheet {
    var sheet = AnswerSheet(lesson)
    sheet.scenes = scenes
    return sheet
  }

  package var lastScene: Int? { scenes.keys.max() }

  /// Nil unless some of the scene's steps are done, and others are not.
  func openSteps(in scene: Int) -> [StepProgress.Mark]? {
    guard let attempt = scenes[scene]?.attempt, attempt.isSolved != true else { return nil }
    return attempt.marks.isEmpty ? nil : attempt.marks
  }

  public var hasPredictions: Bool { scenes.values.contains { $0.prediction != nil } }

  public func rightPredictions(in lesson: Lesson) -> Int {
    lesson.scenes.enumerated().count { index, scene in
      scene.prediction?.isRight(scenes[index]?.prediction) == true
    }
  }

  /// Keeps the first prediction, made before the answer was seen.
  mutating func record(prediction: Int?, on scene: Scene, at index: Int) {
    var entry = scenes[index] ?? Entry(isUnplayed: true, title: scene.title, digest: scene.digest)
    guard entry.isUnplayed else { return }
    entry.isUnplayed = false
    entry.prediction = prediction
    entry.option = prediction.flatMap { scene.prediction?.options[$0] }
    scenes[index] = entry
  }

  /// Keeps the latest attempt.
  mutating func record(
    _ work: Timeline, on scene: Scene, at index: Int, from start: World,
    marks: [StepProgress.Mark] = []
  ) {
    var entry = scenes[index] ?? Entry(isUnplayed: true, title: scene.title, digest: scene.digest)
    let end = min(work.now, start.now + Self.longestAttempt)
    // A branch with another etcd topology has unrelated event counts, so avoid an underflow.
    let actions: [(input: Input, at: Span, events: UInt64)] = HandedInWork(work, in: scene)
      .inputs.filter { $0.at >= start.now && $0.at <= end }
      .map { ($0.input, $0.at - start.now, $0.events - min($0.events, start.events)) }
    entry.attempt = Attempt(
      actions: actions, duration: max(end - start.now, .zero),
      events: work.world.events - min(work.world.events, start.events),
      engineRevision: Recording.engineRevision, marks: marks.filter { $0.at <= Self.longestAttempt }
    )
    scenes[index] = entry
  }

  mutating func record(_ wrong: WrongTry, on scene: Scene, at index: Int) {
    var entry = scenes[index] ?? Entry(isUnplayed: true, title: scene.title, digest: scene.digest)
    if entry.wrongTries.count < WrongTry.mostInScene { entry.wrongTries.append(wrong) }
    scenes[index] = entry
  }

  /// Notes how the latest attempt was judged.
  mutating func record(isSolved: Bool, at index: Int) {
    guard let attempt = scenes[index]?.attempt, attempt.engineRevision == Recording.engineRevision
    else { return }
    scenes[index]?.attempt = Attempt(
      actions: attempt.actions, duration: attempt.duration, events: attempt.events,
      engineRevision: attempt.engineRevision, isSolved: isSolved, marks: attempt.marks)
  }

  /// Merges in a later sheet of the same lesson and seed. Returns whether this sheet changed.
  public mutating func merge(_ later: AnswerSheet) -> Bool {
    guard isSameLesson(as: later) else { return false }
    // The later sheet has followed the scenes that have moved in a new edition.
    let moved = scenes.filter { index, own in
      own.digest != nil && later.scenes[index]?.digest != own.digest
        && later.scenes.values.contains { $0.digest == own.digest }
    }
    for index in moved.keys { scenes[index] = nil }
    var isChanged: Bool = !moved.isEmpty
    for (index, new) in later.scenes {
      let old: Entry? = scenes[index]
      var entry: Entry = old?.isUnplayed == false ? old ?? new : new
      entry.attempt = new.attempt ?? old?.attempt
      entry.sawSolution = entry.sawSolution || new.sawSolution
      if new.wrongTries.count > entry.wrongTries.count { entry.wrongTries = new.wrongTries }
      if entry.attempt !== old?.attempt || entry.wrongTries != old?.wrongTries
        || entry.sawSolution != old?.sawSolution
        || entry.prediction != old?.prediction
      {
        isChanged = true
      }
      scenes[index] = entry
    }
    return isChanged
  }

  /// Adds what the learner did before they named a file. Of two attempts, the better one stays.
  package mutating func join(_ earlier: AnswerSheet) {
    assert(isSameLesson(as: earlier), "answers belong to one lesson")
    for (index, other) in earlier.scenes {
      guard var entry = scenes[index] else {
        scenes[index] = other
        continue
      }
      if entry.prediction == nil {
        entry.prediction = other.prediction
        entry.option = other.option
      }
      let isSolved = entry.attempt?.isSolved == true
      if !isSolved, let attempt = other.attempt,
        attempt.isSolved == true || attempt.marks.count >= entry.attempt?.marks.count ?? 0
      {
        entry.attempt = attempt
      }
      if !isSolved {
        entry.sawSolution = entry.sawSolution || other.sawSolution
        entry.wrongTries = Array((entry.wrongTries + other.wrongTries).prefix(WrongTry.mostInScene))
      }
      scenes[index] = entry
    }
  }

  public var text: String {
    var text: String = Self.header + "lesson: \(lessonID.quotedYAML)\n"
    if lessonFile != lessonID { text += "file: \(lessonFile.quotedYAML)\n" }
    if columnName != lessonID { text += "name: \(columnName.quotedYAML)\n" }
    if let seed { text += "seed: \(seed)\n" }
    text += "engineRevision: \(engineRevision)\nscenes:\(scenes.isEmpty ? " []" : "")\n"
    for (index, entry) in scenes.sorted(by: { $0.key < $1.key }) {
      text += "- scene: \(index + 1)\n"
      for case (let key, let value?) in [
        ("title", entry.title), ("digest", entry.digest), ("option", entry.option),
      ] {
        text += "  \(key): \(value.quotedYAML)\n"
      }
      if let option: Int = entry.prediction {
        text += "  prediction: \(Prediction.letters[option])\n"
      }
      if entry.sawSolution { text += "  sawSolution: true\n" }
      text += entry.wrongTries.text
      guard let attempt: Attempt = entry.attempt else { continue }
      if attempt.engineRevision != engineRevision {
        text += "  engineRevision: \(attempt.engineRevision)\n"
      }
      if let isSolved = attempt.isSolved { text += "  solved: \(isSolved)\n" }
      text += "  ranAt: \(attempt.duration.microseconds)us\n"
      if let events = attempt.events { text += "  events: \(events)\n" }
      text += attempt.marks.text
      if !attempt.actions.isEmpty { text += "  actions:\n" }
      var recording: Recording = Recording(ClusterSpec())
      for action in attempt.actions {
        text += recording.step(action.input, at: Tick.zero + action.at, events: action.events)
      }
    }
    return text
  }

  public init(bytes: [UInt8], file: String) throws(ManifestProblem) {
    let syntax: ScenarioSyntax = ScenarioSyntax(file: file)
    try self.init(syntax.document(bytes, kind: "Answers"), syntax)
  }

  /// Reads a file that has one document for each lesson.
  public static func all(bytes: [UInt8], file: String) throws(ManifestProblem) -> [AnswerSheet] {
    let syntax: ScenarioSyntax = ScenarioSyntax(file: file)
    var sheets: [AnswerSheet] = []
    for tree in try syntax.documents(bytes, kind: "Answers") {
      let sheet: AnswerSheet = try AnswerSheet(tree, syntax)
      guard !sheets.contains(where: sheet.isSameLesson) else {
        throw syntax.problem(tree, "expected each lesson once")
      }
      sheets.append(sheet)
    }
    return sheets
  }

  public var isEmpty: Bool { scenes.isEmpty }

  public func isSameLesson(as other: AnswerSheet) -> Bool {
    other.lessonID == lessonID && other.seed == seed
  }

  private init(_ tree: YAMLTree, _ syntax: ScenarioSyntax) throws(ManifestProblem) {
    let file: String = syntax.file
    try syntax.check(
      tree, ["apiVersion", "kind", "lesson", "file", "name", "seed", "engineRevision", "scenes"])
    let lesson: YAMLTree = try syntax.required("lesson", in: tree)
    lessonID = try syntax.text(lesson)
    lessonFile = try syntax.text(tree["file"] ?? lesson)
    // A learner's file may choose only among the lesson's own names.
    let name = try syntax.text(tree["name"] ?? lesson)
    columnName = name == LessonLibrary.name(ofID: lessonID) ? name : lessonID
    if let field: YAMLTree = tree["seed"] { seed = try syntax.seed(field) } else { seed = nil }
    if let field: YAMLTree = tree["engineRevision"] {
      engineRevision = try syntax.integer(field, 0...1_000_000)
    }
    for item in try syntax.list(syntax.required("scenes", in: tree), of: "scenes", 0...100) {
      try syntax.check(
        item,
        [
          "scene", "title", "digest", "option", "prediction", "sawSolution", "engineRevision",
          "solved", "ranAt", "events", "actions", "steps", "wrongTries",
        ])
      let number: Int = try syntax.integer(syntax.required("scene", in: item), 1...100)
      guard scenes[number - 1] == nil else {
        throw syntax.problem(item, "expected each scene once")
      }
      var entry: Entry = Entry(location: SourceLocation(file: file, item.place))
      if let field: YAMLTree = item["prediction"] {
        entry.prediction = try syntax.index(field, in: Prediction.letters)
      }
      if let field: YAMLTree = item["sawSolution"] { entry.sawSolution = try syntax.bool(field) }
      entry.wrongTries = try [WrongTry](item["wrongTries"], syntax)
      if let field = item["title"] { entry.title = try syntax.text(field) }
      if let field = item["digest"] { entry.digest = try syntax.text(field) }
      if let field = item["option"] { entry.option = try syntax.text(field) }
      if item["ranAt"] != nil || item["actions"] != nil {
        var revision = engineRevision
        if let field = item["engineRevision"] {
          revision = try syntax.integer(field, 0...1_000_000)
        }
        entry.attempt = try Self.attempt(item, revision: revision, syntax)
      }
      scenes[number - 1] = entry
    }
  }

  /// Accepts recorded inputs only: a command in a learner's file could touch the teacher's files.
  private static func attempt(
    _ tree: YAMLTree, revision: Int, _ syntax: ScenarioSyntax
  ) throws(ManifestProblem) -> Attempt {
    let end: YAMLTree = try syntax.required("ranAt", in: tree)
    let duration: Span = try syntax.span(end)
    guard duration <= longestAttempt else {
      throw syntax.problem(end, "expected at most 24h")
    }
    var events: UInt64?
    if let field = tree["events"] { events = UInt64(try syntax.integer(field, 0...1 << 50)) }
    var isSolved: Bool?
    if let field = tree["solved"] { isSolved = try syntax.bool(field) }
    let marks = try [StepProgress.Mark](tree["steps"], until: duration, syntax)
    guard let list: YAMLTree = tree["actions"] else {
      return Attempt(
        actions: [], duration: duration, events: events, engineRevision: revision,
        isSolved: isSolved, marks: marks)
    }
    let items: [YAMLTree] = try syntax.list(list, of: "actions", 0...100_000)
    let expectation: String = "expected a recorded action, with a time no later than ranAt"
    // Merely parsing an apply step reads a file.
    if let item: YAMLTree = items.first(where: { $0["apply"] != nil }) {
      throw syntax.problem(item, expectation)
    }
    var actions: [(input: Input, at: Span, events: UInt64)] = []
    for (item, step) in zip(items, try syntax.steps(items)) {
      guard let input: Input = step.recordedInput, let at: Tick = step.at,
        at <= Tick.zero + duration
      else { throw syntax.problem(item, expectation) }
      actions.append((input, at - Tick.zero, step.events ?? 0))
    }
    return Attempt(
      actions: actions, duration: duration, events: events, engineRevision: revision,
      isSolved: isSolved, marks: marks)
  }
}

extension [AnswerSheet] {
  /// Merges in later sheets of any lessons, in order. Returns whether anything has changed.
  @discardableResult
  public mutating func merge(_ later: [AnswerSheet]) -> Bool {
    var latest: [AnswerSheet] = []
    for sheet in later where !sheet.isEmpty {
      latest.removeAll(where: sheet.isSameLesson)
      latest.append(sheet)
    }
    var isChanged = false
    for sheet in latest {
      guard let index = firstIndex(where: sheet.isSameLesson) else {
        append(sheet)
        isChanged = true
        continue
      }
      if self[index].merge(sheet) { isChanged = true }
    }
    return isChanged
  }
}
