import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// One workload in the application picture: what it has to show, and what goes first if room is short.
struct BandView {
  enum Row {
    case pod(ClusterPicture.Tile)
    /// A desired replica that has no pod.
    case missing
    case note(String)
  }

  let band: ApplicationPicture.Band
  let picture: ClusterPicture

  private static let mostMissing: Int = 50
  private static let longestCaller: Int = 10

  var workload: ClusterPicture.Workload? { band.workload.map { picture.workloads[$0] } }
  var route: ApplicationPicture.Route? { band.routes.first }
  var isDetailed: Bool { picture.hasTiles }
  var hasVersions: Bool { workload?.newestRevision ?? 1 > 1 }

  /// What hangs below its pods.
  var attachments: [Attachment] {
    let others = band.routes.dropFirst().map {
      Attachment(
        .service, $0.service, $0.isHealthy ? .well : .trouble,
        remarks: [
          "also leads here, with \(counted($0.links.count, "endpoint"))", "also leads here",
        ])
    }
    return band.attachments + others
  }

  var strayNote: String? {
    guard let route, let labels = route.strayLabels else { return nil }
    return "The Service selects \(labels), which no pod has in \(route.service.key.namespace)"
  }

  /// The rows that its Service, its pods and its owners want. A Service needs a row above and below.
  var chainRows: Int {
    max(
      rows(limit: .max).joined().count, route == nil || band.sharesServiceAbove ? leastChainRows : 3
    )
  }

  /// An owner has a row for its figures.
  var leastChainRows: Int { route == nil && workload?.reference.kind == .pod ? 1 : 2 }

  /// With one row, it would be a strip.
  var wantedRows: Int { max(chainRows + (strayNote == nil ? 0 : 1) + attachments.count, 2) }

  /// What can be selected, from left to right.
  var parts: [RowID] {
    let before = band.routes.prefix(1).flatMap { [$0.ingress, $0.service] }
    let pods = band.groups.flatMap(\.tiles).map { RowID.pod($0.uid) }
    let owner = workload.flatMap { $0.reference.kind == .pod ? nil : $0.reference }
    let after =
      band.groups.map(\.replicaSet) + [owner] + attachments.flatMap(\.links).map(\.reference)
    return before.compactMap { $0.map(RowID.init) } + pods + after.compactMap { $0.map(RowID.init) }
  }

  /// What stands before the Service, from the longest form to the shortest.
  var callerForms: [String] {
    guard let route else { return [] }
    let kind = route.ingress?.kind.kind ?? ""
    let share = route.share.map { " \($0)%" } ?? ""
    return switch route.path {
    case .ingress:
      ["\(kind) \(route.ingress?.key.name ?? "")" + share, kind + share]
        + (share.isEmpty ? [] : ["route" + share])
    case .loadBalancer: ["load balancer", "balancer"]
    case .nodePort: ["node port"]
    case .clusterIP: admittedForms ?? (route.isEntrance ? ["users"] : ["other pods", "pods"])
    }
  }

  /// Who a policy lets through; nil if no policy keeps anybody out.
  var admittedForms: [String]? {
    guard let callers = band.admittedCallers?.map(\.escapingControls) else { return nil }
    guard let only = callers.first, callers.count == 1 else {
      return callers.isEmpty ? ["nobody"] : [callers.joined(separator: " or "), "some"]
    }
    let isOneTerm = !only.contains(where: \.isWhitespace)
    let value = isOneTerm ? only.split(separator: "=").last.map(String.init) : nil
    return [only] + [value].compactMap(\.self)
      + (value?.count ?? .max > Self.longestCaller ? ["some"] : [])
  }

  /// The rows of each group. If not all fit, the pods that are well go first.
  func rows(limit: Int) -> [[Row]] {
    var rows: [(row: Row, group: Int)] = []
    for (index, group) in band.groups.enumerated() {
      let own =
        group.tiles.map(Row.pod)
        + Array(repeating: Row.missing, count: min(group.missing, Self.mostMissing))
      rows += (own.isEmpty ? [.note("no pods")] : own).map { ($0, index) }
    }
    func urgency(_ index: Int) -> Int {
      // Each ReplicaSet keeps a row.
      if index == 0 || rows[index - 1].group != rows[index].group { return 0 }
      guard case .pod(let tile) = rows[index].row else { return 2 }
      if tile.isTerminating || tile.mark == .done { return 4 }
      return tile.mark != .ready || route?.links[tile.key.name]?.failure != nil ? 1 : 3
    }
    if rows.count > limit, let last = rows.last {
      let kept = rows.indices.sorted { (urgency($0), $0) < (urgency($1), $1) }.prefix(
        max(limit - 1, 0))
      rows =
        kept.sorted().map { rows[$0] } + [
          (.note("and \(rows.count - kept.count) more"), last.group)
        ]
    }
    return band.groups.indices.map { group in rows.filter { $0.group == group }.map(\.row) }
  }

  func render(_ columns: BandColumns, _ canvas: inout Canvas, in rect: Rect) {
    let tree = BandTree(view: self, columns: columns, picture: PictureContext(canvas))
    canvas.draw(tree.box(rows: rect.height), tree.picture, in: rect) {
      tree.wires.render($0, &$1, in: rect)
    }
    claimRoute(&canvas)
    tree.attachmentRows(in: rect.height).claim(&canvas)
  }

  func counts(_ workload: ClusterPicture.Workload) -> [String] {
    var noun = workload.dead > 0 ? "alive" : "ready"
    if workload.reference.kind == .job { noun = "done" }
    let working = workload.working
    let forms = [
      "want \(workload.desired), \(noun) \(working)", "\(working)/\(workload.desired) \(noun)",
    ]
    return workload.hasFailed ? workload.remarks : forms
  }

  /// Records what the lines and the figure assert.
  func claimRoute(_ canvas: inout Canvas) {
    guard let route else { return }
    let service = route.service.key
    var claims = band.groups.flatMap(\.tiles).map { tile -> Claim in
      let endpoint = Claim.endpoint(service, pod: tile.key.name)
      return route.links[tile.key.name] == nil ? .not(endpoint) : endpoint
    }
    claims += band.groups.flatMap(\.tiles).filter { $0.mark == .ready }.map {
      .ready(ObjectReference(.pod, $0.key))
    }
    if let reach = route.reach { claims.append(.requests(reach.target, percent: reach.percent)) }
    canvas.frame.statements.append(Statement("the lines of Service \(service.name)", claims))
  }
}

extension RowID {
  init(_ object: ObjectReference) { self = .object(object.kind, object.key) }
}
