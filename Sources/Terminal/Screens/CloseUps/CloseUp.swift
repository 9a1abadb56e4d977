import Inspection
import Lessons
import TerminalCore
import Widgets

/// What a close-up compares the present with, and what the scene's beats have brought so far.
package struct CloseUpFacts {
  package var opening: ClusterView?
  /// Nil if nothing is to be lit.
  package var earlier: ClusterView?
  /// The same moment with the other kind of etcd.
  package var counterpart: ClusterView?
  /// Who calls the API server in this beat, and whether the answer has come.
  package var caller: String?
  package var isAnswered: Bool = false
  /// What the beats' commands have printed.
  package var answers: [String] = []

  package init() {}
}

/// A scene's subject, drawn in the room that its machines leave.
enum CloseUp {
  case store, history, routes, topologies

  /// A taller one would be mostly ground.
  static let mostRows: Int = 17

  init?(_ stage: Scene.Stage) {
    if !stage.cards.isEmpty {
      self = .store
    } else if stage.has(.topologies) {
      self = .topologies
    } else if stage.has(.routes) {
      self = .routes
    } else if stage.has(.revisions), !stage.hasMachines {
      self = .history
    } else {
      return nil
    }
  }

  func leastRows(on stage: Scene.Stage) -> Int {
    self == .store ? StoreView.leastRows(on: stage) : TopologyPair.leastRows
  }

  func box(_ picture: PictureContext, on stage: Scene.Stage, rows: Int) -> Box {
    let facts = picture.context.closeUp()
    return switch self {
    case .store: StoreView(stage: stage, facts: facts, picture: picture).box(rows: rows)
    case .history: RevisionTiles(stage: stage, facts: facts, picture: picture).box
    case .routes: RouteCards(picture: picture).box(rows: rows)
    case .topologies: TopologyPair(facts: facts, picture: picture).box
    }
  }
}

extension PictureContext {
  /// A filled box with its lines in the middle. The first one is its name.
  func tile(_ lines: [[String]], _ style: Style) -> Box {
    let texts = lines.enumerated().map { row, forms in
      let style = Style(attributes: row == 0 ? .bold : [])
      return Box.text(forms.map(\.escapingControls), style, .center)
    }
    return Box.column([.spacer] + texts + [.spacer]).on(.filled(style)).height(.rest)
  }

  /// A wire across a gap, in the middle of its rows.
  func wire(_ flow: Flow, columns: Int) -> Box {
    let stroke = String(repeating: isAscii ? "-" : "─", count: max(columns - 1, 0))
    let leftHead = isAscii ? "<" : "◀"
    let rightHead = isAscii ? ">" : "▶"
    let text =
      switch flow {
      case .idle: stroke + stroke.prefix(1)
      case .left: leftHead + stroke
      case .right: stroke + rightHead
      case .refusal: theme.glyphs.cross + stroke.dropFirst() + rightHead
      }
    let style =
      switch flow {
      case .idle: colour(.dim)
      case .left, .right: colour(.changed).adding(.bold)
      case .refusal: colour(.error).adding(.bold)
      }
    let line = Box.text([text], style)
    return Box.column([.spacer, line, .spacer]).width(.exactly(columns)).height(.rest)
  }

  var downArrow: String { isAscii ? "v" : "▼" }

  enum Flow { case idle, left, right, refusal }
}

extension Box {
  /// The box with so many rows, in the middle of those that there are.
  func inMiddle(rows: Int) -> Box {
    Box.column([.spacer, height(.exactly(rows)), .spacer]).height(.rest)
  }
}
