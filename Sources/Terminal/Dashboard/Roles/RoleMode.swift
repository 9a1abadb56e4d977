import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import Lessons
import Session
import TerminalCore

/// What the screen keeps while the user does a component's work. The role itself is in the world, so
/// that it is rewound, recorded and resumed with it.
struct RolePlay: Sendable {
  /// The user's last move.
  struct Result: Sendable {
    let request: String
    let verdict: RoleJudge.Verdict
    let branch: BranchID
    let at: Tick
  }

  /// The label of the move that Enter makes. If the duty has none like it, the first is meant.
  var chosen: String?
  var result: Result?
}

extension AppState {
  /// The role that the user plays on this screen. A lesson may also take a component away unseen.
  var playedRole: PlayedRole? {
    let isInPicture = [.overview, .topology].contains(screen) && !isBlind && !isOnCall
    let isUsersTurn = quiz == nil && (lesson == nil || lesson?.phase == .intro)
    let isOffStage = sceneStage?.has(.role) == false
    guard isInPicture, isUsersTurn, !isOffStage else { return nil }
    return timeline.world.playedRoles.last
  }

  var duty: Duty? {
    playedRole.map { Duty.next(for: $0, in: timeline.world, nodes: observation.nodes) }
  }

  func chosenMove(of duty: Duty) -> Int {
    duty.moves.firstIndex { $0.label == rolePlay.chosen } ?? 0
  }

  /// Nil after a rewind to before the move.
  var lastMove: RolePlay.Result? {
    guard let result = rolePlay.result, result.branch == timeline.branchID else { return nil }
    return result.at < timeline.now ? result : nil
  }

  /// Hands the role back, or else takes that of the selected component.
  mutating func toggleRole() {
    guard !isBooting else { return sayBooting() }
    if let role = timeline.world.playedRoles.last {
      return give(.role(role, isTaken: false), said: "The \(role.title) does its own work again")
    }
    if case .control(.scheduler, _)? = selectedRow { return takeRole(.scheduler) }
    open(.roles)
  }

  mutating func takeRole(_ role: PlayedRole) {
    rolePlay = RolePlay()
    quiz = nil
    give(.role(role, isTaken: true), said: "The \(role.title) stands aside. " + role.invitation)
  }

  func roleItems() -> [MenuItem] {
    let roles: [(key: Unicode.Scalar, role: PlayedRole, work: String)] = [
      ("s", .scheduler, "choose a node for each new pod"),
      ("r", .replicaSetController, "keep up the number of pods"),
      ("n", .nodeController, "notice a node that is silent"),
    ]
    return roles.map {
      MenuItem($0.key, "Be the \($0.role.title)", $0.work, .intent(.takeRole($0.role)))
    }
  }

  /// Returns false for an intent that the role leaves to the dashboard.
  mutating func takeRoleIntent(_ intent: Intent) -> Bool {
    guard context == .main, [.move(.left), .move(.right), .open].contains(intent), let duty else {
      return false
    }
    let index = chosenMove(of: duty)
    switch intent {
    case .move(.left): choose(duty.moves[(index + duty.moves.count - 1) % duty.moves.count])
    case .move(.right): choose(duty.moves[(index + 1) % duty.moves.count])
    default: make(duty.moves[index])
    }
    return true
  }

  /// Returns false unless the click is on a choice in the bar, or on a node that a pod can be bound to.
  mutating func clickChoice(at point: Point) -> Bool {
    let index = geometry.choices.first { $0.key.contains(point) }?.value
    if let index, quiz?.question?.isRevealed == false {
      quiz?.question?.choice = index
      return true
    }
    guard let moves = duty?.moves else { return false }
    let card = geometry.spots.last { $0.isMachine && $0.rect.contains(point) }
    let clickedRow = card.flatMap { row($0.pane, $0.index) } ?? row(at: point)
    let move = moves.enumerated().first {
      $0.offset == index || clickedRow == .node($0.element.label)
    }?.element
    guard let move else { return false }
    choose(move)
    make(move)
    return true
  }

  private mutating func choose(_ move: Move) {
    rolePlay.chosen = move.label
    guard case .bind(_, let node) = move.action, screen == .overview else { return }
    focus = .nodes
    narration.showsSelection = true
    cursors[.nodes].id = .node(node)
    settleCursors()
  }

  private mutating func make(_ move: Move) {
    guard let role = playedRole else { return }
    let verdict = RoleJudge(role, in: timeline.world).verdict(on: move)
    let before = timeline.now
    commandLog.isVisible = false
    run([.makeMove(move)])
    guard let request = move.requestLine, let verdict else { return rolePlay.result = nil }
    rolePlay.result = RolePlay.Result(
      request: request, verdict: verdict, branch: timeline.branchID, at: before)
  }
}

extension PlayedRole {
  /// How to get some work.
  fileprivate var invitation: String {
    self == .nodeController ? "Cut a worker's power with f." : "Scale a Deployment."
  }
}
