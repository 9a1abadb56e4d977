import Basics
import Branching
import Engine
import FileAccess
import Inspection
import KubeAPI
import Lessons
import Manifests
import Scenarios

/// A session as a lesson that a person can edit: what was typed, with a scene for each thing that the
/// user did, or for each bookmark, and the story's steps as a first narration.
package struct LessonDraft {
  package private(set) var text: String = ""
  /// What the lesson lacks or may do differently.
  package private(set) var omissions: [String] = []

  /// How much of what was typed the lesson repeats. A command can fail a scene, and a request cannot.
  private enum Fidelity { case allCommands, changingCommands, requestsOnly }

  private let session: ClusterSession
  private let story: [Step]
  private let fidelity: Fidelity
  /// The commands that have their step. Their further requests need none.
  private var toldCommands: [RecordedCommand] = []
  private var hasRequestSteps: Bool = false

  private static let opening: String = """
    # A lesson made by :lesson save. Edit it as you like; `orrery manual writing-lessons` lists the fields.
    # To ask a question, give a scene a prediction, and end its run with a check of the answer:
    #   predict: {question: "Do the pods stay ready?", options: ["Yes", "No"], answer: a}
    #   run:
    #     - {check: They are ready, that: {pods: {selector: app=web, ready: 6}}}
    apiVersion: orrery/v1
    kind: Lesson

    """
  private static let mostCaptions: Int = 3
  private static let mostScenes: Int = 100
  /// A command with one of these words reads something that the lesson would not have, or never ends.
  private static let unrepeatableWords: [String] = [
    "-f", "-k", "--filename", "--from-file", "edit", "cp", "-w", "--watch", "watch", "--follow",
  ]
  /// How long the next step waits for a request, which does not wait for its own answer.
  private static let answerTime: Basics.Span = .milliseconds(100)

  package init(_ session: ClusterSession, name: String) {
    self.init(session, name: name, .allCommands)
    if check() { return }
    self.init(session, name: name, .changingCommands)
    omit("the commands that only read are left out, because one fails when it is repeated")
    if check() { return }
    self.init(session, name: name, .requestsOnly)
    omit("a command fails when it is repeated, so the requests stand in place of all commands")
    if check() { return }
    omit("a step still fails, which `orrery lesson FILE --check` shows")
  }

  private init(_ session: ClusterSession, name: String, _ fidelity: Fidelity) {
    self.session = session
    self.fidelity = fidelity
    var reader = Story(after: .none)
    story = (reader.read(session.timeline) + reader.finish()).filter { !$0.isRepeat }.map(\.step)
    let preamble = Recording(session.timeline.initialSpec).preamble(name: name).split(
      separator: "\n")
    text = Self.opening + "metadata: {name: \(Self.literal(name)), title: \(Self.literal(name))}\n"
    text += preamble.drop { !$0.hasPrefix("cluster:") }.joined(separator: "\n") + "\nscenes:\n"
    addScenes()
  }

  /// Plays the lesson, and notes a request that has no effect in it. Returns whether it passes.
  private mutating func check() -> Bool {
    guard let lesson = try? LessonReader.read(bytes: Array(text.utf8), file: "draft.yaml"),
      let result = try? LessonCheck(lesson)
    else { return false }
    if hasRequestSteps, let refusal = result.refusals.first {
      omit("a request is refused when it is repeated (\(refusal.message))")
    }
    return result.passed
  }

  private mutating func addScenes() {
    let timeline = session.timeline
    let inputs = timeline.inputs[..<timeline.seen]
    let starts = sceneStarts
    let ends = starts.dropFirst().map(\.cut) + [SessionCut(endOf: timeline)]
    let setup = inputs[..<starts[0].cut.input].filter(\.input.isChange)
    for (index, (title, start)) in starts.enumerated() {
      let end = ends[index]
      let own = inputs[start.input..<end.input].filter(isKept)
      let told = story.filter { start.precedes($0) && !end.precedes($0) }
      text += "  - title: \(title.quotedYAML)\n"
      add("say", Self.introduction(to: told))
      add("run", steps(of: own, from: start.at, to: end.at))
      add("explain", Self.explanation(of: told))
      if index == 0, let first = setup.first {
        add("setup", steps(of: setup, from: first.at, to: start.at))
      }
    }
  }

  /// A scene begins at each bookmark that something follows. What comes before the first is a scene if
  /// anything was typed.
  private var sceneStarts: [(title: String, cut: SessionCut)] {
    let timeline = session.timeline
    let openedAt = min(session.openedAt ?? timeline.start, timeline.now)
    let opening = SessionCut(at: openedAt, afterChanges: 0, in: timeline)
    var starts: [(title: String, cut: SessionCut)] = []
    for mark in session.bookmarksHere where (openedAt...timeline.now).contains(mark.at) {
      let cut = SessionCut(at: mark.at, afterChanges: mark.changesBefore, in: timeline)
      guard cut.at < timeline.now || cut.input < timeline.seen else { continue }
      // A branch's own bookmark replaces the one that it inherits at the same time.
      starts.removeAll { $0.cut.at == cut.at }
      starts.append((mark.name, cut))
    }
    guard let first = starts.first else { return actionStarts(after: opening) }
    let hasPrelude = timeline.inputs[opening.input..<first.cut.input].contains(where: isKept)
    return hasPrelude ? [("The start", opening)] + starts : starts
  }

  /// Without bookmarks, a scene begins with each command or fault that changed the cluster.
  private func actionStarts(after opening: SessionCut) -> [(title: String, cut: SessionCut)] {
    let timeline = session.timeline
    var starts: [(title: String, cut: SessionCut)] = []
    var commands: Set<TraceID> = []
    for step in story where opening.precedes(step) && !step.isTrouble {
      guard let command = step.command, commands.insert(command).inserted,
        starts.count < Self.mostScenes,
        let cut = SessionCut(before: command, in: timeline), cut.input >= opening.input,
        cut.input > starts.last?.cut.input ?? -1
      else { continue }
      let title = step.futureAction(isRepeat: false).trimmingPrefix("will ")
      starts.append(
        (title.prefix(1).uppercased() + title.dropFirst(), starts.isEmpty ? opening : cut))
    }
    return starts.isEmpty ? [("What happens", opening)] : starts
  }

  private func isKept(_ recorded: Timeline.Recorded) -> Bool {
    recorded.input.isChange || fidelity == .allCommands && recorded.command != nil
  }

  private mutating func add(_ field: String, _ passage: String) {
    guard !passage.isEmpty else { return }
    text += "    \(field): \(Self.literal(passage))\n"
  }

  private mutating func add(_ field: String, _ steps: [String]) {
    guard !steps.isEmpty else { return }
    text +=
      "    \(field):\n"
      + steps.map { "      - " + $0.replacing("\n    ", with: "\n        ") + "\n" }.joined()
  }

  private static func introduction(to told: [Step]) -> String {
    let own = told.filter { $0.actor == .user }.prefix(mostCaptions)
    let sentences = own.map { $0.announcements(isRepeat: false)[0] + "." }
    return sentences.isEmpty ? "Watch the cluster." : sentences.joined(separator: " ")
  }

  /// How it began, and how it ended. What an earlier scene's command still brings about is left out.
  private static func explanation(of told: [Step]) -> String {
    let own = Set(told.compactMap(\.command))
    let effects = told.filter { step in
      step.actor != .user && (own.isEmpty || step.origin.map(own.contains) ?? true)
    }
    let chosen = effects.dropLast().prefix(mostCaptions) + effects.suffix(1)
    return chosen.map(\.caption.text).joined(separator: " ")
  }

  private mutating func steps(of inputs: [Timeline.Recorded], from start: Tick, to end: Tick)
    -> [String]
  {
    var steps: [String] = []
    var now = start
    var awaitsAnswer = false
    func waits(until tick: Tick) -> [String] {
      let pause = tick - now
      let mustWait = awaitsAnswer && pause > .zero
      return Self.waits(for: mustWait ? max(pause, Self.answerTime) : pause)
    }
    for recorded in inputs {
      defer { now = recorded.at }
      if toldCommands.contains(where: { $0 === recorded.command }) { continue }
      steps += waits(until: recorded.at)
      awaitsAnswer = false
      if let command = recorded.command, let typed = typedStep(of: command) {
        toldCommands.append(command)
        steps.append(typed)
      } else if recorded.input.isChange {
        if let step = step(of: recorded.input) { steps.append(step) }
        if case .request(let request) = recorded.input {
          awaitsAnswer = manifest(of: request) == nil
        }
      } else if let command = recorded.command, onlyReads(command) {
        omit("a command that watches, or that reads in a shell, is left out")
      }
      noteNamedPod(in: recorded)
    }
    return steps + waits(until: end)
  }

  private mutating func noteNamedPod(in recorded: Timeline.Recorded) {
    guard case .request(let request) = recorded.input, request.kind == .pod,
      request.verb != .create, recorded.input.isChange,
      recorded.command?.words.contains(where: { $0.contains(request.name) }) != false
    else { return }
    omit("it names the pod \(request.name), which may get another name in the lesson")
  }

  private func onlyReads(_ command: RecordedCommand) -> Bool {
    !session.timeline.inputs.contains { $0.command === command && $0.input.isChange }
  }

  private func typedStep(of command: RecordedCommand) -> String? {
    let isRepeatable = !command.words.contains { word in
      Self.unrepeatableWords.contains(String(word.prefix { $0 != "=" }))
    }
    guard fidelity != .requestsOnly, isRepeatable, let program = command.words.first,
      ["kubectl", "etcdctl"].contains(program)
    else { return nil }
    let namespace = command.namespace.isEmpty ? [] : ["-n", command.namespace]
    let line = ShellWords.line(namespace + command.words.dropFirst())
    let step = "\(program): " + Self.literal(line)
    return onlyReads(command) ? "{\(step), show: true}" : step
  }

  /// The request's object, if applying it has the request's effect.
  private func manifest(of request: APIRequest) -> APIObject? {
    guard fidelity != .requestsOnly, request.verb == .create, request.subresource == nil,
      request.kind != .binding, case .object(let object)? = request.body
    else { return nil }
    let hasName = !object.metadata.name.isEmpty
    let hasOwners = !object.metadata.ownerReferences.isEmpty
    let landsInItsNamespace = [object.metadata.namespace, "default"].contains(request.namespace)
    return hasName && !hasOwners && landsInItsNamespace ? object : nil
  }

  /// The manifest as the user wrote it, if kubectl has kept that, and as YAML.
  private static func applyStep(for object: APIObject) -> String {
    let written = object.metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"]
    let manifest = written.flatMap { try? JSONParser.parse(Array($0.utf8)) } ?? object.json()
    let lines = manifest.yaml.split(separator: "\n", omittingEmptySubsequences: false)
    return "apply:" + lines.dropLast(lines.last == "" ? 1 : 0).map { "\n      " + $0 }.joined()
  }

  private mutating func step(of input: Input) -> String? {
    var recording = Recording(session.timeline.initialSpec)
    switch input {
    case .request(let request):
      if let object = manifest(of: request) { return Self.applyStep(for: object) }
      hasRequestSteps = true
      var own = request.unconditional
      own.options.command = 0
      own.options.origin = nil
      own.dialsAnew = true
      return recording.action(.request(own)).replacing("$(", with: "$$(")
    case .fail, .heal, .healAll, .kill, .load, .role, .addMachine, .removeMachine:
      return recording.action(input)
    case .ssh, .terminal, .files, .hangUp: omit("what was typed in a shell is left out")
    case .deliver, .hold, .drop: omit("the messages that were held or dropped are left out")
    case .etcdOpen, .etcdRequest, .etcdClose, .etcdRestore, .etcdJoin, .etcdForceNewCluster:
      omit("a direct change of etcd is left out")
    }
    return nil
  }

  private mutating func omit(_ what: String) {
    if !omissions.contains(what) { omissions.append(what) }
  }

  /// A lesson's step may wait for an hour.
  private static func waits(for span: Basics.Span) -> [String] {
    guard span > .zero else { return [] }
    let hours = span.wholeSeconds / 3_600
    let wholeHours = Array(repeating: "wait: 1h", count: hours)
    let rest = span - .minutes(60 * hours)
    if rest < .milliseconds(100) { return wholeHours }
    if rest < .seconds(2) { return wholeHours + ["wait: \(rest.microseconds / 100_000 * 100)ms"] }
    return wholeHours + ["wait: \((rest + .milliseconds(500)).wholeSeconds)s"]
  }

  /// The text in quotes, for a field in which `$(name)` would be a figure.
  private static func literal(_ text: String) -> String {
    text.replacing("$(", with: "$$(").quotedYAML
  }
}

extension SessionFiles {
  /// A lesson is there to be edited, so not even an earlier draft is replaced unasked.
  package func saveLesson(_ session: ClusterSession, to path: String, force: Bool) -> (
    text: String, isProblem: Bool
  ) {
    do throws(FileProblem) {
      guard force || FileStatus(path)?.isRegular != true else {
        throw FileProblem(path, "the file exists", kind: .occupied)
      }
      let type = OutputType("a lesson") { _ in false }
      let file = try OutputFile(path, as: type, force: force, inputs: inputPaths)
      let draft = LessonDraft(session, name: String(Paths.name(of: path).prefix { $0 != "." }))
      try file.write(draft.text)
      let note = draft.omissions.isEmpty ? "" : ", but " + draft.omissions.joined(separator: "; ")
      return ("written: \(path)\(note)", !draft.omissions.isEmpty)
    } catch {
      return (error.refusalLine, true)
    }
  }
}
