import Basics
import Engine
import Inspection
import Story
import TerminalCore

/// What an actor's row says: why it cannot work, what it is about to do, or what it has done.
struct LoopWords {
  struct Entry {
    let actor: String
    /// From the longest form to the shortest.
    var forms: [String] = []
    var role: Role = .dim
    /// Nil unless it tells what has been done.
    var age: TimeSpan?
    var isNext: Bool = false
    var isHeld: Bool = false
  }

  let board: LoopBoard
  let context: ScreenContext

  /// An action is dim from this age on, or once the user has done something else.
  private static let oldAge: TimeSpan = .minutes(1)

  /// The step that LAST tells, while it is news.
  private var litStep: Step? { context.pass?.step ?? context.step }

  private var nextStep: Step? {
    guard let next = context.next, !next.passesOverStep, context.pass == nil else { return nil }
    return next.step
  }

  func isLit(_ row: LoopBoard.Row) -> Bool { litStep?.actor == row.actor }

  func entry(of row: LoopBoard.Row) -> Entry {
    guard !context.rules.isPuzzling else { return Entry(actor: row.label) }
    if context.observation.faults.contains(where: { $0.target == row.id?.heldLoop }) {
      let forms = ["is held, and does nothing", "is held"]
      return Entry(actor: row.label, forms: forms, role: .error, isHeld: true)
    }
    if let news = news(of: row.actor, named: row.label) { return news }
    if let role = row.id?.loopRole, role.isControlPlane, !context.cluster.isAtWork(role) {
      return Entry(
        actor: row.label, forms: ["no \(role.longName) leads", "no leader"], role: .error)
    }
    let notes = row.loop.map(notes) ?? []
    guard !hasWarning(row.loop) else { return Entry(actor: row.label, forms: notes, role: .warn) }
    guard let action = row.action else {
      return Entry(actor: row.label, forms: notes + [row.decision].compactMap(\.self))
    }
    var done = entry(of: action, named: row.label)
    done.forms =
      notes.prefix(1).flatMap { note in done.forms.map { "\($0); \(note)" } } + done.forms
    return done
  }

  /// For anyone who has no row.
  var others: Entry? {
    func lacksRow(_ actor: Actor) -> Bool {
      actor != .user && actor != .opening && !board.rows.contains { $0.actor == actor }
    }
    guard !context.rules.isPuzzling else { return nil }
    if let actor = [litStep, nextStep].compactMap({ $0?.actor }).first(where: lacksRow) {
      return news(of: actor, named: actor.name)
    }
    return board.otherAction.map { entry(of: $0, named: $0.step.actor.name) }
  }

  /// Nil unless LAST or NEXT is about this actor.
  private func news(of actor: Actor, named name: String) -> Entry? {
    let isNext = nextStep?.actor == actor
    if let step = litStep, step.actor == actor {
      let role: Role = step.isTrouble ? .warn : .title
      return Entry(
        actor: name, forms: step.rowForms, role: role, age: age(of: step), isNext: isNext)
    }
    guard let step = nextStep, isNext else { return nil }
    return Entry(actor: name, forms: timed(step.futureRowForms), role: .info, isNext: true)
  }

  private func entry(of action: LoopBoard.Action, named name: String) -> Entry {
    let age = age(of: action.step)
    let isOld = age >= Self.oldAge || action.step.id < board.lastUserStep
    let role: Role = isOld ? .dim : action.step.isTrouble ? .warn : .text
    return Entry(actor: name, forms: action.forms, role: role, age: age)
  }

  private func age(of step: Step) -> TimeSpan { max(context.now - step.at, .zero) }

  private func timed(_ forms: [String]) -> [String] {
    guard let countdown = context.next?.countdown(at: context.now) else {
      return forms + ["acts next"]
    }
    let time = " in " + context.timeLeft(of: countdown)
    return forms.map { $0 + time } + forms + ["acts" + time]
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
      return ["the Service \(idle) selects no pod", "\(idle) selects no pod", "finds no pod"]
    }
    let noted = board.grid.workloads.filter { $0.notes[loop] != nil }
    let first = noted.first { loop == .proxy && $0.rulesDiffer } ?? noted.first
    guard let first, let note = first.notes[loop] else { return [] }
    return ["\(first.reference.key.name): \(note)", note]
  }
}
