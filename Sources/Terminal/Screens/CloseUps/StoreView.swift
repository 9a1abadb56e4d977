import Basics
import Inspection
import Lessons
import Story
import TerminalCore
import Widgets

/// etcd with a scene's cards in it, and beside it the API server and whoever calls that.
///
///     etcd
///       Pod db                      ◀── API server ◀── scheduler
///         nodeName  none → worker-3
struct StoreView {
  let stage: Scene.Stage
  let facts: CloseUpFacts
  let picture: PictureContext
  private let cards: [ObjectCard]

  private static let wireColumns: Int = 4
  private static let boxColumns: Int = 13
  private static let columnsBesideChecks: Int = 28
  private static let leastTileRows: Int = 3
  private static let widthForCallers: Int = 66
  private static let expiryTimeColumns: Int = 8
  /// The height of the API server's box and its caller's, and the rows from which on they are tall.
  private static let boxRows: Int = 3
  private static let tallBoxRows: Int = 5
  private static let rowsForTallBoxes: Int = 9
  /// A list's length is not known, so it is planned with this many rows.
  private static let usualListRows: Int = 3

  init(stage: Scene.Stage, facts: CloseUpFacts, picture: PictureContext) {
    self.stage = stage
    self.facts = facts
    self.picture = picture
    cards = stage.cards.flatMap {
      ObjectCard.all($0, in: picture.context.cluster, after: facts.earlier)
    }
  }

  static func leastRows(on stage: Scene.Stage) -> Int {
    let nameRows = 1
    let cardRows = stage.cards.map(plannedRows).reduce(0, +)
    return nameRows + cardRows + rowsBelow(on: stage)
  }

  private static func plannedRows(of card: Scene.Card) -> Int {
    let titleRows = 1
    let fieldRows = card.list == nil ? card.fields.count : usualListRows
    let expiryRows = card.kind.lowercased().hasPrefix("lease") ? 1 : 0
    return titleRows + fieldRows + expiryRows
  }

  private static func rowsBelow(on stage: Scene.Stage) -> Int {
    let tokenRows = stage.has(.token) ? TokenCard.rows : 0
    let cloudRows = stage.has(.cloudProvider) ? CloudCloseUp.rows : 0
    return tokenRows + cloudRows
  }

  private var hop: SlowMotion.Hop? { picture.context.hop }
  private var isWritten: Bool { cards.contains(where: \.hasChanged) }

  func box(rows: Int) -> Box {
    let rowsBelow = Self.rowsBelow(on: stage)
    // What is drawn below etcd is the scene's subject, and gets most of the spare rows.
    let spare = rowsBelow > 0 ? max(rows - Self.leastRows(on: stage) - 1, 0) : 0
    let ownRows = max(rows - rowsBelow - spare, 1)
    let store = Box.sized { width, _ in
      // The masters' own boxes show the way, and a narrow screen has no room for it.
      let isAlone = stage.has(.masters) || width < Self.widthForCallers
      let callers = isAlone ? [] : way(rows: ownRows)
      return .row(snapshot + [etcd(rows: ownRows)] + callers)
    }
    var tiers = [store.height(.exactly(ownRows))]
    if stage.has(.token) { tiers.append(TokenCard(answers: facts.answers, picture: picture).box) }
    if stage.has(.cloudProvider) { tiers.append(CloudCloseUp(picture: picture).box) }
    return Box.column(tiers).height(.rest)
  }

  // MARK: etcd

  private func etcd(rows: Int) -> Box {
    let rowsForCards = rows - 1
    let shown = cards(fitting: rowsForCards)
    let omitted = cards.count - shown.count
    let title = omitted > 0 ? "etcd, with \(omitted) more" : "etcd"
    let name = Box.text([title], Style(attributes: .bold))

    let rowsWithGaps = cards.reduce(0) { $0 + Self.height(of: $1) + 1 }
    let isRoomy = rowsForCards > rowsWithGaps
    let small = Box.column([Box.column(shown.map(box), gap: isRoomy ? 1 : 0), .spacer])

    let rowsEach = rowsForCards / max(cards.count, 1) - 1
    let hasRowsForTiles = rowsEach > Self.leastTileRows
    let largeCards = Box.column(cards.map(largeBox), gap: 1).height(.rest)
    let large = Box.column([largeCards, .blank(rows: 1)])

    let content = Box.sized { width, _ in
      let fits = hasRowsForTiles && cards.allSatisfy { Self.fitsTiles($0, in: width) }
      return (fits ? large : small).height(.rest)
    }
    let inside = Box.column([name, content.height(.rest)]).padded(horizontal: 1)
    let store = inside.on(.filled(picture.theme[.box])).height(.rest)
    return stage.has(.checks) ? store.width(.exactly(Self.columnsBesideChecks)) : store
  }

