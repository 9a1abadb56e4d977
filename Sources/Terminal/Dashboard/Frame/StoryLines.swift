import Basics
import Explain
import Inspection
import Lessons
import Screens
import Session
import Story
import TerminalCore
import Widgets

/// LAST, NOW and NEXT: what has just happened, what is so, and who acts next and when. At the end of a
/// story, COST takes LAST's place.
struct StoryLines {
  let state: AppState

  /// From these heights on, the lines have a spare row. The users' bar comes before the second.
  private var heightsForSpareRows: [Int] { [22, state.hasRoomForUsers ? 36 : 34] }

  /// What a line may say, from the longest form to the shortest.
  private enum Words {
    /// The sweep tests their claims against the world.
    case facts([Statement])
    /// The sweep tests its outlook against a copy that runs ahead.
    case forecast(NextWords)
    /// Read from a chart.
    case cost(Cost)
    /// About Orrery itself, in place of words about the cluster.
    case notice([String])

    var forms: [Statement] {
      switch self {
      case .facts(let statements): statements
      case .forecast(let next): next.sentences.map { Statement(unchecked: $0) }
      case .cost(let cost): cost.forms.map { Statement(unchecked: $0) }
      case .notice(let texts): texts.map { Statement(unchecked: $0) }
      }
    }
  }

  /// One of the three.
  private struct Line {
    let label: String
    let labelRole: Role
    let forms: [Statement]
    let style: Style
    var countdown: Countdown?
    /// What follows the words: a full stop, or a time.
    var tail: Span = Span("")
    var rows: Int = 1

    init(_ label: String, _ labelRole: Role, _ words: Words, style: Style) {
      self.label = label
      self.labelRole = labelRole
      forms = words.forms
      self.style = style
    }

    /// The columns that the tail and the shortest bar take.
    var tailWidth: Int { tail.width + (countdown == nil ? 0 : 5) }
  }

  /// The rows that they take of a screen, with those into which they wrap; 0 if there is no room.
  func rows(width: Int, height: Int) -> Int {
    guard !state.isBlind, !state.isOnCall else { return 0 }
    if state.isInSlowMotion {
      let spareRows = state.sceneStage == nil ? heightsForSpareRows.count { height >= $0 } : 0
      return HopLines.rows + spareRows
    }
    if let stage = state.sceneStage { return stage.has(.nowAndNext) ? 2 : 0 }
    // Under a lesson's text, a table needs the rows more.
    let leastForTable = state.framing.hidesTabs ? 26 : 22
    let leastHeight = state.showsPicture ? 20 : leastForTable
    guard height >= leastHeight else { return 0 }
    let isPhone = width < ScreenLayout.minimum.width
    if isPhone, height >= 28 { return 6 }
    let spareRows = heightsForSpareRows.count { height >= $0 }
    return 3 + spareRows
  }

  /// Returns the row below the lines, if they have left it free.
  func render(_ canvas: inout Canvas, in rect: Rect) -> Rect {
    guard !rect.isEmpty else { return .zero }
    let columns = rect.width - ScreenLayout.labelWidth - 1
    let ending = StoryEnding(state: state).ending
    let isConcluded = ending != nil && !state.session.isReadingStep
    var lines = [present(&canvas, hasEnded: ending != nil), future(&canvas)]
    if state.sceneStage == nil, !isConcluded { lines.insert(past(canvas), at: 0) }
    // At a pause on the last step, COST stands below that step if no other line needs the row.
    let wrapped = lines.count { needsWrap($0, columns, isLeast: true) }
    if let ending, isConcluded || lines.count + wrapped < rect.height {
      lines.insert(cost(of: ending, canvas), at: isConcluded ? 0 : 1)
    }
    var spare = rect.height - lines.count
    // The picture has the reason in its decision, so LAST leaves the only spare row free.
    let isOnlyFreeRow = spare == 1 && canvas.frame.buffer.height < Footer.heightForOwnRow
    let hasSuggestion = isOnlyFreeRow && state.isSuggesting && state.hint != nil
    let keepsRow = hasSuggestion || isOnlyFreeRow && state.showsPicture && !isConcluded
    if hasSuggestion { spare = 0 }
    // A line that would be cut gets a second row first. Then LAST gets one for its reason.
    for index in lines.indices.reversed()
    where spare > 0 && needsWrap(lines[index], columns, isLeast: true) {
      lines[index].rows = 2
      spare -= 1
    }
    if spare > 0, !keepsRow, lines[0].rows == 1, needsWrap(lines[0], columns, isLeast: false) {
      lines[0].rows = 2
      spare -= 1
    }
    // The conclusion gets any other row that it can use.
    for index in lines.indices
    where ending != nil && !keepsRow && spare > 0 && lines[index].rows == 1
      && lines[index].label != "NEXT" && needsWrap(lines[index], columns, isLeast: false)
    {
      lines[index].rows = 2
      spare -= 1
    }
    let hasGapAbove = rect.height == lines.count + 2 && spare > 0
    var rest = rect.cut(top: hasGapAbove ? 1 : 0).rest
    for line in lines {
      render(line, &canvas, in: rest.cut(top: line.rows).top)
      rest = rest.cut(top: line.rows).rest
    }
    canvas.frame.hasOutlook = true
    canvas.frame.geometry.story = rect
    return rest.cut(top: 1).top
  }

