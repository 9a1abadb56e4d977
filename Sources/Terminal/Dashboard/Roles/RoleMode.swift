import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import Lessons
import Screens
import SessionInterface
import TerminalCore

/// The user does a component's work. The role itself is in the world, so that it is rewound, recorded
/// and resumed with it.
struct RoleMode: Mode {
  /// The user's last move.
  struct Result: Sendable {
    let request: String
    let verdict: RoleJudge.Verdict
    /// The index of its first input, and the time of that.
    let input: Int
    let at: Tick
  }

  static let name: String = "role"

  /// The move that Enter makes. It stands for as long as the work is of the same kind.
  private var chosen: (label: String, topic: String)?
  private var result: Result?
  private(set) var score: Score = Score()

  /// The role that the user plays on this screen. A lesson may also take a component away unseen.
  static func playedRole(in context: LayerContext) -> PlayedRole? {
    guard let role = context.timeline.world.playedRoles.last else { return nil }
    let isInPicture = [.overview, .topology].contains(context.screen) && !context.isBlind
    let isUsersTurn =
      context.modes.quiz.quiz == nil && (context.lesson == nil || context.lesson?.phase == .intro)
    let isOffStage = context.sceneStage?.has(.role) == false
    return isInPicture && isUsersTurn && !isOffStage ? role : nil
  }

  static func duty(in context: LayerContext) -> Duty? {
    context.playedRole.map {
      Duty.next(for: $0, in: context.timeline.world, nodes: context.observation.nodes)
    }
  }

  /// Nil while the user has a choice, and has not made it.
  func chosenMove(of duty: Duty) -> Int? {
    guard let chosen, chosen.topic == duty.topic else { return duty.obviousMove }
    return duty.moves.firstIndex { $0.label == chosen.label } ?? duty.obviousMove
  }

  /// Nil after a rewind to before the move.
  func lastMove(in context: LayerContext) -> Result? {
    guard let result, result.input < context.timeline.seen else { return nil }
    return context.timeline.inputs[result.input].at == result.at ? result : nil
  }

  private func hasMadeMistake(in context: LayerContext) -> Bool {
    lastMove(in: context)?.verdict.isRight == false
  }

  // MARK: Taking a role

  /// Hands the role back, or else takes that of the selected component.
  mutating func toggle(in context: LayerContext) -> [LayerAction] {
    guard !context.status.opening.isBooting else { return [.sayBooting] }
    if let role = context.timeline.world.playedRoles.last {
      let notice =
        "The \(role.title) does its own work again" + (score.text.map { ". You had \($0)." } ?? "")
      return [.send(.apply(.role(role, isTaken: false), notice: notice))]
    }
    if case .control(.scheduler, _)? = context.selectedRow {
      return [.apply(.takeRole(.scheduler))]
    }
    return [.openMenu(.roles)]
  }

  mutating func take(_ role: PlayedRole) -> [LayerAction] {
    self = RoleMode()
    let invitation =
      role == .nodeController ? "Cut a worker's power with f." : "Scale a Deployment."
    let notice = "The \(role.title) stands aside. " + invitation
    return [.send(.apply(.role(role, isTaken: true), notice: notice))]
  }

  static var menuItems: [MenuItem] {
    let roles: [(key: Unicode.Scalar, role: PlayedRole, work: String)] = [
      ("s", .scheduler, "choose a node for each new pod"),
      ("r", .replicaSetController, "keep up the number of pods"),
      ("n", .nodeController, "notice a node that is silent"),
    ]
    return roles.map {
      MenuItem($0.key, "Be the \($0.role.title)", $0.work, .intent(.takeRole($0.role)))
    }
  }

  // MARK: Keys

  func isActive(in context: LayerContext) -> Bool { context.playedRole != nil }

