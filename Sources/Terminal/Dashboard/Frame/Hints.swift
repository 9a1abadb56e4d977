import Engine
import Inspection
import KubeAPI
import Lessons
import Session
import TerminalCore
import Widgets

extension AppState {
  /// The key hints that apply now, with titles adapted to the selection.
  func hints(_ glyphs: Glyphs) -> [HintLine.Hint] { offeredHints(glyphs).hints }

  /// The keys that get a priority only at some moments.
  private static let occasionalHints: Set<String> = [
    "open-step", "role", "quiz", "load-up", "load-down", "pod-shell", "tour", "lessons",
    "slow-motion",
    "change-before", "back", "help", "why", "prompt", "quit",
  ]

  /// Also returns the numbers of the hints that are the open view's own.
  private func offeredHints(_ glyphs: Glyphs) -> (hints: [HintLine.Hint], own: [Int]) {
    let context = context
    let isNarrow = screenSize.width < 100
    let own = context == .main ? openScreen.hints(ScreenContext(self)) : [:]
    let hidesKeys = isBlind || isOnCall
    var hints: [HintLine.Hint] = []
    var ownNumbers: [Int] = []
    for index in keys.entries.indices {
      // Most keys appear only in the help.
      let isCandidate =
        keys.entries[index].priority > 0 || Self.occasionalHints.contains(keys.entries[index].id)
      let ownHint = own[keys.entries[index].intent].flatMap(\.self)
      guard isCandidate || ownHint != nil else { continue }
      let entry = keys.entries[index]
      guard entry.contexts.contains(context), let key = entry.keys.first,
        !(hidesKeys && isHidden(entry.intent))
      else { continue }
      var title = entry.title
      var priority = entry.priority
      if ownHint != nil { ownNumbers.append(index) }
      switch entry.id {
      case _ where screen == .slowMotion && context == .main && ownHint == nil:
        guard ["prompt", "help", "quit"].contains(entry.id) else { continue }
        priority = 4
      case "open-step":
        guard isAtStep || selectedService != nil else { continue }
        (title, priority) = (isNarrow ? "Slow-mo" : "Slow motion", 9)
      case "role" where !timeline.world.playedRoles.isEmpty: (title, priority) = ("Hand back", 12)
      case "role" where isRoleSelected: (title, priority) = ("Take over", 9)
      case "quiz" where showsPicture: (title, priority) = ("Quiz", 5)
      case _ where ownHint != nil:
        title = ownHint?.title ?? title
        priority = ownHint?.priority ?? priority
      // These keys mean something only where a screen says so.
      case "arrange", "fold", "columns": continue
      case entry.id where entry.intent == .screenKey(entry.id): continue
      case "run": title = seek != nil ? "Stop" : isRunning ? "Pause" : "Run"
      case "fail":
        guard let target = failTarget else { continue }
        title = failTitle(target)
      case "load-up" where timeline.world.usesLoad,
        "load-down" where !timeline.world.loads.isEmpty:
        priority = 8
      case "pod-shell" where isShellOpen: (title, priority) = ("Shell", 9)
      case "pod-shell":
        guard let shellTarget = ShellTarget(self) else { continue }
        title = if case .pod = shellTarget { "Shell" } else { "ssh" }
      case "tour" where offersTour: (title, priority) = ("Tour", 10)
      case "lessons" where isNew && !offersTour: priority = 9
      case "next-moment" where isNarrow: title = "Next"
      case "slow-motion" where guidedPace != nil: title = "Steady"
      case "slow-motion" where lesson != nil || (isNew && isNarrow): continue
      case "slow-motion": (title, priority) = ("Guided", 9)
      case "change-before" where guidedPace != nil: (title, priority) = ("Back", 9)
      case "heal-all" where observation.faults.isEmpty: continue
      case "broken" where observation.faults.isEmpty && exits.isEmpty: continue
      case "branches" where !hasBranches: continue
      case "fault-menu" where faultSubject == nil: continue
      case "fault-menu" where isNarrow: title = "Faults"
      case "do-step" where guide?.current == nil: continue
      case "open" where context == .main && selectedRow == nil: continue
      case "why" where context == .main && selectedRow == nil: continue
      case "why" where isNarrow && guidedPace?.lit != nil && context == .main: priority = 7
      case "open" where focus.followsNewest: continue
      case "open" where context == .popup: continue
      case "back" where context == .main && isShellOpen && !isZoomed:
        (title, priority) = ("Close", 8)
      case "back":
        guard context != .main || isZoomed else { continue }
        priority = 9
      case "help" where context == .popup: priority = 2
      case "why" where context == .popup && !isInDetails: continue
      default: break
      }
      guard priority > 0 else { continue }
      hints.append(HintLine.Hint(key.label(glyphs), title, priority: priority, number: index))
    }
    return (hints, ownNumbers)
  }

  /// The few hints that the footer has: the most useful of all views, and two of the open one's own.
  func footerHints(_ glyphs: Glyphs) -> [HintLine.Hint] {
    let (all, own) = offeredHints(glyphs)
    guard context == .main, screen != .slowMotion else { return all }
    // The picture has enough to look at while a step is shown.
    let isTelling = showsPicture && guidedPace?.lit != nil
    let (mostShared, mostOwn) = isTelling ? (9, 0) : (9, 2)
    let quit = keys.entries.firstIndex { $0.id == "quit" }
    func rank(_ hint: HintLine.Hint) -> Int { hint.number == quit ? .max : hint.priority }
    let ranked = all.sorted { (rank($1), $0.number) < (rank($0), $1.number) }.map(\.number)
    let kept =
      ranked.filter { !own.contains($0) }.prefix(mostShared)
      + ranked.filter(own.contains).prefix(mostOwn)
    return all.filter { kept.contains($0.number) }
  }

  /// Until the first key of a user who has neither opened a lesson nor changed a key's binding.
  var offersTour: Bool {
    isNew && !isInBrowser && !keys.isChanged && session.lessonProgress == LessonProgress()
  }

  private var selectedService: ObjectKey? {
    if case .object(.service, let key)? = selectedRow { key } else { nil }
  }

  private var isRoleSelected: Bool {
    guard case .control(let role, _)? = selectedRow else { return false }
    return role == .scheduler || role == .controllerManager
  }

  private var isInDetails: Bool {
    if case .details? = topSheet?.content { true } else { false }
  }

  private func failTitle(_ target: Fault.Target) -> String {
    switch target {
    case .host(let name)
    where isBroken(target) && timeline.world.host(named: name)?.isPowered == true: "Heal"
    case .host: isBroken(target) ? "Power on" : "Cut power"
    case .process: isBroken(target) ? "Start it" : "Stop it"
    case .container: isBroken(target) ? "Heal" : "Crash it"
    default: isBroken(target) ? "Heal" : "Fail"
    }
  }
}
