import Basics
import Dashboard
import Explain
import Inspection
import Screens
import Session
import Story
import StoryPlayback
import Troubleshooting

// Checks that NEXT, the actions, NOW and Why tell one story.
extension Sweep {
  // MARK: NEXT

  mutating func checkNext(_ frame: ScreenFrame) {
    guard let nextStep = frame.next?.nextStep, let line = frame.line(labelled: "NEXT") else {
      return
    }
    switch nextStep {
    case .step(let entry, _) where frame.next?.passesOverStep == true:
      if entry.matters { report(.wrongNext, "\"\(line)\", but a step that matters comes", frame) }
    case .step(let entry, _):
      guard tried.insert("step \(entry.step.id.rawValue)").inserted else { return }
      let ways = frame.next?.waysOn.first(where: line.hasPrefix).map { $0 + " " } ?? ""
      if let problem = problem(withAnnouncement: String(line.dropFirst(ways.count))) {
        report(.wrongNext, problem, frame)
      }
    case .quiet:
      guard tried.insert("quiet \(timeline.seen) \(world.lastWorkAt)").inserted,
        let step = firstStep(within: Self.quietSpan(in: line))
      else { return }
      report(.falseQuiet, "\"\(line)\", but at \(step.at.clock): \(step.caption.text)", frame)
    case .repeats:
      guard tried.insert("repeats \(timeline.seen)").inserted,
        firstStep(within: NextStep.horizon + .minutes(1)) == nil
      else { return }
      report(.wrongNext, "\"\(line)\", but no step comes", frame)
    case .unknown, .looking, .sceneEnds, .upTo: break
    }
  }

  /// Presses `N` on a copy of the dashboard, and compares what it shows with the line.
  private func problem(withAnnouncement line: String) -> String? {
    let tolerance = TimeSpan.milliseconds(1_100)
    var other = loop
    other.press("N")
    while other.session.seek != nil { other.edit { $0.advance(now: 1) { true } } }
    guard let shown = other.session.storyStatus.guided?.step else {
      return "\"\(line)\", but N shows nothing"
    }
    let (words, time) = Self.split(announcement: line)
    let rest = loop.session.storyStatus.forecast.nextStep.entry.flatMap {
      $0.step == shown ? $0.unfinished(in: world) : nil
    }
    let forms = [false, true].flatMap((rest ?? shown).announcements)
    let wait = max(shown.at - world.now, .zero)
    guard forms.contains(where: { $0.hasPrefix(words) }) else {
      return "\"\(line)\", but N shows \"\(shown.caption.text)\""
    }
    let isOnTime = wait - time < tolerance && time - wait < tolerance
    return isOnTime ? nil : "\"\(line)\", but it takes \(wait.humanDuration)"
  }

  /// Reads `The scheduler will pick a node in 4m10s ━━━`.
  private static func split(announcement line: String) -> (words: String, time: TimeSpan) {
    let ending = line.firstMatch(of: /\ in\ (?:(\d+)m)?(?:([\d.]+)s)?(?:\ +[━╸─]*)?$/)
    let words = line[..<(ending?.range.lowerBound ?? line.endIndex)].prefix { $0 != "…" }
    guard let ending else { return (String(words.dropLast()), .zero) }
    let minutes = ending.1.flatMap { Double($0) } ?? 0
    let seconds = ending.2.flatMap { Double($0) } ?? 0
    return (String(words), .milliseconds(Int((minutes * 60 + seconds) * 1000)))
  }

  private static func quietSpan(in line: String) -> TimeSpan {
    guard let match = line.firstMatch(of: /(\d+) (minute|second)/), let count = Int(match.1) else {
      return .zero
    }
    return match.2 == "minute" ? .minutes(count) : .seconds(count)
  }

  /// Lets a copy run, and reads it with a reader of its own.
  private func firstStep(within span: TimeSpan) -> Step? {
    var copy = timeline
    var story = Storyteller(before: copy)
    story.read(copy)
    _ = story.finish()
    let end = copy.now + span
    while copy.skipToRecord(through: end, atMost: 1_000) {
      if let entry = (story.read(copy) + story.finish()).first {
        return entry.step
      }
    }
    return nil
  }

  // MARK: The actions

  mutating func checkActions(_ frame: ScreenFrame) {
    let oldestFirst = Array(frame.actions)
    for (index, row) in oldestFirst.enumerated() {
      if row.step.kind.needsReason, !row.step.isAttempt, row.reason.isEmpty {
        report(.noReason, "\"\(row.action.text)\"", frame)
      }
      let causes = Set(row.members.compactMap(\.cause))
      for later in oldestFirst[(index + 1)...]
      where later.members.contains(where: { causes.contains($0.id) }) {
        report(.effectAboveCause, "\"\(row.action.text)\" above \"\(later.action.text)\"", frame)
      }
    }
  }

  // MARK: NOW and Why

  /// - Parameter frame: the overview at the moment when Why was asked.
  mutating func checkObstacle(_ frame: ScreenFrame, against diagnosis: Diagnosis) {
    // In the middle of the turns, NOW leaves out what is only about to be done.
    guard diagnosis.delay == nil, !world.turns.isUnderWay, let now = frame.now else { return }
    let health = loop.state.health
    // NOW cuts a long message short.
    let leastQuoted = now.text.contains("…") ? 20 : Int.max
    for finding in diagnosis.findings {
      guard let found = finding.obstacle else { continue }
      if frame.isGreen {
        report(.otherObstacle, "NOW is green, but \(found.long) (\(finding.symptom))", frame)
      }
      guard case .workload(let object) = finding.symptom, !found.isRoutine,
        health.main?.goal == WhyNotGoal(working: object),
        !now.text.contains(found.short.prefix(leastQuoted))
      else { continue }
      report(.otherObstacle, "\"\(now.text)\", but Why says that \(found.long)", frame)
    }
  }
}

extension Step.Kind {
  fileprivate var needsReason: Bool {
    switch self {
    case .stopsContainer, .restarts, .evicts, .preempts, .rejectsPod: true
    default: false
    }
  }
}

extension ScreenFrame {
  /// The drawn text after a label in the left margin.
  func line(labelled label: String) -> String? {
    let rows = buffer.plainText().split(separator: "\n", omittingEmptySubsequences: false)
    guard let first = rows.firstIndex(where: { $0.hasPrefix(" \(label) ") }) else { return nil }
    let wrapped = rows[(first + 1)...].prefix(1).filter { $0.prefixMatch(of: /\ {7}\S/) != nil }
    let text = ([rows[first].dropFirst(label.count + 1)] + wrapped).joined(separator: " ")
    return text.split(separator: " ").joined(separator: " ")
  }
}
