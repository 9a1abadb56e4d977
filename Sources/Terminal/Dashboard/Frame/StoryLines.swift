import Basics
import Explain
import Inspection
import Lessons
import Screens
import SessionInterface
import Story
import StoryPlayback
import TerminalCore
import Widgets

/// LAST, NOW and NEXT: what has just happened, what is so, and who acts next and when.
struct StoryLines {
  let state: AppState

  /// The least heights of a screen at which they get rows.
  private enum Height {
    static let abovePicture: Int = 20
    static let aboveTable: Int = 22
    /// Under a lesson's text, a table needs the rows more.
    static let aboveTableInLesson: Int = 26
    static let forWrappingOnPhone: Int = 28
    static let forFirstSpareRow: Int = 22
    static let forSecondSpareRow: Int = 34
    /// The users' bar comes first.
    static let forSecondSpareRowWithUsers: Int = 36
  }

  private static let lineCount: Int = 3
  /// A scene has no LAST.
  private static let lineCountInScene: Int = 2
  private static let rowsOfWrappedLine: Int = 2
  /// With the blank before it.
  private static let shortestBar: Int = 5
  private static let longestBar: Int = 24

  private enum Label: String {
    case last = "LAST"
    case now = "NOW"
    case next = "NEXT"
  }

  /// What a line may say, from the longest form to the shortest.
  private enum Words {
    /// The sweep tests their claims against the world.
    case facts([Statement])
    /// The sweep tests its next step against a copy that runs ahead.
    case forecast(NextWords)
    /// About Orrery itself, in place of words about the cluster.
    case notice([String])

    var forms: [Statement] {
      switch self {
      case .facts(let statements): statements
      case .forecast(let next): next.sentences.map { Statement(unchecked: $0) }
      case .notice(let texts): texts.map { Statement(unchecked: $0) }
      }
    }
  }

  /// One of the three.
  private struct Line {
    let label: Label
    let labelRole: Role
    let forms: [Statement]
    let style: Style
    var countdown: Countdown?
    /// What follows the words: a full stop, or a time.
    var tail: Span = Span("")
    var rows: Int = 1

    init(_ label: Label, _ labelRole: Role, _ words: Words, style: Style) {
      self.label = label
      self.labelRole = labelRole
      forms = words.forms
      self.style = style
    }

    /// The columns that the tail and the shortest bar take.
    var tailWidth: Int { tail.width + (countdown == nil ? 0 : StoryLines.shortestBar) }

    /// Whether even the shortest form is too long for one row.
    func isCut(at columns: Int) -> Bool { overflows(forms.last, columns) }

    /// Whether it has one row, and a second would let it say more.
    func wantsRow(at columns: Int) -> Bool { rows == 1 && overflows(forms.first, columns) }

    private func overflows(_ form: Statement?, _ columns: Int) -> Bool {
      TextWidth.of(form?.text ?? "") + tailWidth > columns
    }
  }

  /// The rows that they take of a screen, with those into which they wrap; 0 if there is no room.
  func rows(width: Int, height: Int) -> Int {
    guard !state.isBlind, !state.isOnCall else { return 0 }
    if state.isInSlowMotion {
      return HopLines.rows + (state.sceneStage == nil ? spareRows(height: height) : 0)
    }
    if let stage = state.sceneStage { return stage.has(.nowAndNext) ? Self.lineCountInScene : 0 }
    guard height >= leastHeight else { return 0 }
    let isPhone = width < ScreenLayout.minimum.width
    if isPhone, height >= Height.forWrappingOnPhone {
      return Self.lineCount * Self.rowsOfWrappedLine
    }
    return Self.lineCount + spareRows(height: height)
  }

  private var leastHeight: Int {
    if state.showsPicture { return Height.abovePicture }
    return state.framing.hidesTabs ? Height.aboveTableInLesson : Height.aboveTable
  }

  private func spareRows(height: Int) -> Int {
    let second =
      state.hasRoomForUsers ? Height.forSecondSpareRowWithUsers : Height.forSecondSpareRow
    return [Height.forFirstSpareRow, second].count { height >= $0 }
  }

