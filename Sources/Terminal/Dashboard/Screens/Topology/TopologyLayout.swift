import TerminalCore

/// The position of each machine and process on the map.
///
/// From the top: external etcd, the masters, the load balancer between kubectl and the cloud, and
/// the workers.
struct TopologyLayout {
  /// How many rows each tier may use.
  struct Density {
    enum Workers { case boxes, packed, summary }

    /// Rows for external etcd and its connections: 4 for boxes, 2 or 1 for labels.
    var etcdRows: Int
    /// Rows for the load balancer and its connections: 5 for a box, 3 or 1 for a label.
    var middleRows: Int
    /// Whether a master's runtime, kubelet and proxy share one row.
    var packsMasters: Bool = false
    var workers: Workers = .boxes
    /// Extra rows between the tiers.
    var gap: Int = 0
    /// Extra rows in a worker's box, for its pods. With them, all boxes are wider.
    var podRows: Int = 0

    static let tightest: Density = Density(
      etcdRows: 1, middleRows: 1, packsMasters: true, workers: .summary)

    /// In order of preference.
    static let all: [Density] = [
      Density(etcdRows: 4, middleRows: 5, gap: 3, podRows: 12),
      Density(etcdRows: 4, middleRows: 5, gap: 2, podRows: 9),
      Density(etcdRows: 4, middleRows: 5, gap: 1, podRows: 5),
      Density(etcdRows: 4, middleRows: 5, podRows: 4),
      Density(etcdRows: 4, middleRows: 5, gap: 2),
      Density(etcdRows: 4, middleRows: 5, gap: 1),
      Density(etcdRows: 4, middleRows: 5),
      Density(etcdRows: 2, middleRows: 3),
      Density(etcdRows: 2, middleRows: 3, workers: .packed),
      Density(etcdRows: 2, middleRows: 3, packsMasters: true),
      Density(etcdRows: 2, middleRows: 3, packsMasters: true, workers: .packed),
      Density(etcdRows: 2, middleRows: 1, packsMasters: true, workers: .packed),
      Density(etcdRows: 2, middleRows: 1, packsMasters: true),
      Density(etcdRows: 4, middleRows: 5, workers: .summary),
      Density(etcdRows: 2, middleRows: 3, workers: .summary),
      Density(etcdRows: 2, middleRows: 3, packsMasters: true, workers: .summary),
      Density(etcdRows: 2, middleRows: 1, packsMasters: true, workers: .summary),
      Density(etcdRows: 1, middleRows: 1, packsMasters: true, workers: .packed),
    ]
  }

  let model: TopologyModel
  let area: Rect
  let density: Density
  /// Each machine's area, keyed by host. An area one row high is drawn as a label without a frame.
  private(set) var machines: [Int: Rect] = [:]
  private(set) var processes: [ProcessID: Rect] = [:]
  /// The one box for all workers, if they have none of their own.
  private(set) var summary: Rect = .zero
  /// The screen rows of three horizontal lines: API servers to external etcd, API servers to the
  /// load balancer, and the load balancer to the workers.
  private(set) var storageRow: Int = 0
  private(set) var apiRow: Int = 0
  private(set) var nodeRow: Int = 0
  private(set) var packsMasters: Bool = false
  private(set) var bottom: Int

  /// The narrowest box that holds runtime, kubelet and proxy in one row.
  private static let packedWidth: Int = 26

  /// The most spacious layout that fits, or else the tightest.
  static func fitting(_ model: TopologyModel, in area: Rect) -> TopologyLayout {
    let isMany: Bool = model.workers.count > TopologyModel.workerLimit
    for density in Density.all where !isMany || density.workers == .summary {
      let layout: TopologyLayout = TopologyLayout(model, in: area, density)
      if layout.isAmbiguous { continue }
      // Spare rows go to the description of the selection first.
      if layout.bottom + (density.gap > 0 ? 3 : 0) <= area.bottom { return layout }
    }
    return TopologyLayout(model, in: area, .tightest)
  }

  /// Whether lines would appear to end at kubectl or the cloud. This happens when a one-row middle
  /// tier is combined with unpacked masters or a second row of workers.
  private var isAmbiguous: Bool {
    let lastRow: Int? = model.workers.last.flatMap { machines[$0.host]?.y }
    return density.middleRows == 1 && (!packsMasters || lastRow ?? 0 > nodeRow + 1)
  }

  init(_ model: TopologyModel, in area: Rect, _ density: Density) {
    self.model = model
    self.area = area
    self.density = density
    bottom = area.y + density.gap
    placeEtcd()
    placeMasters()
    placeMiddle()
    placeWorkers()
  }

  /// Spreads boxes over one row. The last column stays free for the line to the cloud.
  private func spread(_ count: Int, height: Int, widest: Int, gap: Int = 2) -> [Rect] {
    let slot: Int = (area.width - 1) / max(count, 1)
    let width: Int = max(min(slot - gap, widest), 4)
    return (0..<count).map { index in
      Rect(x: area.x + index * slot + (slot - width) / 2, y: bottom, width: width, height: height)
    }
  }

