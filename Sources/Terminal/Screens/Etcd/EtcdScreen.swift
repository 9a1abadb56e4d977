import Inspection
import TerminalCore

/// etcd's members, their Raft logs and the stored keys.
struct EtcdScreen: Screen {
  package static let id: ScreenID = .etcd
  static let bindings: [KeyMapEntry] = [
    KeyMapEntry(screenKey: "raft-message", "Next Raft message", .time, .char("M"))
  ]

  var rows: EtcdContents?
  private var arrangement: EtcdContents.Arrangement = .tree
  private var openDirectories: Set<String> = ["/registry/"]
  private var showsTables: Bool = false

  private func isPicture(_ context: ScreenContext) -> Bool {
    context.prefersPictures && !showsTables && context.focus == .etcd && context.filter.isEmpty
  }

  mutating func read(_ context: ScreenContext) {
    rows = context.cluster.etcdContents(arrangement, open: openDirectories, filter: context.filter)
  }

  func keys(_ context: ScreenContext) -> [ScreenKey<Self>] {
    var keys: [ScreenKey<Self>] = [
      layoutKey(context),
      ScreenKey(
        Self.bindings[0].intent, hint: isPicture(context) ? "Next message" : nil, priority: 8
      ) { _ in Self.stepToMessage(context.cluster) },
      ScreenKey(.filter) { _ in [.focus(.keys), .passOn] },
    ]
    if case .key(let key)? = context.selectedRow, key.hasSuffix("/") {
      let toggle: (inout Self) -> [ScreenAction] = {
        $0.openDirectories.formSymmetricDifference([key])
        return []
      }
      let hint = openDirectories.contains(key) ? "Close" : "Open"
      keys += [ScreenKey(.fold, hint: hint, perform: toggle), ScreenKey(.open, perform: toggle)]
    }
    return keys
      + ScreenKey.sideways { step in
        let index = context.cursor(.etcd).index + step
        guard context.focus == .etcd, context.rows.row(.etcd, index) != nil else { return nil }
        return { _ in [.select(.etcd, index: index)] }
      }
  }

  /// Goes from the picture to the tables, to the newest writes, and back.
  private func layoutKey(_ context: ScreenContext) -> ScreenKey<Self> {
    let isTree = arrangement == .tree
    if isPicture(context) {
      return ScreenKey(.arrange, hint: "Tables", priority: 7) {
        $0.showsTables = true
        return []
      }
    }
    if context.prefersPictures, !isTree {
      return ScreenKey(.arrange, hint: "Picture") {
        ($0.arrangement, $0.showsTables) = (.tree, false)
        return [.setFilter(""), .setCursor(.keys, PaneCursor()), .focus(.etcd)]
      }
    }
    return ScreenKey(.arrange, hint: isTree ? "Newest writes" : "Tree") {
      $0.arrangement = isTree ? .newest : .tree
      return [
        .focus(.keys), .setCursor(.keys, PaneCursor()),
        .say(isTree ? "newest writes first" : "keys as a tree"),
      ]
    }
  }

  /// Lets time pass until the next message of an election or a write is halfway along its wire.
  private static func stepToMessage(_ cluster: ClusterView) -> [ScreenAction] {
    guard let (message, wait) = cluster.nextRaftMessage() else {
      return [.say("no vote or write is coming; try :etcdctl put /a one", .warn)]
    }
    let names = cluster.etcdMemberNames
    return [
      .step(wait),
      .say("\(names[message.from]) to \(names[message.to]): \(message.forms[0])"),
    ]
  }

  func render(_ canvas: inout Canvas, in rect: Rect) {
    guard let rows else { return }
    canvas.frame.statements += canvas.context.observation.members.map(Self.statement)
    if isPicture(canvas.context) { return RaftView(model: rows).render(&canvas, in: rect) }
    EtcdPanes(model: rows).render(&canvas, in: rect)
  }

  private static func statement(about member: Observation.Member) -> Statement {
    let (name, running) = (member.name, Claim.running(.etcd, on: member.name))
    return member.state == .running
      ? Statement(
        "\(name) \(EtcdPane.word(member))",
        [running, .member(name, member.role, term: member.term)])
      : Statement("\(name) \(member.status.word)", [.not(running)])
  }
}

extension ScreenID {
  package static let etcd: ScreenID = ScreenID(
    "etcd", "etcd", key: "5", panes: [.etcd, .keys],
    question: ["Who leads, and who has each write?", "Who leads?"])
}

extension Pane {
  package static let etcd: Pane = Pane(title: "etcd")
  package static let keys: Pane = Pane(title: "Keys", isFilterable: true)
}