  /// The first one is shown even if it does not fit.
  private func cards(fitting rows: Int) -> [ObjectCard] {
    var room = rows
    let fitting = cards.prefix { card in
      room -= Self.height(of: card)
      return room >= 0
    }
    return Array(cards.prefix(max(fitting.count, 1)))
  }

  private static func fitsTiles(_ card: ObjectCard, in width: Int) -> Bool {
    let gap = 1
    let columns = (width + gap) / max(card.rows.count, 1) - gap
    let texts = card.rows.flatMap { [$0.label, $0.value] }
    return card.expiry == nil && texts.allSatisfy { TextWidth.of($0) <= columns }
  }

  /// The card in all the room that it is given, with its fields side by side.
  private func largeBox(of card: ObjectCard) -> Box {
    let theme = picture.theme
    let title = card.title.escapingControls
    switch card.state {
    case .absent: return Box.column([box(of: card), .spacer]).height(.rest)
    case .deleted: return picture.tile([[title + " is deleted"]], theme[.boxAlarm])
    case .same, .new: break
    }
    let ground = theme[card.state == .new ? .boxActor : .boxPlain]
    guard !card.rows.isEmpty else { return picture.tile([[title]], ground) }
    let tiles = card.rows.map {
      picture.tile([[$0.label], values(of: $0)], $0.isLit ? theme[.boxActor] : ground)
    }
    let heading = Box.text([title], Style(attributes: .bold), .center)
    return Box.column([heading, Box.row(tiles, gap: 1).height(.rest)]).height(.rest)
  }

  private static func height(of card: ObjectCard) -> Int {
    1 + card.rows.count + (card.expiry == nil ? 0 : 1)
  }

  private func box(of card: ObjectCard) -> Box {
    let theme = picture.theme
    let title = card.title.escapingControls
    switch card.state {
    case .absent: return Box.text([title], .plain).padded(horizontal: 1)
    case .deleted: return picture.label([title + " is deleted"], theme[.boxAlarm])
    case .same, .new: break
    }
    let width = card.rows.map { TextWidth.of($0.label) }.max() ?? 0
    let heading = Box.text([title], Style(attributes: .bold))
    let lines = card.rows.map { line(of: $0, labelWidth: width) }
    let expiry = card.expiry.map { [line(of: $0, labelWidth: width)] } ?? []
    return Box.column([heading] + lines + expiry).padded(horizontal: 1)
      .on(.filled(theme[card.state == .new ? .boxActor : .boxPlain]))
  }

  private func line(of row: ObjectCard.Row, labelWidth: Int) -> Box {
    let label = Self.indented(row.label, width: labelWidth)
    let forms = values(of: row).map { (label + $0).escapingControls }
    return .text(forms, row.isLit ? picture.theme[.boxActor] : .plain)
  }

  private static func indented(_ label: String, width: Int) -> String {
    let gap = 2
    return "  " + padded(label, width + gap)
  }

  /// With the earlier value if there is room, and else without it.
  private func values(of row: ObjectCard.Row) -> [String] {
    guard let earlier = row.earlier else { return [row.value] }
    // Both values of a list's row begin with the same words.
    let change = " \(picture.theme.glyphs.arrow) \(Self.ending(of: row.value, after: earlier))"
    return [earlier + change, Self.ending(of: earlier, after: row.value) + change, row.value]
  }

  private static func ending(of value: String, after earlier: String) -> Substring {
    guard let colon = value.firstRange(of: ": "), earlier.hasPrefix(value[..<colon.upperBound])
    else { return value[...] }
    return value[colon.upperBound...]
  }

  private func line(of expiry: Countdown, labelWidth: Int) -> Box {
    let left = expiry.remaining(at: picture.context.now)
    let time = left > .zero ? "in " + left.humanDuration : "it has expired"
    let label = Self.indented("expires", width: labelWidth)
    let words = Box.text([label + padded(time, Self.expiryTimeColumns)], .plain)
    return Box.row([words.width(.fit), picture.bar(of: expiry)], gap: 1).height(.exactly(1))
  }

