import KubeAPI
import Inspection
import Basics
import Engine
import Manifests

extension Lesson {
  public func handout(isForTeacher: Bool = false) throws(ManifestProblem) -> String {
    try LessonExport(self).handout(isForTeacher: isForTeacher)
  }
}

extension LessonExport {
  /// A worksheet in Markdown. Plays the lesson to fill in its commands and measured values.
  ///
  /// - Parameters:
  ///   - isForTeacher: adds the answers, the solutions and the speaker's notes.
  ///   - pictures: draws the scenes' stages, for a lecture's handout.
  package func handout(isForTeacher: Bool, pictures: (any StagePrinter)? = nil)
    throws(ManifestProblem) -> String
  {
    if lesson.scenes.allSatisfy(\.hasSteps) {
      let blocks = try LabSheet(lesson: lesson, isForTeacher: isForTeacher).blocks()
      return mask.hiding(in: blocks.filter { !$0.isEmpty }.joined(separator: "\n\n"))
    }
    let isLecture = lesson.scenes.contains(where: \.hasBeats)
    if lesson.handoutForm != .worksheet, isLecture || !isForTeacher {
      var images = HandoutImages(drawnBy: pictures, hiding: mask)
      let blocks =
        switch lesson.handoutForm {
        case _ where isForTeacher: try SpeakersNotes(lesson: lesson).blocks()
        case .pictures: try PictureSheet(lesson: lesson).blocks(&images)
        case .questions, .worksheet: try QuestionSheet(lesson: lesson).blocks(&images)
        }
      let text = mask.hiding(in: blocks.filter { !$0.isEmpty }.joined(separator: "\n\n"))
      return ([text] + images.definitions).joined(separator: "\n\n")
    }
    var loader = SceneLoader(lesson)
    let heading = lesson.isBuiltIn ? "\(lesson.name): \(lesson.title)" : lesson.title
    let hasFile = lesson.isBuiltIn || isForTeacher
    let start = hasFile ? "Start with" : "Get the lesson's file from your teacher, and start with"
    var blocks = [
      Markdown.heading(heading + (isForTeacher ? " (teacher's copy)" : ""), level: 1),
      Markdown.text(lesson.objective),
      Markdown.text("\(start) \(lesson.startingAdvice) PgDn goes forward and PgUp goes back."),
      hasStandIns ? "Stand-ins such as `xxxxxx` take the place of the Secrets' values." : "",
    ]
    for (index, written) in lesson.scenes.enumerated() {
      let scene = isForTeacher ? written : written.withoutSpoilers
      let listsActions = scene.showsItsSteps && (isForTeacher || !scene.spoilers.contains(.run))
      guard !scene.hasSteps else {
        let measured = isForTeacher ? try loader.playModel(index).run.state.figures : nil
        blocks += LabSheet(lesson: lesson, isForTeacher: isForTeacher).blocks(
          ofScene: index, measured: measured)
        continue
      }
      let start = try loader.open(index)
      let figures = start.state.figures
      let (run, end) = try loader.playModel(index)
      blocks.append(Markdown.heading("\(index + 1). \(scene.title)", level: 2))
      if let cluster: ClusterSpec = scene.cluster {
        blocks.append("*\(Markdown.text(Self.describe(cluster)))*")
        let diagram: String = Self.diagram(cluster)
        if !blocks.contains(diagram) {
          blocks += ["As you go, write in where the pods run, and cross out what fails.", diagram]
        }
      }
      // A built-in scene's setup is no part of its story.
      if !lesson.isBuiltIn, scene.showsItsSteps {
        blocks += Self.preparation(scene, figures)
        if listsActions { blocks += files(of: scene, run).filter { !blocks.contains($0) } }
      }
      blocks += Self.exercise(scene, actions: listsActions ? run.actions : [], figures)
      if scene.showsItsSteps {
        blocks += Self.table(
          of: SceneChain(in: end, after: start.world), in: scene, isFilled: isForTeacher)
      }
      blocks.append(scene.summaryTable(isFilled: isForTeacher))
      blocks += isForTeacher ? Self.key(scene, run) : Self.blank(scene, run)
    }
    return mask.hiding(in: blocks.filter { !$0.isEmpty }.joined(separator: "\n\n"))
  }

  /// What a student needs to build the scene's cluster.
  private static func preparation(_ scene: Scene, _ figures: Figures)
    -> [String]
  {
    let lines = scene.setup.compactMap { $0.shownTree["kubectl"]?.json.stringValue }.map {
      "kubectl " + figures.fill($0)
    }
    let commands =
      lines.isEmpty ? [] : ["Before the scene, these commands have run:", Markdown.code(lines)]
    return manifests(in: scene.setup, "Before the scene, this has been applied:")
      + commands
  }

