import Basics
import Engine
import KubeAPI
import Manifests
import Scenarios

/// A scenario divided into scenes, with narration, predictions, tasks and checkpoints.
public struct Lesson: Sendable {
  public enum Level: String, Sendable, CaseIterable {
    case beginner, intermediate, advanced

    public var title: String { rawValue.prefix(1).uppercased() + rawValue.dropFirst() }
  }

  /// A worksheet has all the texts and commands. A lecture's students need only the questions, or
  /// each scene's picture with its conclusion.
  enum HandoutForm: String, Sendable, CaseIterable { case worksheet, questions, pictures }

  /// What answers, progress and classes store.
  public let id: String
  public internal(set) var title: String
  /// What the learner will be able to do afterwards.
  public internal(set) var objective: String
  /// The estimated class time; nil if the file does not give one.
  public let minutes: Int?
  public let level: Level?
  /// The path of its file, or the ID of a built-in lesson.
  public let file: String
  /// Replaces the seed of every cluster in the lesson.
  public var seed: UInt64?
  /// Never empty, and the first scene always has a cluster.
  public var scenes: [Scene]
  /// Tells it from other lessons of the same name; empty if the file has none.
  var uid: String = ""
  var handoutForm: HandoutForm = .worksheet
  /// Whether it is made for a clicker: nothing moves on by itself.
  public internal(set) var isStepped: Bool = false
  /// Whether a clicker also takes it through its tasks, of which nothing is graded.
  public private(set) var isPresented: Bool = false
  /// Whether it has a `deploy` step, whose manifests can be replaced.
  public internal(set) var takesApplication: Bool = false
  /// The name under which the user has asked for it, if that is not `name`.
  public var typedName: String?

  /// The same lesson for a room, with beats in each scene that can have them.
  public var presented: Lesson {
    var lesson = self
    lesson.isStepped = true
    lesson.isPresented = true
    for index in scenes.indices where scenes[index].canHaveBeats && !scenes[index].hasBeats {
      lesson.scenes[index].pace = scenes[index].paceWhenPresented
    }
    return lesson
  }

  public var isBuiltIn: Bool { file == id }

  var takesTurns: Bool { scenes.contains { $0.cluster?.takesTurns == true } }

  var withoutTurns: Lesson {
    var lesson = self
    for index in scenes.indices { lesson.scenes[index].cluster?.takesTurns = false }
    return lesson
  }
  /// The same lesson on clusters whose etcd has this topology.
  func with(etcd topology: ClusterSpec.EtcdTopology) -> Lesson {
    var lesson = self
    for index in scenes.indices {
      lesson.scenes[index].cluster = scenes[index].cluster?.with(etcd: topology)
    }
    return lesson
  }

  /// The same lesson with the kind of etcd that one of its scenes does not have.
  package func onOtherTopology(than scene: Int) -> Lesson {
    let own = scenes[...scene].compactMap(\.cluster).last?.etcd
    return with(etcd: own == .external ? .stacked : .external)
  }

  /// What users type and see.
  public var name: String { isBuiltIn ? LessonLibrary.name(ofID: id) : id }

  /// How a learner starts it, and hands the work in.
  var startingAdvice: String {
    let handIn =
      "To hand your work in, add `--answers FILE`, at the start or at the end, and send that file "
      + "to your teacher."
    return "`\(startingCommand)`." + (isMarked ? " " + handIn : "")
  }

  /// Whether it has a task, or a question with a right answer.
  public var isMarked: Bool { scenes.contains { $0.task != nil || $0.prediction?.answer != nil } }

  /// What a learner types to play it. It gives no folder away.
  public var startingCommand: String {
    let fileName = file.split(separator: "/").last.map(String.init) ?? file
    return "orrery lesson \(isBuiltIn ? name : fileName)" + (seed.map { " --seed \($0)" } ?? "")
  }
}

/// One part of a lesson: narration, a prediction or task, the steps to run, and an explanation.
public struct Scene: Sendable {
  /// The dashboard's views.
  public enum View: String, Sendable, CaseIterable {
    case overview, map, nodes, pods, etcd, control, network, trace, next, beliefs
    /// Shows the trace, and after the run the steps of the scene's last kubectl write.
    case request
  }

  public enum Layout: String, Sendable, CaseIterable { case picture, tables, application }

  /// A field that can answer a question for somebody who reads ahead.
  enum Spoiler: String, Sendable, CaseIterable { case title, say, question, task, run }

