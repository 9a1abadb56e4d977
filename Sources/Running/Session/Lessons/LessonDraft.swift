import Basics
import Branching
import Engine
import FileAccess
import Inspection
import KubeAPI
import Lessons
import Scenarios

/// A session as a lesson that a person can edit: what was typed, with a scene for each bookmark, and
/// the steps' captions as a first narration.
package struct LessonDraft {
  package private(set) var text: String = ""
  /// What the lesson lacks or may do differently.
  package private(set) var omissions: [String] = []

  private let session: ClusterSession
  private let captions: [(at: Tick, isUsers: Bool, text: String)]
  /// If not, a command is replaced by the requests that it sent, which cannot fail a scene.
  private let keepsCommands: Bool

  private static let firstLine: String = "# A lesson made by :lesson save. Edit it as you like.\n"
  private static let mostCaptions: Int = 3
  /// A command with one of these words reads something that the lesson would not have.
  private static let wordsOfFiles: [String] = [
    "-f", "-k", "--filename", "--from-file", "edit", "cp",
  ]

  package init(_ session: ClusterSession, name: String) {
    self.init(session, name: name, keepsCommands: true)
    guard !passesCheck else { return }
    self.init(session, name: name, keepsCommands: false)
    omit("a command fails when it is repeated, so the requests stand in place of all commands")
  }

  private init(_ session: ClusterSession, name: String, keepsCommands: Bool) {
    self.session = session
    self.keepsCommands = keepsCommands
    var story = Story(after: .none)
    captions = story.read(session.timeline).filter { !$0.isRepeat }.map {
      ($0.step.at, $0.step.actor == .user, $0.step.caption.text)
    }
    let preamble = Recording(session.timeline.initialSpec).preamble(name: name).split(
      separator: "\n")
    text = Self.firstLine + "apiVersion: orrery/v1\nkind: Lesson\n"
    text += "metadata: {name: \(Self.quoted(name)), title: \(Self.quoted(name))}\n"
    text += preamble.drop { !$0.hasPrefix("cluster:") }.joined(separator: "\n") + "\nscenes:\n"
    addScenes()
  }

  private var passesCheck: Bool {
    guard let lesson = try? LessonReader.read(bytes: Array(text.utf8), file: "draft.yaml") else {
      return false
    }
    return (try? LessonCheck(lesson))?.passed == true
  }

  private mutating func addScenes() {
    let timeline = session.timeline
    var rest = timeline.inputs[..<timeline.seen].filter(\.input.isChange)[...]
    var start = min(session.openedAt ?? timeline.start, timeline.now)
    let setup = rest.prefix { $0.at < start }
    rest = rest.dropFirst(setup.count)
    let marks = session.bookmarks.filter {
      $0.branch == timeline.branchID && (start..<timeline.now).contains($0.at)
    }
    var ends = marks.sorted { $0.at < $1.at }.map { (at: $0.at, title: $0.name) }
    ends.append((at: timeline.now, title: "What happens"))
    for (index, end) in ends.enumerated() {
      let own = index + 1 == ends.count ? rest : rest.prefix { $0.at < end.at }
      rest = rest.dropFirst(own.count)
      text += "  - title: \(Self.quoted(end.title))\n"
      if index == 0, let first = setup.first {
        add("setup", steps(of: setup, from: first.at, to: start))
      }
      narrate(from: start, to: end.at)
      add("run", steps(of: own, from: start, to: end.at))
      start = end.at
    }
  }

  private mutating func add(_ field: String, _ steps: [String]) {
    guard !steps.isEmpty else { return }
    text +=
      "    \(field):\n"
      + steps.map { "      - " + $0.replacing("\n    ", with: "\n        ") + "\n" }.joined()
  }

  private mutating func narrate(from start: Tick, to end: Tick) {
    func told(isUsers: Bool) -> String {
      let own = captions.filter { (start...end).contains($0.at) && $0.isUsers == isUsers }
      return own.prefix(Self.mostCaptions).map(\.text).joined(separator: " ").replacing(
        "$(", with: "$$(")
    }
    let actions = told(isUsers: true)
    let effects = told(isUsers: false)
    text += "    say: \(Self.quoted(actions.isEmpty ? "Watch the cluster." : actions))\n"
    if !effects.isEmpty { text += "    explain: \(Self.quoted(effects))\n" }
  }

  private mutating func steps(
    of inputs: ArraySlice<Timeline.Recorded>, from start: Tick, to end: Tick
  ) -> [String] {
    var steps: [String] = []
    var now = start
    // The command whose further requests need no step of their own.
    var command: RecordedCommand?
    for recorded in inputs {
      defer { now = recorded.at }
      if let command, recorded.command === command { continue }
      let typed = typedStep(of: recorded.command)
      command = typed == nil ? nil : recorded.command
      steps += Self.waits(for: recorded.at - now)
      if let step = typed ?? step(of: recorded.input) { steps.append(step) }
      if case .request(let request) = recorded.input, request.kind == .pod, request.verb != .create,
        typed?.contains(request.name) != false
      {
        omit("it names the pod \(request.name), which may get another name in the lesson")
      }
    }
    return steps + Self.waits(for: end - now)
  }

  private func typedStep(of command: RecordedCommand?) -> String? {
    guard keepsCommands, let command, let program = command.words.first,
      ["kubectl", "etcdctl"].contains(program),
      !command.words.contains(where: { word in
        Self.wordsOfFiles.contains(String(word.prefix { $0 != "=" }))
      })
    else { return nil }
    let namespace = command.namespace.isEmpty ? [] : ["-n", command.namespace]
    let line = ShellWords.line(namespace + command.words.dropFirst())
    return "\(program): " + Self.quoted(line.replacing("$(", with: "$$("))
  }

  private mutating func step(of input: Input) -> String? {
    var recording = Recording(session.timeline.initialSpec)
    switch input {
    case .request(let request):
      if keepsCommands, request.verb == .create, request.subresource == nil,
        case .object(let object)? = request.body
      {
        return "apply: " + String(decoding: object.json().encoded(), as: UTF8.self)
      }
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
    if rest < .seconds(2) { return wholeHours + ["wait: \(rest.microseconds / 1_000)ms"] }
    return wholeHours + ["wait: \((rest + .milliseconds(500)).wholeSeconds)s"]
  }

  private static func quoted(_ text: String) -> String {
    String(decoding: JSONValue.string(text).encoded(), as: UTF8.self)
  }
}

extension SessionFiles {
  /// A lesson is there to be edited, so not even an earlier draft is replaced unasked.
  package func saveLesson(_ session: ClusterSession, to path: String, force: Bool) -> (
    text: String, isProblem: Bool
  ) {
    do throws(FileProblem) {
      let file = try OutputFile(
        path, as: OutputType("a new lesson") { _ in false }, force: force, inputs: inputPaths)
      let draft = LessonDraft(session, name: String(Paths.name(of: path).prefix { $0 != "." }))
      try file.write(draft.text)
      let note = draft.omissions.isEmpty ? "" : ", but " + draft.omissions.joined(separator: "; ")
      return ("written: \(path)\(note)", !draft.omissions.isEmpty)
    } catch {
      return (error.refusalLine, true)
    }
  }
}
