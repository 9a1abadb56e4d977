import Inspection
import TerminalCore

/// Where the picture's panes are. That depends on the window, on the cluster's machines and on the
/// layout that the user has chosen, and never on what happens.
struct PictureLayout {
  enum Place { case nodes, application, pods, loops, etcd, actions, chart }

  /// Nil if the machines are not drawn.
  private(set) var plan: MachinePlan?
  private(set) var frames: [Place: Rect] = [:]
  private let machines: MachineRows
  private let context: ScreenContext
  private let hasLoops: Bool

  static let sizeForSidePanes: (width: Int, height: Int) = (160, 24)
  /// From this height on, the application joins the side panes.
  static let heightForApplication: Int = 32
  /// The rows of the panes below the machines, by the view's least height. All count their titles.
  private static let rowsBelow: [(view: Int, panes: Int)] = [
    (44, 16), (40, 11), (28, 9), (17, 7), (16, 6), (0, 4),
  ]
  private static let heightForGap: Int = 29
  private static let leastPane: Int = 2
  private static let applicationRows: Int = 9
  private static let chartRows: Int = ChartView.mostRows + 2
  private static let leastChartRows: Int = ChartView.mostRows

  init(_ rows: PictureRows, _ context: ScreenContext, in view: Rect) {
    hasLoops = rows.board != nil
    machines = rows.machines
    self.context = context
    // The row of the projector's board comes out of the panes, and leaves the machines whole.
    let ownHeight = view.height - (context.isBig ? 1 : 0)
    var below = Self.rowsBelow.first { ownHeight >= $0.view }?.panes ?? 0
    if context.cluster.isPlanted(.layoutFollowsStory), context.step != nil { below += 1 }
    let side = Self.sizeForSidePanes
    if context.isZoomed {
      placeZoomed(in: view, hasApplication: rows.application != nil)
    } else if rows.isApplicationAlone {
      let wanted = context.rules.isUnderNarration ? rows.applicationHeight + 1 : 0
      let parts = view.cut(top: max(view.height - below, wanted))
      frames = [.application: parts.top, .actions: parts.rest]
    } else if view.width >= side.width, view.height >= side.height {
      let (left, right) = view.cut(right: min(max(view.width / 3, 56), 76))
      placeMachinesAndApplication(in: left.cut(right: 1).rest, has: rows.application != nil)
      placeColumn(in: right)
    } else if view.width < ScreenLayout.minimum.width {
      placeOnPhone(in: placeMachines(in: view, leaving: max(below, 3 * Self.leastPane)))
    } else {
      placeBelow(in: placeMachines(in: view, leaving: below))
    }
  }

  private var etcdRows: Int { max(context.observation.members.count + 1, Self.leastPane) }

  /// Returns what is left below them.
  ///
  /// - Parameter wished: the rows that they leave unless that takes a smaller form.
  private mutating func placeMachines(in rect: Rect, leaving rows: Int, wished: Int = 0) -> Rect {
    let inner = rect.cut(top: 1).rest.inset(horizontal: 1)
    // In a low view, the users' bar takes the place of the blank row above the panes.
    let gap = context.hasRoomForUsers && rect.height < Self.heightForGap ? 0 : 1
    let plan = MachinePlan.largest(
      machines, context, width: inner.width, most: inner.height - rows,
      wanted: inner.height - max(wished, rows + gap))
    self.plan = plan
    let (place, rest) = rect.cut(top: 1 + plan.outline.neededHeight)
    frames[.nodes] = place
    return rest.cut(top: rest.height > rows ? 1 : 0).rest
  }

  private mutating func placeZoomed(in view: Rect, hasApplication: Bool) {
    switch context.focus {
    case .pods: frames[hasApplication ? .application : .pods] = view
    case .etcd: frames[.etcd] = view
    case .actions, .loops: frames[.actions] = view
    default: _ = placeMachines(in: view, leaving: 0)
    }
  }

  private mutating func placeMachinesAndApplication(in rect: Rect, has hasApplication: Bool) {
    let band = hasLoops ? LoopBand.usualRows : 0
    let wished = band + (hasApplication ? Self.applicationRows : 0)
    let rest = placeMachines(in: rect, leaving: hasLoops ? LoopBand.leastRows : 0, wished: wished)
    let (loops, lower) = rest.cut(top: band)
    if hasLoops { frames[.loops] = loops }
    let application = lower.cut(top: hasLoops && lower.height > Self.applicationRows ? 1 : 0).rest
    if hasApplication, application.height >= 2 * Self.leastPane {
      frames[.application] = application
    }
  }

  /// The actions come first, because LAST is just above them.
  private mutating func placeColumn(in column: Rect) {
    let (upper, chart) = column.cut(bottom: Self.chartRows)
    let lowerRows = etcdRows + 1 + (hasLoops ? 0 : 2 * Self.leastPane)
    let (actions, middle) = upper.cut(bottom: lowerRows)
    frames[.actions] = actions.cut(bottom: 1).rest
    frames[.chart] = chart
    let place = middle.cut(bottom: 1).rest
    if hasLoops { frames[.etcd] = place } else { placePodsOverEtcd(in: place) }
  }

  private mutating func placeBelow(in rect: Rect) {
    guard !hasLoops || rect.height < LoopBand.leastRows else {
      let spare = rect.height - LoopBand.usualRows
      let chartRows = spare >= Self.leastChartRows ? min(spare, Self.chartRows) : 0
      let (panes, chart) = rect.cut(bottom: chartRows)
      let (loops, etcd) = panes.cut(right: min(max(rect.width / 5 - 1, 15), 30))
      frames[.chart] = chart
      frames[.loops] = loops
      frames[.etcd] = etcd
      return
    }
    // Under a lesson's text, the pods and the members matter more than a decision.
    guard !context.rules.isUnderNarration || rect.height > etcdRows + Self.leastPane else {
      let (pair, actions) = rect.cut(top: 2 * Self.leastPane)
      let (pods, etcd) = pair.cut(right: rect.width * 9 / 20)
      frames[.pods] = pods
      frames[.etcd] = etcd
      frames[.actions] = actions
      return
    }
    let (left, actions) = rect.cut(left: rect.width * 2 / 5 + 1)
    frames[.actions] = actions
    placePodsOverEtcd(in: left)
  }

  private mutating func placeOnPhone(in rect: Rect) {
    let (upper, actions) = rect.cut(top: min(etcdRows + 3, rect.height - Self.leastPane))
    frames[.actions] = actions
    placePodsOverEtcd(in: upper)
  }

  private mutating func placePodsOverEtcd(in rect: Rect) {
    let rowsOfTwoWorkloads = 3
    let room = max(rect.height - rowsOfTwoWorkloads, Self.leastPane)
    let (pods, etcd) = rect.cut(bottom: min(etcdRows, room))
    frames[.pods] = pods
    frames[.etcd] = etcd
  }
}