  func keys(in context: LayerContext) -> [LayerKey<Self>] {
    guard let duty = Self.duty(in: context) else { return [] }
    let isOn = context.keyContext == .main
    let index = chosenMove(of: duty)
    return LayerKey.choosing(among: duty.moves.count, from: index, if: isOn, hasHint: true) {
      $0.choose(duty.moves[$1], in: duty)
    } + [
      LayerKey(.intent(.open), "Make the move", if: isOn, hint: ModeHint("Do it", priority: 21)) {
        mode, _ in
        index.map { mode.make(duty.moves[$0], in: context) } ?? [
          .say(LayerKey<Self>.adviceToChoose)
        ]
      },
      LayerKey(
        .intent(.undo), "Undo a wrong move", if: isOn && hasMadeMistake(in: context),
        hint: ModeHint("Try again", priority: 22)
      ) { mode, _ in
        mode.chosen = nil
        return [.apply(.undo)]
      },
    ]
  }

  mutating func handle(_ key: Key, in context: LayerContext) -> [LayerAction]? {
    guard case .click(let point)? = context.keys.intent(key, in: context.keyContext),
      context.overlays.isEmpty
    else { return lookUp(key, in: context) }
    return click(at: point, in: context)
  }

  func hint(for intent: Intent, in context: LayerContext) -> ModeHint.Change {
    let isOwn = intent == .open || intent == .undo && hasMadeMistake(in: context)
    return isOwn && context.keyContext == .main ? .drop : .keep
  }

  /// Nil unless the click is on a move in the bar, or on a node that a pod can be bound to.
  private mutating func click(at point: Point, in context: LayerContext) -> [LayerAction]? {
    guard let duty = Self.duty(in: context) else { return nil }
    let index = context.geometry.choices.first { $0.key.contains(point) }?.value
    let card = context.geometry.spots.last { $0.isMachine && $0.rect.contains(point) }
    let row =
      card.flatMap { context.rows.row($0.pane, $0.index) }
      ?? context.geometry.row(at: point, of: context.rows)
    let move = duty.moves.enumerated().first {
      $0.offset == index || row == .node($0.element.label)
    }
    guard let move = move?.element else { return nil }
    return choose(move, in: duty) + make(move, in: context)
  }

  private mutating func choose(_ move: Move, in duty: Duty) -> [LayerAction] {
    chosen = (move.label, duty.topic)
    guard case .bind(_, let node) = move.action else { return [] }
    return [.selectNode(node)]
  }

  private mutating func make(_ move: Move, in context: LayerContext) -> [LayerAction] {
    guard let role = context.playedRole, let duty = Self.duty(in: context) else { return [] }
    let verdict = RoleJudge(role, in: context.timeline.world).verdict(on: move)
    score.count(verdict?.isRight)
    chosen = verdict?.isRight == true ? (move.label, duty.topic) : nil
    result = nil
    if let request = move.requestLine, let verdict {
      let timeline = context.timeline
      result = Result(request: request, verdict: verdict, input: timeline.seen, at: timeline.now)
    }
    return [.hideCommandLog, .send(.makeMove(move, isMistake: verdict?.isRight == false))]
  }
}

/// How many of the user's choices were right.
struct Score: Sendable {
  private var right: Int = 0
  private var all: Int = 0

  /// Nil before the first choice.
  var text: String? { all == 0 ? nil : "\(right) of \(all) right" }

  mutating func count(_ isRight: Bool?) {
    guard let isRight else { return }
    all += 1
    if isRight { right += 1 }
  }
}

extension LayerKey {
  static var adviceToChoose: String { "Choose with the left and right arrow keys first" }

  /// The arrow keys that go through choices, which a role and the quiz have alike.
  static func choosing(
    among count: Int, from index: Int?, if isOn: Bool, hasHint: Bool,
    choose: @escaping (inout Owner, Int) -> [LayerAction]
  ) -> [Self] {
    let hint = ModeHint("Choose", priority: 21, label: "Arrows")
    return [
      Self(.intent(.move(.right)), "Next choice", if: isOn, hint: hasHint ? hint : nil) { mode, _ in
        choose(&mode, ((index ?? -1) + 1) % count)
      },
      Self(.intent(.move(.left)), "Previous choice", if: isOn) { mode, _ in
        choose(&mode, ((index ?? 0) + count - 1) % count)
      },
    ]
  }
}