  private func needsWrap(_ line: Line, _ columns: Int, isLeast: Bool) -> Bool {
    let form = isLeast ? line.forms.last : line.forms.first
    return TextWidth.of(form?.text ?? "") + line.tailWidth > columns
  }

  private func render(_ line: Line, _ canvas: inout Canvas, in rect: Rect) {
    let (label, area) = rect.cut(right: 1).rest.cut(left: ScreenLayout.labelWidth)
    let labelStyle =
      line.labelRole == .dim ? canvas.theme[.dim] : canvas.colour(line.labelRole).adding(.bold)
    canvas.line([Span(" " + line.label, labelStyle)], in: label)
    func pieces(_ form: Statement) -> [String] {
      var text = form.text.escapingControls
      if canvas.glyphs.ellipsis != "…" { text.replace("…", with: canvas.glyphs.ellipsis) }
      guard line.rows > 1, TextWidth.of(text) + line.tailWidth > area.width else { return [text] }
      // The time of a step never stands alone in its row.
      let columns = TextWidth.of(text) > area.width ? area.width : TextWidth.of(text) - 1
      let first = TextWidth.wrapped(text, columns: columns).first ?? ""
      return [first, String(text.dropFirst(first.count).drop { $0 == " " })]
    }
    let fitting = line.forms.first {
      TextWidth.of(pieces($0).last ?? "") + line.tailWidth <= area.width
    }
    guard let form = fitting ?? line.forms.last else { return }
    if !form.claims.isEmpty || line.label == "NOW" { canvas.frame.statements.append(form) }
    if line.label == "NOW", !state.isBooting, !state.isQuizzing, !state.isPuzzling {
      canvas.frame.now = form
    }
    let texts = pieces(form)
    for (row, text) in texts.dropLast().enumerated() {
      canvas.line([Span(text, line.style)], in: area, row: row)
    }
    let end = canvas.wholeWords(max(area.width - line.tail.width, 1)).text(texts.last ?? "")
    let spans = [Span(end, line.style), line.tail]
    let lastRow = area.row(texts.count - 1)
    canvas.line(spans, in: lastRow)
    guard let countdown = line.countdown else { return }
    let longestBar = 24
    canvas.draw(in: lastRow.cut(left: spans.width + 1).rest.cut(left: longestBar).left) {
      $0.bar(of: countdown)
    }
  }

  // MARK: The three lines

  /// The guided pace's caption or, once that has had its time, the newest of the actions.
  private func past(_ canvas: borrowing Canvas) -> Line {
    guard !state.isPuzzling else {
      return Line("LAST", .dim, .notice(["Something went wrong."]), style: canvas.theme[.dim])
    }
    if let step = state.session.shownPass?.step ?? state.session.reachedStep {
      let facts = captions(of: step).map { Statement(unchecked: $0.text) }
      return Line("LAST", .title, .facts(facts), style: canvas.colour(.title).adding(.bold))
    }
    if let pace = state.guidedPace, let step = pace.step, state.caption != nil {
      let strong = canvas.colour(.title).adding(.bold)
      let others = pace.stillTrueAlongside(in: state.timeline.world)
      let facts = captions(of: step, with: others).map(withOccurrence)
      return Line("LAST", .title, .facts(facts), style: strong)
    }
    // Neither a retry nor a side effect pushes the last news out.
    if let step = state.guidedPace?.lastTold, state.lesson == nil {
      let others = state.guidedPace?.alongside ?? []
      let facts = captions(of: step, with: others).map { caption in
        var past = step.action
        past.text = withOccurrence(caption).text
        return past
      }
      return Line("LAST", .dim, .facts(facts), style: canvas.theme[.dim])
    }
    let row = state.lastRow
    let forms = row.map { row in
      let own = state.lesson == nil ? state.snapshot.log.captions(of: row) : captions(of: row.step)
      return own.map { caption in
        var past = row.action
        past.text = caption.text
        return past
      }
    }
    let words = forms.map(Words.facts) ?? .notice(["Nothing has happened yet."])
    return Line("LAST", .dim, words, style: canvas.theme[.dim])
  }