  private mutating func placeEtcd() {
    guard !model.etcd.isEmpty else { return }
    let height: Int = density.etcdRows == 4 ? 3 : 1
    for (box, rect) in zip(model.etcd, spread(model.etcd.count, height: height, widest: 22)) {
      machines[box.host] = rect
      for entry in box.processes {
        processes[entry.process] = height == 1 ? rect : rect.inset(horizontal: 1, vertical: 1)
      }
    }
    bottom += density.etcdRows
    // Without a row of its own, the line runs along the masters' top edges.
    storageRow = density.etcdRows == 1 ? bottom : bottom - 1
    bottom += density.gap
  }

  private mutating func placeMasters() {
    let count: Int = model.masters.count
    let slot: Int = (area.width - 1) / max(count, 1)
    packsMasters = density.packsMasters && slot >= Self.packedWidth
    let height: Int = (model.masters.map(\.processes.count).max() ?? 2) + (packsMasters ? 0 : 2)
    let gap: Int = packsMasters ? min(slot - Self.packedWidth, 2) : slot >= 24 ? 1 : 0
    let widest: Int = density.podRows > 0 ? 52 : 36
    for (box, rect) in zip(model.masters, spread(count, height: height, widest: widest, gap: gap)) {
      place(box, in: rect, indent: 1, isPacked: packsMasters)
    }
    bottom += height + density.gap
  }

  private mutating func place(_ box: TopologyModel.Box, in rect: Rect, indent: Int, isPacked: Bool)
  {
    machines[box.host] = rect
    let inner: Rect = rect.inset(horizontal: 1, vertical: 1)
    // In a narrow box, the first selection mark is drawn on the frame.
    var x: Int = inner.width >= 28 ? inner.x : rect.x
    for (row, entry) in box.processes.enumerated() {
      guard isPacked, entry.role.runsOnEveryNode else {
        processes[entry.process] = inner.row(row).cut(left: indent).rest
        continue
      }
      let name: String = entry.role.label(columns: 7)
      let width: Int = name.count + (inner.width >= 28 ? 3 : 2)
      processes[entry.process] = Rect(x: x, y: inner.bottom - 1, width: width, height: 1)
      x += width
    }
  }

  private mutating func placeMiddle() {
    apiRow = bottom
    if density.middleRows > 1 { bottom += 1 + density.gap }
    let height: Int = density.middleRows == 5 ? 3 : 1
    let slot: Int = (area.width - 1) / 3
    for box in model.middle {
      let (x, width): (Int, Int) =
        switch (box.role, density.middleRows) {
        case (.laptop, 5): (slot / 2 - 7, 13)
        case (.laptop, _): (0, 9)
        case (.cloud, 5): (area.width - min(slot - 5, 40), min(slot - 5, 40))
        case (.cloud, _): (area.width - 7, 7)
        case (_, 5): (slot * 3 / 2 - 14, 28)
        case (_, 3): (slot * 3 / 2 - 17, 34)
        default: (slot / 2 + 3, 21)
        }
      // The cloud uses the gap below it to list its load balancers.
      let rows: Int = height + (box.role == .cloud ? max(density.gap - 1, 0) : 0)
      machines[box.host] = Rect(x: area.x + x, y: bottom, width: width, height: rows)
    }
    if density.middleRows > 1 { bottom += height + density.gap }
    nodeRow = bottom
    bottom += 1
  }

  private mutating func placeWorkers() {
    let count: Int = model.workers.count
    guard count > 0 else { return }
    if density.workers == .summary {
      let perRow: Int = max((area.width - 3) / model.labelWidth, 1)
      let wanted: Int =
        count > TopologyModel.workerLimit ? max(area.height / 3, 12) : (count - 1) / perRow + 3
      // Cells need rows for their legend and for the workers in trouble.
      let height: Int = max(min(wanted, area.bottom - bottom), min(wanted, 6))
      summary = Rect(x: area.x, y: bottom, width: area.width - 1, height: height)
      bottom += height
      return
    }
    let isPacked: Bool = density.workers == .packed
    let narrowest: Int = isPacked ? Self.packedWidth : min(max(model.labelWidth + 3, 15), 30)
    let perRow: Int = max(min((area.width - 1) / narrowest, count), 1)
    let gap: Int = min((area.width - 1) / perRow - narrowest, 2)
    let height: Int = isPacked ? 3 : 5 + density.podRows
    for first in stride(from: 0, to: count, by: perRow) {
      if first > 0 { bottom += 1 }
      let rects: [Rect] = spread(
        perRow, height: height, widest: isPacked ? 30 : density.podRows > 0 ? 44 : narrowest + 7,
        gap: gap)
      for (box, rect) in zip(model.workers[first...], rects) {
        place(box, in: rect, indent: 0, isPacked: isPacked)
      }
      bottom += height
    }
  }
}
