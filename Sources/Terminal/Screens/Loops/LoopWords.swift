import Basics
import Inspection
import KubeAPI
import Story
import TerminalCore

/// What stands beside a loop's row: why it cannot work, what it is about to do, or what it has done.
/// All of it is recorded, or counted from the row's cells.
struct LoopWords {
  let board: LoopBoard
  let context: ScreenContext

  /// The step that LAST tells, while it is news.
  var litStep: Step? { context.pass?.step ?? context.step }

  var nextStep: Step? {
    guard let next = context.next, !next.passesOverStep, context.pass == nil else { return nil }
    return next.step
  }

  /// Why nothing that is stored can be trusted or changed.
  var standstill: String? {
    let health = context.snapshot.health
    if let reason = health.frozenBy { return "frozen: " + reason }
    return health.staleCaches.isEmpty ? nil : "stale caches"
  }

  func isLit(_ row: LoopBoard.Row) -> Bool { litStep?.actor == row.actor }

  func isNext(_ row: LoopBoard.Row) -> Bool { nextStep?.actor == row.actor }

  func isHeld(_ row: LoopBoard.Row) -> Bool {
    context.observation.faults.contains { $0.target == row.id?.heldLoop }
  }

  /// From the longest form to the shortest.
  func words(of row: LoopBoard.Row) -> (forms: [String], role: Role) {
    guard !context.rules.isPuzzling else { return ([], .dim) }
    if isHeld(row) { return (["is held, and does nothing", "held"], .error) }
    if let step = litStep, isLit(row) { return (step.rowForms, step.isTrouble ? .warn : .title) }
    if let step = nextStep, isNext(row) { return (timed(step.futureRowForms), .info) }
    if let standstill, row.loop?.isStored != false {
      return (row.loop == .deployment ? [standstill, "frozen"] : [], .error)
    }
    if let role = row.id?.loopRole, role.isControlPlane, !context.cluster.isAtWork(role) {
      return (["no \(role.longName) leads", "no leader"], .error)
    }
    if let loop = row.loop, let counted = deadPods(in: loop) { return counted }
    let notes = row.loop.map(notes) ?? []
    guard let action = row.action, !hasWarning(row.loop) else {
      return (notes + [row.decision].compactMap(\.self), hasWarning(row.loop) ? .warn : .dim)
    }
    let noted = notes.prefix(1).flatMap { note in action.forms.map { "\($0); \(note)" } }
    return (noted + action.forms, action.step.isTrouble ? .warn : .text)
  }

  /// For anyone who has no row. That actor comes first.
  var others: (actor: String, forms: [String], role: Role, isLit: Bool, isNext: Bool)? {
    func lacksRow(_ step: Step) -> Bool {
      step.actor != .user && !board.rows.contains { $0.actor == step.actor }
    }
    guard !context.rules.isPuzzling else { return nil }
    if let step = litStep, lacksRow(step) {
      return (step.actor.name, step.rowForms, .title, true, false)
    }
    if let step = nextStep, lacksRow(step) {
      return (step.actor.name, timed(step.futureRowForms), .info, false, true)
    }
    return board.otherAction.flatMap {
      lacksRow($0.step) ? ($0.step.actor.name, $0.forms, .text, false, false) : nil
    }
  }

  private func timed(_ forms: [String]) -> [String] {
    guard let countdown = context.next?.countdown(at: context.now) else { return forms }
    let time = " in " + context.timeLeft(of: countdown)
    return forms.map { $0 + time } + forms + ["acts" + time]
  }

  private func deadPods(in loop: Loop) -> (forms: [String], role: Role)? {
    // A pod that is cut off is red too, and yet runs.
    let count = board.grid.cells(in: loop).count { cell in
      guard case .has(let pod) = cell, !pod.real.hasContainer else { return false }
      return cell.mark(in: loop)?.mark == .keptDead
    }
    let pods = counted(count, "dead pod")
    return switch loop {
    case _ where count == 0: nil
    case .replicas: (["still counts " + pods], .text)
    case .endpoints: (["still lists \(pods) as ready", "still lists " + pods], .text)
    case .proxy: (["sends requests to " + pods, "routes to " + pods], .error)
    case .deployment, .scheduler, .kubelets: nil
    }
  }

  private func hasWarning(_ loop: Loop?) -> Bool {
    switch loop {
    case .endpoints: !board.grid.idleServices.isEmpty
    case .proxy: board.grid.workloads.contains(where: \.rulesDiffer)
    default: false
    }
  }

  private func notes(of loop: Loop) -> [String] {
    if loop == .endpoints, let idle = board.grid.idleServices.first {
      return ["the Service \(idle) selects no pod", "\(idle) selects no pod"]
    }
    let noted = board.grid.workloads.filter { $0.notes[loop] != nil }
    let first = noted.first { loop == .proxy && $0.rulesDiffer } ?? noted.first
    guard let first, let note = first.notes[loop] else { return [] }
    return ["\(first.reference.key.name): \(note)", note]
  }
}