  /// Returns the row below the lines, if they have left it free.
  func render(_ canvas: inout Canvas, in rect: Rect) -> Rect {
    guard !rect.isEmpty else { return .zero }
    let columns = rect.width - ScreenLayout.labelWidth - 1
    var lines = [present(&canvas), future(&canvas)]
    if state.sceneStage == nil { lines.insert(past(canvas), at: 0) }

    let isAtRest = StoryEnding(state: state).isOver
    let freeRows = rect.height - lines.count
    let isOnlyFreeRow = freeRows == 1 && canvas.frame.buffer.height < Footer.heightForOwnRow
    let isTakenBySuggestion = isOnlyFreeRow && state.isSuggesting && state.hint != nil
    // The picture has the reason in its decision, so LAST leaves the only spare row free.
    let leavesRowFree = isOnlyFreeRow && state.showsPicture && !isAtRest

    var spare = isTakenBySuggestion ? 0 : freeRows
    func wrap(_ index: Int) {
      guard spare > 0 else { return }
      lines[index].rows = Self.rowsOfWrappedLine
      spare -= 1
    }
    // A line that would be cut gets a second row first.
    for index in lines.indices.reversed() where lines[index].isCut(at: columns) { wrap(index) }
    if !leavesRowFree {
      // Then LAST gets one for its reason, but NOW comes first once the story is over.
      let takers = isAtRest ? lines.indices.filter { lines[$0].label != .next }.reversed() : [0]
      for index in takers where lines[index].wantsRow(at: columns) { wrap(index) }
    }

    let hasGapAbove = freeRows == 2 && spare > 0
    var rest = rect.cut(top: hasGapAbove ? 1 : 0).rest
    for line in lines {
      render(line, &canvas, in: rest.cut(top: line.rows).top)
      rest = rest.cut(top: line.rows).rest
    }
    canvas.frame.hasNextLine = true
    canvas.frame.geometry.story = rect
    return rest.cut(top: 1).top
  }

  private func render(_ line: Line, _ canvas: inout Canvas, in rect: Rect) {
    let (label, area) = rect.cut(right: 1).rest.cut(left: ScreenLayout.labelWidth)
    let labelStyle =
      line.labelRole == .dim ? canvas.theme[.dim] : canvas.colour(line.labelRole).adding(.bold)
    canvas.line([Span(" " + line.label.rawValue, labelStyle)], in: label)
    let ellipsis = canvas.glyphs.ellipsis
    func pieces(_ form: Statement) -> [String] {
      rowTexts(of: form, in: line, width: area.width, ellipsis: ellipsis)
    }
    func fits(_ form: Statement) -> Bool {
      TextWidth.of(pieces(form).last ?? "") + line.tailWidth <= area.width
    }
    func shortened(_ form: Statement) -> Statement {
      let brief = form.withFewerClauses
      return brief.first(where: fits) ?? brief.last ?? form
    }
    guard let form = line.forms.first(where: fits) ?? line.forms.last.map(shortened) else { return }
    let isNow = line.label == .now
    if isNow || !form.claims.isEmpty { canvas.frame.statements.append(form) }
    let tellsPresent =
      isNow && !state.status.opening.isBooting && !state.isQuizzing && !state.isPuzzling
    if tellsPresent { canvas.frame.now = form }
    let texts = pieces(form)
    for (row, text) in texts.dropLast().enumerated() {
      canvas.line([Span(text, line.style)], in: area, row: row)
    }
    let end = canvas.wholeWords(max(area.width - line.tail.width, 1)).text(texts.last ?? "")
    let spans = [Span(end, line.style), line.tail]
    let lastRow = area.row(texts.count - 1)
    canvas.line(spans, in: lastRow)
    guard let countdown = line.countdown else { return }
    let afterWords = lastRow.cut(left: spans.width + 1).rest
    canvas.draw(in: afterWords.cut(left: Self.longestBar).left) { $0.bar(of: countdown) }
  }

