import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// The application picture: requests come from the left, and ownership from the right. A workload
/// gets a row for each pod where there is room, and otherwise one row.
struct ApplicationView {
  let picture: ClusterPicture
  let application: ApplicationPicture

  /// The rows in which every workload is drawn in full.
  var height: Int {
    let bands = application.bands.map { BandView(band: $0, picture: picture) }
    return max(bands.reduce(0) { $0 + ($1.isDetailed ? $1.height + 1 : 1) }, 2)
  }

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let bands = application.bands.map { BandView(band: $0, picture: picture) }
    guard !bands.isEmpty else { return renderInvitation(&canvas, in: rect) }
    let selected = canvas.isFocused(.pods) ? canvas.context.selectedRow(in: .pods) : nil
    let chosen = bands.firstIndex { band in selected.map(band.parts.contains) ?? false }
    let heights = Self.heights(of: bands, selected: chosen, rows: rect.height)
    let columns = BandColumns(zip(bands, heights).filter { $1 > 1 }.map(\.0), width: rect.width)
    let spare = rect.height - heights.reduce(0, +) - (heights.contains(0) ? 1 : 0)
    let gap = spare >= heights.count { $0 > 1 } ? 1 : 0
    var rest = rect
    for (band, height) in zip(bands, heights) where height > 0 {
      let place = rest.cut(top: height).top
      if height > 1 {
        band.render(columns, &canvas, in: place)
      } else {
        renderStrips([band], among: bands, rows: 1, hasCounts: true, &canvas, in: place)
      }
      rest = rest.cut(top: height + (height > 1 ? gap : 0)).rest
    }
    renderRest(zip(bands, heights).filter { $1 == 0 }.map(\.0.band), &canvas, in: rect)
  }

  /// A line of boxes for each workload, below the machines.
  func renderStrips(_ canvas: inout Canvas, in rect: Rect) {
    let bands = application.bands.map { BandView(band: $0, picture: picture) }
    guard !bands.isEmpty else { return renderInvitation(&canvas, in: rect) }
    let rows = bands.count * BandStrip.tallRows <= rect.height ? BandStrip.tallRows : 1
    let count = bands.count <= rect.height ? bands.count : max(rect.height - 1, 0)
    renderStrips(
      Array(bands.prefix(count)), among: bands, rows: rows, hasCounts: false, &canvas, in: rect)
    renderRest(bands.dropFirst(count).map(\.band), &canvas, in: rect)
  }

  private func renderStrips(
    _ shown: [BandView], among bands: [BandView], rows: Int, hasCounts: Bool,
    _ canvas: inout Canvas,
    in rect: Rect
  ) {
    let widths = (
      service: bands.compactMap(\.route?.service.key.name.count).max() ?? 0,
      owner: bands.compactMap(\.workload?.reference.key.name.count).max() ?? 0
    )
    canvas.draw(in: rect) { picture in
      let strips = shown.map {
        BandStrip(view: $0, picture: picture, rows: rows, nameWidths: widths, hasCounts: hasCounts)
          .box
      }
      return .column(strips, gap: rows == 1 && 2 * shown.count <= rect.height ? 1 : 0)
    }
    for band in shown where band.isDetailed { band.claimRoute(&canvas) }
  }

  private func renderInvitation(_ canvas: inout Canvas, in rect: Rect) {
    canvas.line("No application yet. Try :create deployment web --image=nginx", .dim, in: rect)
  }

  private func renderRest(
    _ hidden: [ApplicationPicture.Band], _ canvas: inout Canvas, in rect: Rect
  ) {
    guard !hidden.isEmpty else { return }
    let unhealthy = hidden.count { !$0.isHealthy }
    canvas.line(
      "\(hidden.count) more, " + (unhealthy > 0 ? "\(unhealthy) of them unhealthy" : "all healthy"),
      unhealthy > 0 ? .warn : .dim, in: rect, row: rect.height - 1)
  }

  /// The rows of each band; 0 hides it. What is unhealthy or selected may crowd out healthy bands.
  private static func heights(of bands: [BandView], selected: Int?, rows: Int) -> [Int] {
    let urgent = bands.indices.filter { !bands[$0].band.isHealthy || bands[$0].band.isChanging }
    var order = urgent.prefix(1) + (selected.map { [$0] } ?? []) + urgent + bands.indices
    var seen: Set<Int> = []
    order = order.filter { seen.insert($0).inserted }
    var heights = [Int](repeating: 0, count: bands.count)
    let first = order[order.startIndex]
    let others = bands.count - 1
    // The first band leaves a row for "N more", one for the selection, and a quarter of the pane.
    let (moreRow, selectionRow) = (1, selected == nil ? 0 : 1)
    let reserved = min(others, max(urgent.count, moreRow + selectionRow, rows / 4))
    heights[first] = bands[first].isDetailed ? max(min(bands[first].height, rows - reserved), 1) : 1
    var left = rows - heights[first]
    let shown = order.dropFirst().prefix(max(left >= others ? left : left - moreRow, 0))
    for index in shown { heights[index] = 1 }
    left -= shown.count + (shown.count < others ? moreRow : 0)
    for index in shown {
      guard bands[index].isDetailed, bands[index].height - 1 <= left else { break }
      heights[index] = bands[index].height
      left -= bands[index].height - 1
    }
    return heights
  }
}

