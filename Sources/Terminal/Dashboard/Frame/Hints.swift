import Engine
import Inspection
import Lessons
import Session
import TerminalCore
import Widgets

extension AppState {
  /// The key hints that apply now, with titles adapted to the selection.
  func hints(_ glyphs: Glyphs) -> [HintLine.Hint] { offeredHints(glyphs).hints }

  /// Also returns the numbers of the hints that are the open view's own.
  private func offeredHints(_ glyphs: Glyphs) -> (hints: [HintLine.Hint], own: [Int]) {
    let context = context
    let isNarrow = screenSize.width < 100
    let own = context == .main ? openScreen.hints(ScreenContext(self)) : [:]
    let hidesKeys = isBlind || isOnCall
    let isPlayingRole = context == .main && playedRole != nil
    var hints: [HintLine.Hint] = []
    var ownNumbers: [Int] = []
    for (index, entry) in keys.entries.enumerated() where entry.contexts.contains(context) {
      guard let key = entry.keys.first, !(hidesKeys && isHidden(entry.intent)) else { continue }
      var title = entry.title
      var priority = entry.priority
      let ownHint = own[entry.intent].flatMap(\.self)
      if ownHint != nil { ownNumbers.append(index) }
      switch entry.id {
      case "right" where isPlayingRole:
        let label = Key.left.label(glyphs) + "/" + key.label(glyphs)
        let place = hints.firstIndex { keys.entries[$0.number].intent == .open } ?? hints.count
        hints.insert(HintLine.Hint(label, "Choose", priority: 12, number: index), at: place)
        continue
      case "open" where isPlayingRole: (title, priority) = ("Do it", 12)
      case "role" where !timeline.world.playedRoles.isEmpty: (title, priority) = ("Hand back", 12)
      case "role" where isRoleSelected: (title, priority) = ("Take over", 9)
      case "quiz" where quiz != nil: (title, priority) = ("End the quiz", 11)
      case "quiz" where showsPicture: (title, priority) = ("Quiz", 5)
      case "next-moment" where quiz != nil:
        title = quiz?.question?.isRevealed == false ? "Show the answer" : "Next question"
        priority = 12
      case "slow-motion" where quiz != nil: continue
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
      case "pod-shell" where selectedPod == nil && selectedMachine == nil: continue
      case "pod-shell" where selectedPod == nil: title = "ssh"
      case "pod-shell": title = "Shell"
      case "tour" where offersTour: (title, priority) = ("Tour", 10)
      case "lessons" where isNew && !offersTour: priority = 9
      case "next-moment" where isNarrow: title = "Next"
      case "slow-motion" where guidedPace != nil: title = "Steady"
      case "slow-motion" where lesson != nil || (isNew && isNarrow): continue
      case "slow-motion": (title, priority) = ("Guided", 9)
      case "next-moment" where guidedPace != nil || showsStory: title = "Next step"
      case "change-before" where guidedPace != nil: (title, priority) = ("Back", 9)
      case "heal-all" where observation.faults.isEmpty: continue
      case "broken" where observation.faults.isEmpty && exits.isEmpty: continue
      case "branches" where !hasBranches: continue
      case "fault-menu" where faultSubject == nil: continue
      case "fault-menu" where isNarrow: title = "Faults"
      case "do-step" where guide?.current == nil: continue
      case "open" where context == .main && selectedRow == nil: continue
      case "why" where context == .main && selectedRow == nil: continue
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
    guard context == .main else { return all }
    let (mostShared, mostOwn) = (9, 2)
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
