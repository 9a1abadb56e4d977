import Screens
import TerminalCore
import Troubleshooting

/// An answer of Why's. It opens with three sentences, which fill in while its tests run on copies of
/// the cluster. Asking again shows what they rest on.
struct WhySheet: SheetOverlay {
  var sheet: Sheet
  /// Nil once the tests have ended.
  private(set) var investigation: Investigation?
  private(set) var diagnosis: Diagnosis = Diagnosis()
  /// Nil for an answer that needs no test, and has only one form.
  private var answer: WhyAnswer?

  private var isWhole: Bool = true
  private var shownVersion: Int = 0

  init(_ title: String, _ answer: WhyAnswer, _ investigation: Investigation, keys: KeyTable) {
    sheet = Sheet(title, [])
    self.answer = answer
    self.investigation = investigation
    // Without its key, the rest could not be asked for.
    isWhole = keys.keys(for: .why).isEmpty
    sheet.update(lines)
  }

  init(_ title: String, _ lines: [SheetLine]) { sheet = Sheet(title, lines) }

  /// Plain mode has no key to ask for more.
  var narration: [String] { Sheet(sheet.title, wholeLines).narration }

  var wholeLines: [SheetLine] { answer?.lines(diagnosis) ?? sheet.lines }

  private var lines: [SheetLine] {
    guard let answer, !isWhole else { return wholeLines }
    return FirstAnswer(answer: answer, diagnosis: diagnosis).lines
  }

  func ownKeys(in context: LayerContext) -> [LayerKey<Self>] {
    [
      LayerKey(
        .intent(.why), "Show more, or less", if: answer != nil,
        hint: ModeHint(otherForm)
      ) { why, _ in
        why.isWhole.toggle()
        why.sheet = Sheet(why.sheet.title, why.lines)
        return []
      },
      LayerKey(.intent(.runWithout), "Replay without the cause", if: answer != nil) { why, _ in
        why.replayLink?.follow(in: context) ?? why.showReplays()
      },
    ]
  }

  /// The tests replay the run by themselves, and the whole answer says what came of it.
  private mutating func showReplays() -> [LayerAction] {
    guard diagnosis.namesAnAction else {
      if investigation != nil { return [.say("Still looking for the cause")] }
      return [.say("No action of yours is in this chain of causes")]
    }
    isWhole = true
    sheet = Sheet(sheet.title, lines)
    return [.say("Orrery has replayed the run without it: see Cause")]
  }

  /// What asking again shows.
  private var otherForm: String {
    let others = diagnosis.findings.count - 1
    if isWhole { return "In short" }
    let hasList = diagnosis.troubles.count > 1
    return others > 0 && !hasList ? "Show other findings" : "Show the evidence"
  }

  /// The first replay at or after the selection, or else the last.
  private var replayLink: SheetLink? {
    let offers = wholeLines.enumerated().filter { _, line in
      if case .butFor? = line.opens { true } else { false }
    }
    let selected = isWhole ? sheet.selected ?? 0 : 0
    return (offers.first { $0.offset >= selected } ?? offers.last)?.element.opens
  }

  /// Shows the tests' new results.
  mutating func poll() {
    guard let progress = investigation?.progress, progress.version != shownVersion else { return }
    shownVersion = progress.version
    diagnosis = progress.diagnosis
    // Until the user moves, the selection goes to the first link, which may be new.
    if !sheet.followsSelection { sheet.selected = nil }
    sheet.update(lines)
    if diagnosis.isComplete { investigation = nil }
  }
}
