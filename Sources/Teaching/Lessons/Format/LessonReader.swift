import Basics
import Engine
import KubeAPI
import Manifests
import Scenarios

/// Reads lesson files (`apiVersion: orrery/v1`, `kind: Lesson`).
public struct LessonReader {
  let syntax: ScenarioSyntax
  /// Placeholder values for the figures defined so far, used to validate the steps that refer to
  /// them.
  var figures: Figures = Figures()
  /// The manifests that a `deploy` step applies, once one has asked for them.
  private var application: LessonApplication = LessonApplication(nil)

  /// Parses the lesson in `bytes`. `file` is the name used in errors.
  ///
  /// - Parameter disclose: called with the files that the steps use, before any is opened. If nil,
  ///   files outside the lesson's folder and the working directory are refused.
  public static func read(bytes: [UInt8], file: String, disclose: (([FileUse]) -> Void)? = nil)
    throws(ManifestProblem) -> Lesson
  {
    let tree: YAMLTree = try ScenarioSyntax(file: file).document(bytes, kind: "Lesson")
    let uses: [FileUse] = FileUse.all(in: tree, file: file)
    var reader: LessonReader = LessonReader(syntax: ScenarioSyntax(file: file, uses: uses))
    if let disclose {
      disclose(uses)
    } else if let use: FileUse = uses.first(where: \.isOutside) {
      throw ManifestProblem(
        SourceLocation(file: use.source),
        "uses \(use.path), outside its folder; name the lesson on Orrery's command line to allow that"
      )
    }
    return try reader.lesson(tree)
  }

  init(syntax: ScenarioSyntax) { self.syntax = syntax }

  private mutating func lesson(_ tree: YAMLTree) throws(ManifestProblem) -> Lesson {
    try syntax.check(tree, ["apiVersion", "kind", "metadata", "cluster", "scenes", "application"])
    application = LessonApplication(tree["application"])
    let metadata: YAMLTree = try syntax.required("metadata", in: tree)
    try syntax.check(
      metadata,
      [
        "name", "title", "description", "minutes", "level", "uid", "handout", "beats",
        "realCommands",
      ])
    let id: String = try prose(syntax.required("name", in: metadata))
    let title: String = try prose(syntax.required("title", in: metadata))
    let objective: String = try prose(metadata["description"])
    var minutes: Int?
    if let field: YAMLTree = metadata["minutes"] { minutes = try syntax.integer(field, 1...600) }
    var level: Lesson.Level?
    if let field = metadata["level"] { level = try syntax.choice(field) as Lesson.Level }
    var cluster: ClusterSpec = ClusterSpec()
    if let field: YAMLTree = tree["cluster"] { cluster = try syntax.cluster(field) }
    var isStepped = false
    let areBeatsForRoom = metadata["beats"]?.json == .string("presented")
    if let field = metadata["beats"], !areBeatsForRoom { isStepped = try syntax.bool(field) }
    var needsRealCommands = false
    if let field = metadata["realCommands"] { needsRealCommands = try syntax.bool(field) }
    var scenes: [Scene] = []
    var stage: Scene.Stage?
    let items = try syntax.list(syntax.required("scenes", in: tree), of: "scenes", 1...100)
    let hasCards = items.contains { $0["cards"] != nil }
    for item in items {
      var scene = try scene(item, after: scenes.last, cluster: cluster)
      scene.needsRealCommands = needsRealCommands
      scene.pace = try pace(of: scene, item["beats"], isStepped: isStepped)
      let current = (scenes + [scene]).compactMap(\.cluster).last ?? cluster
      if let field = item["stage"] {
        stage = try Scene.Stage.read(field, after: stage, cluster: current, syntax)
      }
      // The other views have a stage only if they ask for one.
      if scene.view == .overview || item["stage"] != nil { scene.stage = stage }
      scene.stage?.keepsRoomForInset = hasCards
      try furnish(&scene, from: item, on: current)
      if areBeatsForRoom, scene.hasBeats {
        (scene.paceWhenPresented, scene.pace) = (scene.pace, .film)
      }
      scenes.append(scene)
    }
    var lesson = Lesson(
      id: id, title: title, objective: objective, minutes: minutes, level: level, file: syntax.file,
      scenes: scenes)
    lesson.isStepped = isStepped
    lesson.takesApplication = application.isUsed
    lesson.uid = try prose(metadata["uid"])
    if let form = metadata["handout"] { lesson.handoutForm = try syntax.choice(form) }
    lesson.findUnknownTerms()
    return lesson
  }

