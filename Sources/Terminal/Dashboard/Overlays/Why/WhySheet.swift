import Troubleshooting

/// An answer of Why's. It grows while its tests run on copies of the cluster.
struct WhySheet: SheetOverlay {
  var sheet: Sheet
  /// Nil once the tests have ended.
  private(set) var investigation: Investigation?
  private(set) var diagnosis: Diagnosis = Diagnosis()
  private var answer: WhyAnswer = WhyAnswer()
  private var shownVersion: Int = 0

  init(_ title: String, _ answer: WhyAnswer, _ investigation: Investigation) {
    sheet = Sheet(title, answer.lines(Diagnosis()))
    self.answer = answer
    self.investigation = investigation
  }

  /// An answer that needs no test.
  init(_ title: String, _ lines: [SheetLine]) { sheet = Sheet(title, lines) }

  func ownKeys(in context: LayerContext) -> [LayerKey<Self>] {
    let replay = replayLink
    return [
      LayerKey(.intent(.runWithout), "Replay without the cause", if: replay != nil) { _, _ in
        replay?.follow(in: context) ?? []
      }
    ]
  }

  /// The first replay at or after the selection, or else the last.
  private var replayLink: SheetLink? {
    let offers = sheet.lines.indices.filter { index in
      if case .butFor? = sheet.lines[index].opens { true } else { false }
    }
    let offer = offers.first { $0 >= sheet.selected ?? 0 } ?? offers.last
    return offer.flatMap { sheet.lines[$0].opens }
  }

  /// Shows the tests' new results.
  mutating func poll() {
    guard let progress = investigation?.progress, progress.version != shownVersion else { return }
    shownVersion = progress.version
    diagnosis = progress.diagnosis
    // Until the user moves, the selection goes to the first link, which may be new.
    if !sheet.followsSelection { sheet.selected = nil }
    sheet.update(answer.lines(diagnosis))
    if diagnosis.isComplete { investigation = nil }
  }
}