  /// The files that the scene's commands read, except those that may be a Secret's bare value.
  private func files(of scene: Scene, _ run: ScriptRun) -> [String] {
    let lines = scene.setup.compactMap { $0.shownTree["run"]?.json.stringValue }
    let mayHaveSecrets = hasStandIns || !warnings.isEmpty
    let settings = run.actions.map(\.text).filter { $0.contains(/create (configmap|cm)\s/) }
    return lines.compactMap { GivenFile(line: run.state.figures.fill($0)) }.compactMap { file in
      let isSetting = settings.contains { $0.contains(file.name) }
      let isHarmless = isSetting || !mayHaveSecrets && !file.text.contains("Secret")
      guard file.isManifest || isHarmless else { return nil }
      let rows = file.text.split(separator: "\n", omittingEmptySubsequences: false)
      let code = Markdown.code(rows.dropLast(rows.last == "" ? 1 : 0).map(String.init))
      return Markdown.text("The file `\(file.name)`:") + "\n\n" + code
    }
  }

  private static func manifests(
    in steps: [LessonStep], _ introduction: String
  ) -> [String] {
    let applied = steps.compactMap { $0.shownTree["apply"]?.json }.flatMap { $0.arrayValue ?? [$0] }
      .filter { $0.objectValue != nil }
    let objects = DemoApplication.removed(from: applied)
    guard !objects.isEmpty else { return [] }
    let text = objects.map(\.yaml).joined(separator: "---\n")
    return [
      introduction,
      Markdown.code(
        text.split(separator: "\n", omittingEmptySubsequences: false).dropLast().map(String.init)),
    ]
  }

  /// The chain of steps with their times. The students' copy has only its rows.
  private static func table(of chain: SceneChain, in scene: Scene, isFilled: Bool) -> [String] {
    let steps = chain.rows(in: scene)
    guard !steps.isEmpty else { return [] }
    let rows = steps.map { step -> String in
      guard isFilled else { return "| | | |" }
      let seconds = chain.time(of: step).wholeSeconds
      let time = seconds < 60 ? "\(seconds) s" : "\(seconds / 60) min \(seconds % 60) s"
      let summary = step.summary + (step.drawnReason.map { ": " + $0 } ?? "")
      return Markdown.row([time, step.actor.subject, summary])
    }
    let head = ["| Time | Who acts | What it does, and why |", "|---|---|---|"]
    return [
      isFilled ? "The steps:" : "Fill in the steps as they come:",
      (head + rows).joined(separator: "\n"),
    ]
  }

  /// - Parameter figures: those that are known when the scene opens.
  private static func exercise(
    _ scene: Scene, actions: [ScriptRun.Action], _ figures: Figures
  ) -> [String] {
    func text(_ lines: [String]) -> String { passage(lines, figures) }
    let terms = scene.openingTerms.map { "- *\($0.name):* " + Markdown.text($0.meaning) }
    var blocks = [text([scene.narration]), terms.joined(separator: "\n")]
    if !actions.isEmpty {
      blocks += ["The scene does this:", code(actions)]
      blocks += manifests(in: scene.steps, "It applies this:")
    }
    if let prediction = scene.prediction {
      let label = prediction.answer == nil ? "Vote" : "Predict"
      blocks.append(Markdown.text(figures.fill(prediction.question), labelled: label))
      blocks.append(text(prediction.order.map { "- [ ] " + prediction.label($0) }))
    }
    if let task = scene.task { blocks.append(Markdown.text(figures.fill(task), labelled: "Task")) }
    return blocks
  }

  private static func blank(_ scene: Scene, _ run: ScriptRun) -> [String] {
    let observation = run.actions.isEmpty ? "What do you see?" : "What happened, and why?"
    let question = scene.task == nil ? observation : "What did you do?"
    return [question + " " + String(repeating: "_", count: 50), String(repeating: "_", count: 74)]
  }

