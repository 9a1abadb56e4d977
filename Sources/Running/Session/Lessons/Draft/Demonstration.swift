import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import Lessons

/// What the user has done in a session, as the steps of a lesson: an act for each thing that was done, or
/// for each bookmark.
struct Demonstration {
  /// A command that only reads, and that comes after the last change of its act.
  struct Look {
    let step: DraftStep
    /// How far into the act's final wait it was typed.
    let delay: TimeSpan
  }

  struct Act {
    let title: String
    var setup: [DraftStep] = []
    /// Without the wait at the end.
    var run: [DraftStep] = []
    var finalWait: TimeSpan = .zero
    var looks: [Look] = []
    /// Each thing that the user sets out to do, from its longest form to its shortest.
    var intentions: [[String]] = []
    var omissions: [DraftAction.Omission] = []
    /// Whether all its commands fail.
    var isAttempt: Bool = false
  }

  private struct Start {
    let title: String
    let cut: SessionCut
    /// When its clock starts. That is after the cut if it begins with preparations.
    let at: Tick

    init(_ title: String, _ cut: SessionCut, at time: Tick? = nil) {
      self.title = title
      self.cut = cut
      at = time ?? cut.at
    }
  }

  private let source: LessonDraft.Source
  private var actions: [DraftAction]
  /// The indexes of the actions whose generated names have been looked for in the lesson.
  private var renamed: Set<Int> = []

  private static let mostActs: Int = 30

  init(_ source: LessonDraft.Source) {
    self.source = source
    actions = SessionActions(source).all
    // What a revision holds depends on when it is read.
    for (index, action) in actions.enumerated() where action.omission == nil && !action.keepsItsTime
    {
      if action.steps.contains(where: RevisionNumbers.areNamed) { actions[index].role = .change }
    }
  }

  /// What the lesson lacks, for its author.
  var omissions: [String] {
    actions.compactMap { action in
      action.omission.map {
        $0.rawValue + " is left out" + (action.name.isEmpty ? "" : " (\(action.name))")
      }
    }.unique
  }

  var hasRequestSteps: Bool { kept.flatMap(\.steps).contains { $0.hasPrefix("request:") } }

  private var kept: [DraftAction] { actions.filter { $0.omission == nil } }

  // MARK: Acts

  var acts: [Act] {
    let starts = actStarts
    let ends = Array(starts.dropFirst()) + [Start("", SessionCut(endOf: source.timeline))]
    return starts.indices.map { act(from: starts[$0], to: ends[$0], isFirst: $0 == 0) }
  }

  private func act(from start: Start, to end: Start, isFirst: Bool) -> Act {
    var act = Act(title: start.title)
    let all = actions.filter { $0.start >= start.cut && $0.start < end.cut }
    let own = all.filter { $0.omission == nil }
    act.omissions = all.compactMap(\.omission).unique
    var now = start.at
    if isFirst {
      // Nobody needs to watch the cluster idle before the first action.
      now = own.first?.at ?? now
      act.setup = setup(before: start.cut, until: now)
    }
    let timed = own.prefix(own.lastIndex(where: \.keepsItsTime).map { $0 + 1 } ?? 0)
    var given: [String: GivenFile] = [:]
    for (index, action) in own.enumerated() {
      // A file is put in place out of sight, unless the act needs two versions of it.
      var texts = action.steps
      for file in action.files {
        let earlier = given.updateValue(file, forKey: file.path)
        if earlier == nil {
          act.setup.append(DraftStep(text: file.step, action: action.start))
        } else if earlier?.text != file.text {
          texts.insert(file.step, at: 0)
        }
      }
      let steps = texts.map { DraftStep(text: $0, action: action.start) }
      guard index < timed.count else {
        act.looks += steps.map { Look(step: $0, delay: action.at - now) }
        continue
      }
      act.run += DraftStep.waits(for: action.at - now) + steps
      now = max(now, action.at + action.duration)
    }
    act.finalWait = max(end.at - now, .zero)
    act.intentions = timed.flatMap(\.intentions).unique
    act.isAttempt = !timed.isEmpty && !timed.contains { $0.role == .change }
    return act
  }

