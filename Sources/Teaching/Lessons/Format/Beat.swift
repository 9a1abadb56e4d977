import Engine
import Manifests
import Scenarios
import Story

extension Scene {
  /// One caption with its picture, at which a scene waits for the next key.
  public struct Beat: Sendable {
    /// The moment of the run that it shows. Each is the first that fits after the beat before.
    enum Anchor: Sendable {
      /// A step by the actor of this name, whose caption has these words.
      case step(actor: String, words: String)
      /// The end of the command whose line has these words.
      case command(words: String)
      /// A write of this object, given as `serviceaccount/default`.
      case write(object: String)
      case check(name: String)
      /// The moment of the beat before.
      case same
    }

    var anchor: Anchor
    /// The hop of the anchor's slow motion that it shows; nil for the cluster after it.
    var hop: SlowMotion.Stage?
    /// Empty for the step's or the hop's own caption.
    var caption: String = ""
    /// It takes the place of the scene's.
    public internal(set) var focus: [String] = []
    /// Whether it is taken from the same scene, played with the other kind of etcd.
    public internal(set) var isOnOtherTopology: Bool = false

    /// The scene's stage, with the parts that this beat and those before it have added.
    public internal(set) var stage: Stage?
    /// Whether its picture stands for the scene on paper.
    var isPrinted: Bool = false
    /// Whether its command's output and its caption have the whole screen.
    var isSlide: Bool = false
    /// Whether the room sees what its command has printed.
    var showsAnswer: Bool = true
    /// What its caption says of the cluster, and of the one with the other kind of etcd.
    var claims: [LessonStep] = []
    var claimsOnOtherTopology: [LessonStep] = []

    static let most: Int = 8
    /// Orrery chooses no more than these.
    static let mostChosen: Int = 6
  }

  /// How a scene moves from its opening to its result.
  public enum Pace: Sendable {
    case film
    /// Orrery chooses the beats.
    case mainSteps
    case beats([Beat])
  }

  public var hasBeats: Bool { if case .film = pace { false } else { true } }
  var canHaveBeats: Bool { task == nil && !isBlind && !steps.isEmpty }
}

// Reads a scene's `beats`.
extension LessonReader {
  private static let anchors: [String] = ["step", "command", "write", "check"]

  /// - Parameter isStepped: whether the lesson asks for beats in every scene.
  func pace(of scene: Scene, _ tree: YAMLTree?, isStepped: Bool) throws(ManifestProblem)
    -> Scene.Pace
  {
    guard let tree else { return isStepped && scene.canHaveBeats ? .mainSteps : .film }
    guard scene.canHaveBeats else {
      throw syntax.problem(tree, "expected beats only in a scene with a run, and no task or blind")
    }
    var beats: [Scene.Beat] = []
    for item in try syntax.list(tree, of: "beats", 0...Scene.Beat.most) {
      beats.append(try beat(item, in: scene, isFirst: beats.isEmpty))
    }
    return .beats(beats)
  }

  /// Gives the scene its cards, and each beat the stage that it has by then.
  func furnish(_ scene: inout Scene, from tree: YAMLTree, on cluster: ClusterSpec)
    throws(ManifestProblem)
  {
    if let field = tree["cards"] {
      guard scene.stage != nil, scene.view == .overview else {
        throw syntax.problem(field, "expected a stage in the overview; `stage: []` has only cards")
      }
      scene.stage?.cards = try cards(field)
    }
    scene.openingStage = scene.stage
    guard case .beats(var beats) = scene.pace else { return }
    for (index, item) in (tree["beats"]?.items ?? []).enumerated() {
      if let added = item["add"] {
        guard scene.stage != nil else { throw syntax.problem(added, "expected a stage to add to") }
        try scene.stage?.change(added, isAdding: true, cluster, syntax)
      }
      beats[index].stage = scene.stage
    }
    if let whole = scene.stage {
      scene.openingStage = scene.openingStage?.leading(to: whole)
      for index in beats.indices { beats[index].stage = beats[index].stage?.leading(to: whole) }
    }
    scene.pace = .beats(beats)
  }

  private func beat(_ tree: YAMLTree, in scene: Scene, isFirst: Bool) throws(ManifestProblem)
    -> Scene.Beat
  {
    try syntax.check(
      tree,
      Self.anchors + [
        "with", "hop", "say", "focus", "otherTopology", "add", "print", "output", "that",
        "thatOnOtherTopology", "slide",
      ])
    let staysAtMoment = !isFirst && Self.anchors.allSatisfy { tree[$0] == nil }
    var beat = Scene.Beat(anchor: staysAtMoment ? .same : try anchor(tree, in: scene))
    if let slide = tree["slide"] { beat.isSlide = try syntax.bool(slide) }
    if let hop = tree["hop"] { beat.hop = try syntax.choice(hop) as SlowMotion.Stage }
    beat.caption = try prose(tree["say"])
    beat.focus = try texts(tree["focus"], of: "names or texts")
    if let other = tree["otherTopology"] { beat.isOnOtherTopology = try syntax.bool(other) }
    if let printed = tree["print"] { beat.isPrinted = try syntax.bool(printed) }
    if let output = tree["output"] { beat.showsAnswer = try syntax.bool(output) }
    beat.claims = try claims(tree["that"])
    beat.claimsOnOtherTopology = try claims(tree["thatOnOtherTopology"])
    let hasOwnWords = beat.hop != nil || tree["step"] != nil || tree["command"] != nil
    guard hasOwnWords || !beat.caption.isEmpty else {
      throw syntax.problem(tree, "expected a field \"say\" with this beat's caption")
    }
    return beat
  }

  /// One condition, or a list of them.
  private func claims(_ tree: YAMLTree?) throws(ManifestProblem) -> [LessonStep] {
    guard let tree else { return [] }
    let claims = (tree.items.isEmpty ? [tree] : tree.items).map {
      LessonStep(tree: $0, syntax: syntax)
    }
    for claim in claims { _ = try Condition(figures.fill(claim.tree, syntax), figures, syntax) }
    return claims
  }

  private func anchor(_ tree: YAMLTree, in scene: Scene) throws(ManifestProblem)
    -> Scene.Beat.Anchor
  {
    let fields = tree.fields.filter { Self.anchors.contains($0.key) }
    guard let field = fields.first, fields.count == 1 else {
      throw syntax.problem(tree, "expected one of \(Self.anchors.joined(separator: ", "))")
    }
    if let words = tree["with"], field.key != "step" {
      throw syntax.problem(words, "expected with only beside step")
    }
    let text = try prose(field.tree)
    switch field.key {
    case "step": return .step(actor: text, words: try prose(tree["with"]))
    case "command": return .command(words: text)
    case "write": return .write(object: text)
    default:
      guard scene.checkpoints.contains(text) else {
        throw syntax.problem(field.tree, "expected the name of a check under run")
      }
      return .check(name: text)
    }
  }
}