  private mutating func scene(
    _ tree: YAMLTree, after previous: Scene?, cluster: ClusterSpec
  ) throws(ManifestProblem) -> Scene {
    try syntax.check(
      tree,
      [
        "title", "view", "filter", "cluster", "setup", "say", "predict", "task", "solution", "run",
        "explain", "blind", "focus", "layout", "keys", "hints", "stage", "poll", "notes", "part",
        "slow", "puzzle", "edition", "decider", "spoilers", "beats", "summary", "cards", "optional",
        "whatIf", "steps", "allowsHeal", "earlierDigests", "onSheet",
      ])
    var scene: Scene = Scene(title: try syntax.text(syntax.required("title", in: tree)))
    let digests = SceneDigests(tree: tree)
    scene.digest = digests.current
    scene.equivalentDigests = try digests.equivalents + texts(tree["earlierDigests"], of: "digests")
    if let spoilers = tree["spoilers"] {
      for item in try syntax.list(spoilers, of: "fields", 0...Scene.Spoiler.allCases.count) {
        scene.spoilers.insert(try syntax.choice(item))
      }
    }
    if let edition = tree["edition"] { scene.edition = try syntax.integer(edition, 1...1000) }
    scene.view = previous?.view ?? .overview
    if let view: YAMLTree = tree["view"] { scene.view = try self.view(view) }
    scene.part = tree["part"] == nil ? previous?.part ?? "" : try prose(tree["part"])
    if let layout: YAMLTree = tree["layout"] {
      let chosen: Scene.Layout = try syntax.choice(layout)
      guard scene.view == .overview else {
        throw syntax.problem(layout, "expected view: overview; arrange other views with keys")
      }
      scene.layout = chosen
    }
    scene.keys = try texts(tree["keys"], of: "keys").flatMap { $0.split(separator: " ") }
      .map(String.init)
    if let blind: YAMLTree = tree["blind"] { scene.isBlind = try syntax.bool(blind) }
    if previous == nil { scene.cluster = cluster }
    if let own: YAMLTree = tree["cluster"] {
      scene.cluster = own.json == .string("new") ? cluster : try syntax.cluster(own)
      if own["turns"] == nil { scene.cluster?.takesTurns = cluster.takesTurns }
      figures = Figures()
    }
    scene.setup = try steps(tree["setup"])
    scene.decider = try prose(tree["decider"])
    scene.filter = try prose(tree["filter"])
    (scene.narration, scene.openingTerms) = Self.unmarking(
      try passage(syntax.required("say", in: tree)))
    try readSteps(of: tree, into: &scene)
    if let field = tree["allowsHeal"] { scene.allowsHeal = try syntax.bool(field) }
    if let field = tree["predict"] { scene.prediction = try question(field, isPoll: false) }
    if let field = tree["poll"] {
      guard scene.prediction == nil else {
        throw syntax.problem(field, "expected predict or poll, not both")
      }
      scene.prediction = try question(field, isPoll: true)
    }
    if tree["task"] != nil || tree["solution"] != nil {
      scene.task = try passage(syntax.required("task", in: tree))
      // Discard the solution's figures: they do not exist when a learner solves the task.
      let shared: Figures = figures
      scene.solution = try steps(syntax.required("solution", in: tree))
      figures = shared
    }
    if let hints: YAMLTree = tree["hints"], scene.task == nil {
      throw syntax.problem(hints, "expected a task that these hints help with")
    }
    scene.isPuzzle = scene.asksForCause && !scene.hasSteps
    if let puzzle = tree["puzzle"] {
      guard scene.task != nil else {
        throw syntax.problem(puzzle, "expected a task that is the puzzle")
      }
      scene.isPuzzle = try syntax.bool(puzzle)
    }
    scene.hints = try texts(tree["hints"], of: "hints")
    scene.steps = try steps(tree["run"])
    if let slow = tree["slow"] {
      guard let subject = Scene.Slow(try prose(slow)), !scene.steps.isEmpty else {
        throw syntax.problem(
          slow,
          "expected write, write by ACTOR, election, request or request SERVICE, in a scene with a run"
        )
      }
      scene.slowMotion = subject
    }
    scene.focus = try texts(tree["focus"], of: "names or texts")
    (scene.explanation, scene.resultTerms) = Self.unmarking(try passage(tree["explain"]))
    scene.notes = try passage(tree["notes"])
    scene.whatIfs = try texts(tree["whatIf"], of: "texts")
    if let optional = tree["optional"] { scene.isOptional = try syntax.bool(optional) }
    if let onSheet = tree["onSheet"] { scene.isOnSheet = try syntax.bool(onSheet) }
    scene.summary = try summary(tree["summary"], checkpoints: scene.checkpoints)
    if let stray: LessonStep = (scene.setup + scene.solution).first(where: { $0.verb == "check" }) {
      throw syntax.problem(stray.tree, "expected until or expect; a check belongs under run")
    }
    if let claim: YAMLTree = tree["task"] ?? tree["predict"], scene.checkpoints.isEmpty {
      let example = "{check: Three are ready, that: {pods: {selector: app=web, ready: 3}}}"
      throw syntax.problem(
        claim, "expected a check under run that verifies this, such as " + example)
    }
    return scene
  }