  public var title: String
  /// Identifies the scene as written, so that saved answers notice an edit.
  var digest: String = ""
  /// That one, and those that it had before edits that change no mark.
  var equivalentDigests: [String] = []
  /// The edition of the lesson that added it. Saved progress numbers the older scenes first.
  var edition: Int = 1
  /// The heading of the part of the lesson that it belongs to.
  public var part: String = ""
  public var view: View = .overview
  /// Nil for the whole dashboard.
  public var stage: Stage?
  /// The same before its beats have added their parts.
  public internal(set) var openingStage: Stage?
  /// Narrows the view, as the `/` key does.
  public var filter: String = ""
  /// The overview's layout; nil keeps the user's.
  public var layout: Layout?
  /// The names of keys that arrange the view when it opens.
  public var keys: [String] = []
  /// What the scene is about: names, objects or texts that the view shows. They may cite figures.
  public var focus: [String] = []
  /// The actor whose newest decision a stage opens between steps; empty for whoever acted last.
  public var decider: String = ""
  /// Hides the cluster until the scene has run, so the learner must investigate with commands.
  public var isBlind: Bool = false
  /// A new cluster to boot; nil continues where the previous scene ended.
  public var cluster: ClusterSpec?
  /// Runs before the scene opens.
  public var setup: [LessonStep] = []
  public var narration: String = ""
  public var prediction: Prediction?
  public var task: String?
  /// The learner is to find a cause, so the screen does not tell it unasked.
  public var isPuzzle: Bool = false
  /// Shown one at a time, before the solution.
  public var hints: [String] = []
  /// The model solution, which runs if the learner asks for it.
  public var solution: [LessonStep] = []
  /// Empty unless the task is divided. Its solution is then made from these, and it has no run.
  public internal(set) var taskSteps: [TaskStep] = []
  /// Whether only what works on a real cluster may solve the task.
  public internal(set) var needsRealCommands: Bool = false
  /// Whether `heal` is an answer to the task, although its solution does without.
  var allowsHeal: Bool = false
  public var steps: [LessonStep] = []
  public var pace: Pace = .film
  /// What `--present` gives a scene that a learner sees as a film.
  var paceWhenPresented: Pace = .mainSteps
  public var summary: [SummaryRow] = []
  /// Plays once the steps have run.
  public var slowMotion: Slow?
  /// Shown only if every checkpoint holds.
  public var explanation: String = ""
  /// What the students' handout leaves out.
  var spoilers: Set<Spoiler> = []
  /// Whether a handout has its steps. Otherwise they are only on the screen.
  var isOnSheet: Bool = true
  /// For the teacher.
  public var notes: String = ""
  /// What the speaker can try here, each with its keys.
  public var whatIfs: [String] = []
  /// Whether a speaker who is short of time can leave it out.
  public var isOptional: Bool = false
  /// The terms that its narration and its explanation introduce.
  public internal(set) var openingTerms: [Glossary.Term] = []
  public internal(set) var resultTerms: [Glossary.Term] = []
  /// The terms that the learner has not met by the time it runs.
  public internal(set) var unknownTerms: [Glossary.Term] = []
  /// Those, and in a beginner's lesson the terms that no lesson before it has introduced.
  public internal(set) var unintroducedTerms: [Glossary.Term] = []

  /// Whether it has only text, which then gets the whole screen.
  public var isSlide: Bool {
    stage?.isEmpty == true && view == .overview && steps.isEmpty && task == nil
  }

  /// The names of the checkpoints, in order.
  public var checkpoints: [String] { steps.compactMap(\.checkpoint) }
}

/// A step as written. It is validated when the file is read, and read again when it runs, because
/// only then are the figures in it known.
public struct LessonStep: Sendable {
  /// How an export shows a step, and what it hides in the step's output.
  struct Cover: Sendable {
    let tree: YAMLTree
    let mask: SecretMask
  }

  let tree: YAMLTree
  let syntax: ScenarioSyntax
  var cover: Cover?

  var shownTree: YAMLTree { cover?.tree ?? tree }

  var verb: String { tree.fields.first?.key ?? "" }

  /// Whether it runs a command, a fault or a move, and does not only wait or look.
  var acts: Bool {
    !["wait", "until", "expect", "check", "let", "measure", "track"].contains(verb)
  }

  /// What a checkpoint says while it does not hold, in place of what it has found.
  var advice: String? { tree["otherwise"]?.json.stringValue }

  /// A restore counts as a fault, because it takes data away from a running cluster.
  public var isFault: Bool {
    verb == "fail" || verb == "kill"
      || tree["etcdutl"]?.json.stringValue?.contains("snapshot restore") == true
  }

  var checkpoint: String? {
    guard case .string(let name)? = tree["check"]?.json else { return nil }
    return name
  }
}