  private func setup(before cut: SessionCut, until end: Tick) -> [DraftStep] {
    let earlier = kept.filter { $0.start < cut && $0.role != .look }
    var now = earlier.first?.at ?? cut.at
    var steps: [DraftStep] = []
    for action in earlier {
      if action.at - now >= CommandOutcome.answerTime {
        steps += DraftStep.waits(for: action.at - now)
      }
      steps += (action.files.map(\.step) + action.steps).map {
        DraftStep(text: $0, action: action.start)
      }
      now = max(now, action.at + action.duration)
    }
    return steps + DraftStep.waits(for: end - now)
  }

  /// An act begins at each bookmark that something follows. What comes before the first is an act if
  /// anything was typed.
  private var actStarts: [Start] {
    let timeline = source.timeline
    let openedAt = min(source.openedAt ?? timeline.start, timeline.now)
    let opening = SessionCut(at: openedAt, afterChanges: 0, in: timeline)
    var starts: [Start] = []
    for mark in source.bookmarks where (openedAt...timeline.now).contains(mark.at) {
      let cut = SessionCut(at: mark.at, afterChanges: mark.changesBefore, in: timeline)
      let isFollowed = cut.input < timeline.seen || actions.contains { $0.start >= cut }
      guard cut.at < timeline.now || isFollowed else { continue }
      // A branch's own bookmark replaces the one that it inherits at the same place.
      starts.removeAll { $0.cut.at == cut.at && $0.cut.input >= cut.input }
      starts.append(Start(mark.name, cut))
    }
    guard let first = starts.first else { return actionStarts(after: opening) }
    let hasPrelude = actions.contains { $0.start >= opening && $0.start < first.cut }
    return hasPrelude ? [Start("The start", opening)] + starts : starts
  }

  /// Without bookmarks, an act begins with each command or fault that was meant to change the cluster.
  private func actionStarts(after opening: SessionCut) -> [Start] {
    let own = kept.filter { $0.start >= opening }
    var starts: [Start] = []
    for (index, action) in own.enumerated() where starts.count < Self.mostActs {
      guard var title = action.title else { continue }
      if starts.contains(where: { $0.title == title }) { title += " again" }
      // Beside a later picture, the output of a first look would be out of date.
      if starts.isEmpty, own[..<index].contains(where: { $0.role == .look }) {
        starts.append(Start("The start", opening))
      }
      let preparations = own[..<index].reversed().prefix { $0.role == .preparation }
      let cut = (preparations.last ?? action).start
      starts.append(starts.isEmpty ? Start(title, opening) : Start(title, cut, at: action.at))
    }
    return starts.isEmpty ? [Start("What happens", opening)] : starts
  }

  // MARK: Mending

  /// Tries the next way to repeat an action that has had another result in the lesson. The last way is to
  /// leave it out.
  ///
  /// - Parameter world: the lesson's cluster just before that action.
  mutating func mend(_ start: SessionCut, in world: World?) {
    guard let index = actions.firstIndex(where: { $0.start == start }) else { return }
    if renamed.insert(index).inserted, let world, adoptNames(of: world, from: index) { return }
    if !actions[index].keepsItsTime {
      actions[index].role = .change
    } else if actions[index].requests.isEmpty {
      actions[index].role = .leftOut(.unrepeatable)
    } else {
      actions[index].steps = actions[index].requests
      actions[index].requests = []
      actions[index].files = []
    }
  }

  /// Generated names and UIDs may differ in the lesson. Its own take their place from this action on.
  /// Returns whether any has changed.
  private mutating func adoptNames(of lesson: World, from index: Int) -> Bool {
    let action = actions[index]
    let names = GeneratedNames(
      text: (action.steps + action.files.map(\.text)).joined(),
      session: source.timeline.world(beforeInput: action.start.input), lesson: lesson)
    let changes = names.pods + names.uids
    for (old, new) in changes {
      for later in index..<actions.count { actions[later].rename(old, to: new) }
    }
    return !changes.isEmpty
  }
}