  /// Earlier releases took any case, and had other names for three views.
  private func view(_ tree: YAMLTree) throws(ManifestProblem) -> Scene.View {
    let earlier: [String: Scene.View] = [
      "topology": .map, "net": .network, "control plane": .control,
    ]
    let name = tree.json.stringValue?.lowercased() ?? ""
    guard StoredFiles.includes(syntax.file), let view = earlier[name] ?? Scene.View(rawValue: name)
    else { return try syntax.choice(tree) }
    return view
  }

  /// One text, or a list of them.
  func texts(_ tree: YAMLTree?, of noun: String) throws(ManifestProblem) -> [String] {
    guard let tree else { return [] }
    var items: [YAMLTree] = [tree]
    if case .array = tree.json { items = try syntax.list(tree, of: noun, 1...20) }
    var texts: [String] = []
    for item in items {
      let text: String = try prose(item)
      guard !text.isEmpty else { throw syntax.problem(item, "expected some text") }
      texts.append(text)
    }
    return texts
  }

  mutating func steps(_ tree: YAMLTree?) throws(ManifestProblem) -> [LessonStep] {
    guard let tree else { return [] }
    let steps: [LessonStep] = try syntax.list(tree, of: "steps", 0...1000).map {
      LessonStep(tree: application.filledIn($0), syntax: syntax)
    }
    for step in steps {
      switch try Instruction(step, figures) {
      case .measure(let measures):
        for (name, measure) in measures { figures.values[name] = measure.standIn }
      case .track(let trackers):
        for tracker in trackers { figures.values[tracker.name] = tracker.measure.standIn }
      case .act, .move, .wait, .require: break
      }
    }
    return steps
  }

  /// Text for the learner, as one paragraph.
  func prose(_ tree: YAMLTree?) throws(ManifestProblem) -> String {
    guard let tree else { return "" }
    if case .bool = tree.json {
      throw syntax.problem(tree, "expected text; put quotes around yes, no, true and false")
    }
    _ = try figures.fill(tree, syntax)
    return try syntax.text(tree).split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }
}

extension ScenarioSyntax {
  /// Parses a file that must contain exactly one document, of the given `kind`.
  func document(_ bytes: [UInt8], kind: String) throws(ManifestProblem) -> YAMLTree {
    let trees: [YAMLTree] = try documents(bytes, kind: kind)
    guard trees.count == 1 else { throw problem(trees[1], "expected one document in the file") }
    return trees[0]
  }

  /// Parses a file of one or more documents, and checks that the first has the given `kind`.
  func documents(_ bytes: [UInt8], kind: String) throws(ManifestProblem) -> [YAMLTree] {
    let trees: [YAMLTree] = try YAMLTree.documents(bytes, file: file)
    guard let tree: YAMLTree = trees.first, tree["apiVersion"]?.json == .string("orrery/v1") else {
      throw ManifestProblem(
        SourceLocation(file: file, line: 1, column: 1),
        "expected apiVersion: orrery/v1, kind: \(kind)")
    }
    guard tree["kind"]?.json == .string(kind) else {
      throw problem(tree["kind"] ?? tree, "expected kind: \(kind)")
    }
    return trees
  }

  func required(_ key: String, in tree: YAMLTree) throws(ManifestProblem) -> YAMLTree {
    guard let value: YAMLTree = tree[key] else {
      throw problem(tree, "expected a field \"\(key)\"")
    }
    return value
  }

  func list(
    _ tree: YAMLTree, of noun: String, _ count: ClosedRange<Int>
  ) throws(ManifestProblem) -> [YAMLTree] {
    guard case .array = tree.json, count.contains(tree.items.count) else {
      throw problem(tree, "expected a list of \(count.lowerBound) to \(count.upperBound) \(noun)")
    }
    return tree.items
  }

  func index(_ tree: YAMLTree, in words: [String]) throws(ManifestProblem) -> Int {
    guard case .string(let word) = tree.json, let index: Int = words.firstIndex(of: word) else {
      throw problem(tree, "expected one of \(words.joined(separator: ", "))")
    }
    return index
  }

  func choice<Choice: CaseIterable & RawRepresentable<String>>(
    _ tree: YAMLTree
  ) throws(ManifestProblem) -> Choice {
    let all: [Choice] = Array(Choice.allCases)
    return all[try index(tree, in: all.map(\.rawValue))]
  }
}