  private static func key(_ scene: Scene, _ run: ScriptRun) -> [String] {
    func text(_ lines: [String]) -> String { passage(lines, run.state.figures) }
    var blocks: [String] = []
    if let prediction = scene.prediction, let answer = prediction.answer {
      let right = run.state.figures.fill(prediction.label(answer))
      blocks.append(Markdown.text(right, labelled: "Answer"))
      let reasons = prediction.order.compactMap { prediction.feedback[$0] }.unique
      let feedback = reasons.map { reason in
        let letters = prediction.order.filter { prediction.feedback[$0] == reason }.map(
          prediction.letter)
        return "- Not \(letters.joined(separator: " or ")): \(reason)"
      }
      blocks.append(text(feedback))
    }
    if !run.solutionActions.isEmpty {
      blocks += ["**Solution:**", code(run.solutionActions)]
    }
    blocks += failures(in: scene, run)
    blocks.append(text([scene.explanation]))
    if !scene.notes.isEmpty {
      blocks.append(Markdown.text(run.state.figures.fill(scene.notes), labelled: "Notes"))
    }
    return blocks
  }

  /// The errors that the scene shows, which its explanation does not repeat.
  private static func failures(in scene: Scene, _ run: ScriptRun) -> [String] {
    let steps = scene.solution + scene.steps
    return run.actions.flatMap { action -> [String] in
      let exitCode = steps.dropFirst(action.step).first?.tree["exitCode"]?.json.integerValue ?? 0
      guard exitCode != 0, action.showsOutput, !action.output.isEmpty else { return [] }
      let lines = action.output.split(separator: "\n").map(String.init)
      return ["This command fails:", Markdown.code([action.text] + lines)]
    }
  }

  private static func passage(_ lines: [String], _ figures: Figures) -> String {
    Markdown.text(figures.fill(lines.joined(separator: "\n")))
  }

  /// A fault is a comment, because nobody could type its words.
  private static func code(_ actions: some Sequence<ScriptRun.Action>) -> String {
    Markdown.code(actions.map { $0.isCommand ? $0.text : "# " + $0.text })
  }

  /// The machines as rows of boxes, for the learner to mark up.
  static func diagram(_ cluster: ClusterSpec) -> String {
    func boxes(_ names: [String], _ parts: [String]) -> [String] {
      let titles: [String] =
        names.count > 5 ? names.prefix(4) + ["\(names.count - 4) more"] : names
      guard let width: Int = (titles + parts).map(\.count).max(), !titles.isEmpty else { return [] }
      func row(_ cell: (String) -> String) -> String { titles.map(cell).joined(separator: " ") }
      func inside(_ text: String) -> String {
        "| " + text + String(repeating: " ", count: width - text.count) + " |"
      }
      let edge: String = row { _ in "+" + String(repeating: "-", count: width + 2) + "+" }
      return [edge, row(inside), edge] + parts.map { part in row { _ in inside(part) } } + [edge]
    }
    let control: [String] = ["API server", "scheduler", "controllers"]
    let members = cluster.etcdMachines.filter { $0.role == .etcd }.map(\.name)
    let tiers: [(link: String, lines: [String])] = [
      ("", boxes(members, ["etcd"])),
      (
        "the API servers store every object in etcd",
        boxes(cluster.masters.map(\.name), control + (members.isEmpty ? ["etcd"] : []))
      ),
      (
        "each kubelet watches an API server for its pods",
        boxes(cluster.workers.map(\.name), ["kubelet", "pods:", ""])
      ),
    ]
    var lines: [String] = []
    for (link, tier) in tiers where !tier.isEmpty {
      lines += (lines.isEmpty ? [] : ["      ^", "      | " + link]) + tier
    }
    return Markdown.code(lines)
  }

  private static func describe(_ cluster: ClusterSpec) -> String {
    let counts: [(count: Int, noun: String)] = [
      (cluster.masters.count, "master"), (cluster.workers.count, "worker"),
      (cluster.etcdMachines.count, "\(cluster.etcd.rawValue) etcd member"),
    ]
    let machines: [String] = counts.filter { $0.count > 0 }
      .map { "\($0.count) \($0.noun)\($0.count == 1 ? "" : "s")" }
    let flags: [String] = cluster.flags.map { "`\($0.component) --\($0.name)=\($0.value)`" }
    return "New cluster: \((machines + flags).joined(separator: ", "))."
  }
}

extension Scene {
  /// What a blind scene does is its secret, and what follows a task would give that away.
  fileprivate var showsItsSteps: Bool { !isBlind && task == nil }

  var withoutSpoilers: Scene {
    var scene = self
    if spoilers.contains(.title) { scene.title = task == nil ? "The next scene" : "Your turn" }
    if spoilers.contains(.say) { scene.narration = "Read this scene's text on the screen." }
    if spoilers.contains(.question) { scene.prediction?.question = "The screen has the question." }
    if spoilers.contains(.task), task != nil { scene.task = "Do what the screen asks." }
    return scene
  }
}
