import Engine
import KubeAPI
import Manifests
import Scenarios

// Reads a scene's `steps`.
extension LessonReader {
  private static let mostSteps: Int = 12
  private static let usualWait: String = "2m"

  /// Gives the scene its steps, and the task and the solution that they make.
  mutating func readSteps(of tree: YAMLTree, into scene: inout Scene) throws(ManifestProblem) {
    guard let list = tree["steps"] else { return }
    let others = ["task", "hints", "solution", "run", "predict", "poll", "blind"]
    if let field = tree.fields.first(where: { others.contains($0.key) }) {
      throw syntax.problem(field.tree, "expected steps or \(field.key), not both")
    }
    var logins = TypedLogins()
    for item in try syntax.list(list, of: "steps", 1...Self.mostSteps) {
      scene.taskSteps.append(try taskStep(item, &logins))
    }
    scene.task = scene.title
    scene.solution = scene.taskSteps.flatMap { $0.script + [$0.measures].compactMap(\.self) }
  }

  private mutating func taskStep(_ tree: YAMLTree, _ logins: inout TypedLogins)
    throws(ManifestProblem) -> TaskStep
  {
    try syntax.check(
      tree,
      [
        "goal", "commands", "folded", "exitCode", "hints", "that", "within", "otherwise", "let",
        "finding", "wrong", "hides",
      ])
    guard tree["that"] != nil || tree["finding"] != nil else {
      throw syntax.problem(tree, "expected a condition under that, or a finding")
    }
    var step = TaskStep(goal: try prose(syntax.required("goal", in: tree)))
    step.commands = try passage(tree["commands"]).split(separator: "\n").map(String.init)
    if let field = tree["folded"] { step.isFolded = try syntax.bool(field) }
    step.hints = try texts(tree["hints"], of: "hints")
    step.script = try script(of: step.commands, in: tree, &logins)
    if let condition = tree["that"] {
      let name = tree.holding(.string("the step is done"))
      let advice = tree["otherwise"].map { [("otherwise", $0)] } ?? []
      step.checkpoint = try lessonStep(
        tree.mapping([("check", name), ("that", condition)] + advice))
      let limit = tree["within"] ?? tree.holding(.string(Self.usualWait))
      step.script.append(try lessonStep(tree.mapping([("until", condition), ("within", limit)])))
    }
    let mistakes = try mistakes(tree["wrong"])
    if let field = tree["let"] { step.measures = try lessonStep(tree.mapping([("let", field)])) }
    guard let accepted = tree["finding"] else {
      guard let stray = tree["wrong"] ?? tree["hides"] else { return step }
      throw syntax.problem(stray, "expected a finding in this step")
    }
    step.finding = TaskStep.Finding(
      accepted: try texts(accepted, of: "answers"), mistakes: mistakes)
    if let field = tree["hides"] {
      for item in try syntax.list(field, of: "parts", 1...20) {
        step.finding?.hiddenParts.insert(try syntax.choice(item))
      }
    }
    return step
  }

  private func mistakes(_ tree: YAMLTree?) throws(ManifestProblem) -> [(
    answer: String, feedback: String
  )] {
    guard let tree else { return [] }
    guard !tree.fields.isEmpty else {
      throw syntax.problem(tree, "expected a mapping of wrong answers to their feedback")
    }
    var mistakes: [(answer: String, feedback: String)] = []
    for field in tree.fields { mistakes.append((field.key, try prose(field.tree))) }
    return mistakes
  }

  /// The step's `exitCode` is that of its last command.
  private mutating func script(
    of commands: [String], in tree: YAMLTree, _ logins: inout TypedLogins
  )
    throws(ManifestProblem) -> [LessonStep]
  {
    let place = tree["commands"] ?? tree
    let calls = commands.compactMap { logins.call(for: $0) }
    var script: [LessonStep] = []
    for (index, call) in calls.enumerated() {
      var fields = [
        ("ssh", place.holding(.string(call.host))), ("run", place.holding(.string(call.line))),
      ]
      if index == calls.count - 1, let code = tree["exitCode"] { fields.append(("exitCode", code)) }
      script.append(try lessonStep(place.mapping(fields)))
    }
    return script
  }

  private mutating func lessonStep(_ tree: YAMLTree) throws(ManifestProblem) -> LessonStep {
    var list = tree.holding(.array([tree.json]))
    list.items = [tree]
    return try steps(list)[0]
  }
}

/// Follows `ssh NODE` and `exit` through the lines that are typed into one terminal.
private struct TypedLogins {
  /// The innermost last. Each has the lines that have set its folder and its variables.
  private var logins: [(host: String, settings: [String])] = [(NodeLogin.workstation, [])]

  /// Where a line runs, and what a new login there has to run for it. Nil if it runs nothing.
  mutating func call(for line: String) -> (host: String, line: String)? {
    let words = line.split(separator: " ").map(String.init)
    let last = logins.count - 1
    switch words.first {
    case "ssh" where words.count == 2: logins.append((words[1], []))
    case "exit" where last > 0: logins.removeLast()
    case "cd", "export": logins[last].settings.append(line)
    default: return (logins[last].host, (logins[last].settings + [line]).joined(separator: "; "))
    }
    return nil
  }
}

extension YAMLTree {
  /// Another value, which errors find at this place.
  fileprivate func holding(_ value: JSONValue) -> YAMLTree {
    var tree = self
    tree.json = value
    tree.fields = []
    tree.items = []
    return tree
  }

  /// The same for a mapping.
  fileprivate func mapping(_ pairs: [(String, YAMLTree)]) -> YAMLTree {
    var tree = holding(.object(JSONObject(pairs.map { ($0, $1.json) })))
    tree.fields = pairs.map { YAMLTree.Field(key: $0, place: place, tree: $1) }
    return tree
  }
}