  // MARK: The way to it

  private var snapshot: [Box] {
    guard stage.has(.snapshot) else { return [] }
    let times = picture.context.cluster.backupTimes
    let before = facts.earlier?.backupTimes ?? times
    let isSaved = times.saved != nil || picture.context.earlierSnapshot != nil
    var flow = PictureContext.Flow.idle
    if times.restored != before.restored {
      flow = .right
    } else if times.saved != before.saved {
      flow = .left
    }
    let resting: Role = isSaved ? .boxPlain : .boxOff
    let style = picture.theme[flow == .idle ? resting : .boxActor]
    let file = picture.tile([["snapshot"], [isSaved ? "a file" : "none yet"]], style)
    return [file.width(.exactly(Self.boxColumns)), picture.wire(flow, columns: Self.wireColumns)]
  }

  private func way(rows: Int) -> [Box] {
    let (inner, outer) = flows
    let wantedRows = rows >= Self.rowsForTallBoxes ? Self.tallBoxRows : Self.boxRows
    func placed(_ box: Box) -> Box {
      box.inMiddle(rows: min(rows, wantedRows)).width(.exactly(Self.boxColumns))
    }
    let toServer = [
      picture.wire(inner, columns: Self.wireColumns),
      stage.has(.checks) ? checks : placed(server),
    ]
    guard !stage.has(.snapshot) else { return toServer }
    let usualCaller = stage.has(.kubectl) ? "kubectl" : nil
    guard let name = facts.caller ?? usualCaller else {
      return toServer + [.blank(columns: Self.wireColumns + Self.boxColumns)]
    }
    let isCallersHop = hop == nil || hop?.stage == .client
    let isSending = outer != .idle && isCallersHop
    let lines = TextWidth.wrapped(name, columns: Self.boxColumns - 2).map { [$0] }
    let caller = picture.tile(lines, picture.theme[isSending ? .boxActor : .box])
    return toServer + [picture.wire(outer, columns: Self.wireColumns), placed(caller)]
  }

  /// Between etcd and the API server, and between that and its caller.
  private typealias Flows = (inner: PictureContext.Flow, outer: PictureContext.Flow)

  private var flows: Flows {
    guard isServerRunning else { return (.idle, .idle) }
    return hop.map(flows(during:)) ?? flowsOfBeat
  }

  private var flowsOfBeat: Flows {
    if isWritten { return (.left, facts.caller == nil ? .idle : .left) }
    let role = picture.context.step?.role
    let isWatching = role == .kubelet || role == .kubeProxy
    if isWatching { return (.right, .right) }
    return (.idle, facts.isAnswered ? .right : .idle)
  }

  private func flows(during hop: SlowMotion.Hop) -> Flows {
    switch hop.stage {
    case .client, .balancer: (.idle, .left)
    case .read where !hop.isFailure: (.right, .idle)
    case .response where hop.isFailure: (.idle, .refusal)
    case .response: (isWritten ? .left : .idle, .right)
    default: (hop.stage.isInsideEtcd ? .left : .idle, .idle)
    }
  }

  private var isServerRunning: Bool {
    picture.context.observation.control.contains { $0.role == .apiServer && $0.state == .running }
  }

  private var server: Box {
    guard isServerRunning else {
      return picture.tile([["API server"], ["stopped"]], picture.theme[.boxAlarm])
    }
    return picture.tile([["API server"]], picture.theme[.box])
  }

  /// The API server with the checks that it has made of this beat's call.
  private var checks: Box {
    let theme = picture.theme
    let questions = [("who", "Who asks?"), ("may", "May they?"), ("valid", "Is it valid?")]
    let gates = questions.map { name, question -> Box in
      guard let check = hop?.checks.first(where: { $0.name == name }) else {
        return picture.tile([[question]], theme[.boxPlain])
      }
      let sign = check.isPassed ? theme.glyphs.check : theme.glyphs.cross
      return picture.tile([["\(question) \(sign)"]], theme[check.isPassed ? .boxActor : .boxAlarm])
    }
    let name = Box.text(["API server"], Style(attributes: .bold), .center)
    return Box.column([name, Box.column(gates, gap: 1).height(.rest), .blank(rows: 1)])
      .padded(horizontal: 2).on(.filled(theme[.box])).height(.rest)
  }
}