  /// A later round's caption must not read as if the screen had stood still.
  private func withOccurrence(_ caption: Statement) -> Statement {
    guard state.lesson == nil, let pace = state.guidedPace, pace.lastTold != nil,
      pace.occurrence > 1
    else { return caption }
    let opening = pace.occurrence == 2 ? "Once more, " : "Round \(pace.occurrence): "
    var counted = caption
    counted.text = opening + caption.text.replacing(/^The\s/, with: "the ")
    return counted
  }

  /// It is green only if the header says converged.
  private func cost(of chart: Chart, _ canvas: borrowing Canvas) -> Line {
    let role: Role = chart.isHarmed ? .error : state.isShownConverged ? .ok : .warn
    return Line("COST", role, .cost(Cost(of: chart)), style: canvas.colour(.title).adding(.bold))
  }

  /// In a lesson, they keep to the terms that the learner knows.
  private func captions(of step: Step, with others: [Step] = []) -> [Statement] {
    func forms(_ step: Step) -> [Statement] {
      let known = state.lesson?.scene.captions(of: step) ?? []
      return known.isEmpty ? step.captions : known
    }
    let own = forms(step)
    guard !others.isEmpty else { return own }
    // Without their reasons, two steps of one instant fit into two rows.
    let bare = ([step] + others).map { step in
      let plain = step.captionsWithoutReason
      return forms(step).first(where: plain.contains) ?? step.caption
    }
    let withLastReason = bare.dropLast() + others.suffix(1).flatMap { forms($0).prefix(1) }
    return [Array(withLastReason), bare].compactMap(Statement.init(joining:)) + own
  }

  private func present(_ canvas: inout Canvas, hasEnded: Bool) -> Line {
    let context = canvas.context
    let mood = mood(context)
    canvas.frame.isGreen = mood == .ok
    let health = context.snapshot.health
    let facts =
      hasEnded ? Aftermath(health, state.timeline.world, context.observation).forms : health.present
    let words = notice(context).map(Words.notice) ?? .facts(facts)
    return Line("NOW", mood, words, style: canvas.colour(.text))
  }

  private func notice(_ context: ScreenContext) -> [String]? {
    if context.isBooting { return ["The cluster is starting."] }
    if context.isQuizzing { return ["During the quiz, the picture is all that you have."] }
    if context.isPuzzling {
      return ["That is for you to find out. A hint brings these lines back."]
    }
    guard context.snapshot.health.isWell, let command = context.runningCommand else { return nil }
    return ["\(command) is still running.", "Your command is still running."]
  }

  private func mood(_ context: ScreenContext) -> Role {
    guard !context.isBooting else { return .pending }
    let troubles = context.snapshot.health.troubles
    guard troubles.isEmpty else { return troubles.problems.isEmpty ? .pending : .warn }
    // A cordon may be what is left of a drain that has given up.
    let isUnfinished =
      context.runningCommand != nil || context.observation.nodes.contains(where: \.isCordoned)
    return isUnfinished ? .pending : .ok
  }

  private func future(_ canvas: inout Canvas) -> Line {
    let context = canvas.context
    func line(_ forms: [String]) -> Line {
      Line("NEXT", .dim, .notice(forms), style: canvas.colour(.text))
    }
    if context.isBooting { return line(["Orrery looks ahead once the cluster has started."]) }
    if context.isQuizzing { return line([Quiz.text]) }
    guard let next = context.next else { return line(["What do you expect?"]) }
    canvas.frame.next = next
    var announced = Line("NEXT", .dim, .forecast(next), style: canvas.colour(.text))
    if next.outlook.entry != nil, !next.passesOverStep {
      announced.tail = Span(".", announced.style)
    }
    guard let countdown = next.countdown(at: context.now) else { return announced }
    announced.countdown = countdown
    let time = padded(context.timeLeft(of: countdown), countdown.timeWidth)
    announced.tail = Span(" in " + time, canvas.colour(.warn).adding(.bold))
    return announced
  }
}