/// Where the columns of the expanded bands start, and how wide they are.
///
///     users ──▶ Service web ──┬─▶ ● web-x7k2p ─┬─ ReplicaSet ─┬─ Deployment web
///     caller    service       │   pod          │  group       │  owner
///                       requestTrunk        podTrunk       setTrunk
struct BandColumns {
  private(set) var caller: Int = "100% ok".count
  private(set) var service: Int = "3 endpoints".count
  private(set) var pod: Int = Width.leastPod
  private(set) var group: Int = 0
  private(set) var owner: Int = "Deployment".count
  /// A phone has no room for them.
  let hasOwners: Bool
  /// The extra length of each wire.
  private var slack: Int = 0

  private enum Width {
    // A wire with its margins: plain, with a trunk, and from a trunk on.
    static let arrow: Int = 4
    static let fork: Int = 5
    static let branch: Int = 3
    static let mostSlack: Int = 8
    // A pod's row, with ever more of its name, node and state.
    static let leastPod: Int = 18
    static let namedPod: Int = 20
    static let placedPod: Int = 24
    static let wholePod: Int = 36
    /// What the widest pod row has after its workload's name: hashes, node, and a state or a wait.
    static let podSuffix: Int = 46
    static let commonName: Int = 16
  }

  var serviceStart: Int { caller + Width.arrow + slack }
  var requestTrunk: Int { serviceStart + service + 1 + slack / 2 }
  var podStart: Int { serviceStart + service + Width.fork + slack }
  var podTrunk: Int { podStart + pod + 1 }
  var setStart: Int { podTrunk + Width.branch + slack }
  var setTrunk: Int { setStart + group + 1 }
  var ownerStart: Int { group == 0 ? setStart : setTrunk + Width.branch + slack }

  init(_ bands: [BandView], width: Int) {
    hasOwners = width >= ScreenLayout.minimum.width - 2
    func most(_ size: (BandView) -> Int?) -> Int { bands.compactMap(size).max() ?? 0 }
    let serviceName = most { $0.route?.service.key.name.count }
    let ownerName = most { $0.workload?.reference.key.name.count }
    caller = max(caller, most { $0.callerForms.last?.count })
    owner = max(owner, most { $0.workload?.reference.kind.kind.count })
    group = most {
      $0.band.groups.first?.replicaSet == nil
        ? 0 : ($0.hasVersions ? "ReplicaSet v2" : "ReplicaSet").count
    }
    // Spare width is granted in this order.
    let wishes: [(WritableKeyPath<Self, Int>, Int)] = [
      (\.pod, Width.namedPod), (\.service, min(serviceName, Width.commonName)),
      (\.pod, Width.placedPod), (\.service, serviceName), (\.owner, ownerName),
      (\.owner, "want 3, ready 3".count), (\.service, "Service ".count + serviceName),
      (\.pod, Width.wholePod), (\.caller, most { $0.callerForms.first?.count }),
      (\.owner, "StatefulSet ".count + ownerName), (\.pod, ownerName + Width.podSuffix),
    ]
    for (column, wish) in wishes {
      self[keyPath: column] += max(min(wish - self[keyPath: column], width - ownerStart - owner), 0)
    }
    let wires = 4
    slack = min(max(width - ownerStart - owner, 0) / wires, Width.mostSlack)
  }
}