  private func rowTexts(of form: Statement, in line: Line, width: Int, ellipsis: String) -> [String]
  {
    var text = form.text.escapingControls
    if ellipsis != "…" { text.replace("…", with: ellipsis) }
    guard line.rows > 1 else { return [text] }
    let textWidth = TextWidth.of(text)
    guard textWidth + line.tailWidth > width else { return [text] }
    // The time of a step never stands alone in its row.
    let columns = textWidth > width ? width : textWidth - 1
    let first = TextWidth.wrapped(text, columns: columns).first ?? ""
    let second = text.dropFirst(first.count).drop { $0 == " " }
    return [first, String(second)]
  }

  // MARK: The three lines

  /// The guided pace's caption or, once that has had its time, the newest of the actions.
  private func past(_ canvas: borrowing Canvas) -> Line {
    guard !state.isPuzzling else {
      return Line(.last, .dim, .notice(["Something went wrong."]), style: canvas.theme[.dim])
    }
    if let step = state.status.story.stop?.step {
      let facts = captions(of: step).map { Statement(unchecked: $0.text) }
      return Line(.last, .title, .facts(facts), style: canvas.colour(.title).adding(.bold))
    }
    if let pace = state.status.story.guided, let step = pace.step, state.caption != nil {
      let strong = canvas.colour(.title).adding(.bold)
      let others = pace.stillTrueAlongside
      let facts = captions(of: step, with: others).map(withOccurrence)
      return Line(.last, .title, .facts(facts), style: strong)
    }
    // Neither a retry nor a side effect pushes the last news out.
    if let step = state.status.story.guided?.lastTold, state.lesson == nil {
      let others = state.status.story.guided?.alongside ?? []
      let facts = captions(of: step, with: others).map { caption in
        var past = step.action
        past.text = withOccurrence(caption).text
        return past
      }
      return Line(.last, .dim, .facts(facts), style: canvas.theme[.dim])
    }
    guard let row = state.lastRow else {
      return Line(.last, .dim, .notice(["Nothing has happened yet."]), style: canvas.theme[.dim])
    }
    let own = state.lesson == nil ? state.snapshot.log.captions(of: row) : captions(of: row.step)
    let facts = own.map { caption in
      var past = row.action
      past.text = caption.text
      return past
    }
    return Line(.last, .dim, .facts(facts), style: canvas.theme[.dim])
  }

  /// A later round's caption must not read as if the screen had stood still.
  private func withOccurrence(_ caption: Statement) -> Statement {
    guard state.lesson == nil, let pace = state.status.story.guided else { return caption }
    let isLaterRound = pace.lastTold != nil && pace.occurrence > 1
    guard isLaterRound else { return caption }
    let opening = pace.occurrence == 2 ? "Once more, " : "Round \(pace.occurrence): "
    var counted = caption
    counted.text = opening + caption.text.replacing(/^The\s/, with: "the ")
    return counted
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

  private func present(_ canvas: inout Canvas) -> Line {
    let context = canvas.context
    let mood = mood(context)
    canvas.frame.isGreen = mood == .ok
    let words = notice(context).map(Words.notice) ?? .facts(context.snapshot.health.present)
    return Line(.now, mood, words, style: canvas.colour(.text))
  }

  private func notice(_ context: ScreenContext) -> [String]? {
    if context.isBooting { return ["The cluster is starting."] }
    if context.rules.isQuizzing { return ["During the quiz, the picture is all that you have."] }
    if context.rules.isPuzzling {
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
      Line(.next, .dim, .notice(forms), style: canvas.colour(.text))
    }
    if context.isBooting { return line(["Orrery looks ahead once the cluster has started."]) }
    if context.rules.isQuizzing { return line([Quiz.text]) }
    guard let next = context.next else { return line(["What do you expect?"]) }
    canvas.frame.next = next
    var announced = Line(.next, .dim, .forecast(next), style: canvas.colour(.text))
    if next.nextStep.entry != nil, !next.passesOverStep {
      announced.tail = Span(".", announced.style)
    }
    guard let countdown = next.countdown(at: context.now) else { return announced }
    announced.countdown = countdown
    let time = padded(context.timeLeft(of: countdown), countdown.timeWidth)
    announced.tail = Span(" in " + time, canvas.colour(.warn).adding(.bold))
    return announced
  }
}
