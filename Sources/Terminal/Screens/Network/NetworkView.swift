import Basics
import Engine
import Explain
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// The Network view: Services, each node's proxy rules, and the results of continuous test
/// requests.
struct NetworkView {
  let model: NetworkStatus

  func render(_ canvas: inout Canvas, in rect: Rect) {
    if canvas.context.isZoomed {
      if canvas.context.focus == .proxies {
        renderProxies(&canvas, in: rect)
      } else {
        renderServices(&canvas, in: rect)
      }
      return
    }
    let frame = 2
    let height = canvas.plannedHeight(of: rect)
    let (upper, lower) = rect.cut(
      top: min(max(model.services.count + frame + 1, 7), height * 45 / 100))
    renderServices(&canvas, in: upper)
    // Use the rows that the proxy table leaves free for the traffic graphs.
    let free = height - upper.height - max(model.proxies.count + frame + 1, 11)
    let (middle, bottom) = canvas.divide(
      lower,
      below: free >= Self.graphHeights.lowerBound + frame
        ? min(free, Self.graphHeights.upperBound + frame) : 0)
    if !bottom.isEmpty { renderTraffic(&canvas, in: bottom) }
    guard rect.width >= 110 else { return renderProxies(&canvas, in: middle) }
    let parts = middle.cut(left: middle.width * 52 / 100)
    renderProxies(&canvas, in: parts.left)
    renderEndpoints(&canvas, in: parts.rest)
  }

  /// The range of heights for the two graphs and their time axis.
  private static let graphHeights = 5...13
  /// The graphs span a little more than it takes to notice a lost node.
  private static let graphSeconds: Int = 90

  /// Draws the selected Service's successful and failed requests per second, newest at the right.
  private func renderTraffic(_ canvas: inout Canvas, in rect: Rect) {
    guard let service = model.service(canvas.context.selectedRow(in: .services)) else { return }
    let (traffic, now) = (canvas.context.track.traffic, canvas.context.cluster.now)
    let inner = canvas.framed(
      "Requests to \(service.key.name)", in: rect,
      subtitle: [canvas.span("\(TrafficHistory.requests) per second", .dim)])
    let (labels, graphs) = inner.cut(left: 11)
    let (curves, axis) = graphs.cut(bottom: 1)
    let (answered, failed) = curves.cut(top: (curves.height * 2 + 1) / 3)
    let theme = canvas.theme
    let dots = axis.width * (theme.glyphs.hasBraille ? 2 : 1)
    let seconds = min(dots, Self.graphSeconds)
    for (label, values, role, place) in [
      (
        "succeeded", traffic.series(of: service.reference, upTo: now, \.succeeded), Role.ok,
        answered
      ),
      ("failed", traffic.series(of: service.reference, upTo: now, \.failed), Role.error, failed),
    ] {
      canvas.frame.buffer.text(label, x: labels.x + 1, y: place.y, style: theme[role], clip: labels)
      let stretched = (0..<max(dots, 0)).map { values.count - seconds + $0 * seconds / dots }
        .filter { $0 >= 0 }.map { values[$0] }
      canvas.frame.buffer.brailleGraph(
        place, values: stretched, ceiling: TrafficHistory.requests, glyphs: theme.glyphs,
        styles: [theme[role]])
    }
    canvas.frame.buffer.line(
      TimeSpan.seconds(seconds).humanDuration + " ago", in: axis, style: theme[.dim])
    canvas.frame.buffer.line("now", in: axis, style: theme[.dim], align: .right)
  }

  private func renderServices(_ canvas: inout Canvas, in rect: Rect) {
    let inner = canvas.framed(
      .services, in: rect,
      subtitle: canvas.subtitle(counts: "\(TrafficHistory.requests) test requests a second each"))
    let theme = canvas.theme
    let (traffic, now) = (canvas.context.track.traffic, canvas.context.cluster.now)
    func widest(_ text: (NetworkStatus.Service) -> String) -> Int {
      model.services.prefix(100).map { text($0).count }.max() ?? 0
    }
    let loads: [Load] = canvas.context.cluster.loads.filter { $0.target.kind == .service }
    var columns = [
      Column("SERVICE", width: 12, widest: 30, weight: 1, priority: 9, cutsMiddle: true),
      Column("TYPE", width: 12, priority: 2),
      Column("ADDRESS", width: min(max(widest(\.address), 7), 15), priority: 4),
      Column("PORTS", width: min(max(widest(\.ports), 5), 20), priority: 3),
      Column("READY", width: 5, alignment: .right, priority: 8),
      Column("OK", width: 4, alignment: .right, priority: 8),
      Column("SUCCEEDED", width: 12, weight: 2, priority: 7),
      Column("FAILED", width: 8, weight: 1, priority: 5),
      Column("CAUSE", width: 11, widest: 20, weight: 1, priority: 6),
    ]
    if !loads.isEmpty { columns.append(Column("LOAD", width: 7, alignment: .right, priority: 8)) }
    canvas.table(.services, columns, in: inner, placeholder: "no services") {
      [services = model.services] row, column in
      let service = services[row]
      func spark(_ figure: (TrafficSample) -> Int, _ role: Role) -> TableCell {
        .spark(
          traffic.series(of: service.reference, upTo: now, figure),
          ceiling: TrafficHistory.requests,
          theme[role])
      }
      switch column {
      case 0 where service.key.isSystemComponent: return .text(service.key.name, theme[.dim])
      case 0:
        let name: String = service.key.namespace == "default" ? service.key.name : service.key.text
        return .text(service.reference.kind == .ingress ? "ingress/" + name : name)
      case 1: return .text(service.type, theme[.dim])
      case 2: return .text(service.address.isEmpty ? "-" : service.address, theme[.dim])
      case 3: return .text(service.ports, theme[.dim])
      case 4 where service.reference.kind == .ingress: return .text("-", theme[.dim])
      case 4:
        let isWhole = service.ready == service.endpoints && service.ready > 0
        return .text("\(service.ready)/\(service.endpoints)", theme[isWhole ? .ok : .warn])
      case 5:
        guard let share = service.requests?.percent else { return .text("-", theme[.dim]) }
        return .text("\(share)%", theme[share == 100 ? .ok : share > 50 ? .warn : .error])
      case 6: return spark(\.succeeded, .ok)
      case 7: return spark(\.failed, .error)
      case 8: return .text(service.requests?.failure?.words ?? "", theme[.error])
      default:
        let load: Load? = loads.first { $0.target == service.reference }
        return .text(load.map { "\($0.rate)/s" } ?? "", theme[.changed])
      }
    }
  }

  private func renderProxies(_ canvas: inout Canvas, in rect: Rect) {
    let theme = canvas.theme
    let cluster = canvas.context.cluster
    let service = model.service(canvas.context.selectedRow(in: .services)).flatMap {
      $0.reference.kind == .service ? $0 : nil
    }
    let inner = canvas.framed(
      .proxies, in: rect, title: "kube-proxy",
      subtitle: service.map { [canvas.span("rules for \($0.key.name), compared with etcd", .dim)] }
        ?? []
    )
    let columns = [
      Column(" ", width: 1, priority: 10),
      Column("NODE", width: 10, widest: 24, weight: 1, priority: 9, cutsMiddle: true),
      Column("RULES", width: 30, weight: 4, priority: 8),
      Column("SYNCED", width: 9, alignment: .right, priority: 7),
      Column("PENDING", width: 7, alignment: .right, priority: 3),
      Column("SERVICES", width: 8, alignment: .right, priority: 2),
      Column("ENDPOINTS", width: 9, alignment: .right, priority: 4),
    ]
    let facts = canvas.context.facts
    // Cells are requested row by row, so cache the current row's proxy view.
    var seen: (row: Int, view: NetworkStatus.ProxyView?) = (-1, nil)
    canvas.table(.proxies, columns, in: inner) { [proxies = model.proxies] row, column in
      let proxy = proxies[row]
      let isUp = proxy.process.isRunning
      if seen.row != row { seen = (row, cluster.proxyView(on: proxy.process.host)) }
      guard let view = seen.view else { return .text("") }
      switch column {
      case 0: return .text(isUp ? theme.glyphs.ok : theme.glyphs.error, theme[isUp ? .ok : .error])
      case 1: return .text(proxy.node)
      case 3:
        guard isUp else { return .text(facts.status(of: proxy.process).word, theme[.error]) }
        return .text(view.sinceSync.map { $0.humanDuration + " ago" } ?? "never", theme[.dim])
      case 4:
        return .text("\(view.pending)", theme[view.pending > 0 ? .changed : .dim])
      case 5: return .text("\(view.services.count)", theme[.dim])
      case 6:
        return .text("\(view.services.reduce(0) { $0 + $1.endpoints })", theme[.dim])
      default:
        guard let service, let rules = cluster.proxyRules(on: proxy.process.host) else {
          return .text("")
        }
        return Self.state(of: rules.services[service.key], service, theme)
      }
    }
  }

  /// Shows whether a node's proxy rules match the EndpointSlices that are now in etcd.
  private static func state(
    of rules: NetworkStatus.Rules?, _ service: NetworkStatus.Service, _ theme: Theme
  ) -> TableCell {
    guard let rules else {
      return .text(
        service.address == "None" ? "headless" : "no rules",
        theme[service.address == "None" ? .dim : .error])
    }
    let theirs = rules.slices.map { $0.resourceVersion }.sorted()
    let ours = service.slices.map { $0.resourceVersion }.sorted()
    let reached = service.reached(by: rules)
    let count = counted(reached, "endpoint")
    if theirs == ours { return .text("\(count), up to date", theme[.ok]) }
    return .text("\(count), stale: etcd has \(service.ready)", theme[.warn])
  }

  /// The endpoints of the selected service.
  private func renderEndpoints(_ canvas: inout Canvas, in rect: Rect) {
    guard let service = model.service(canvas.context.selectedRow(in: .services)) else {
      _ = canvas.framed("Endpoints", in: rect)
      return
    }
    let cluster = canvas.context.cluster
    let selected: APIObject? = cluster.object(service.reference.kind, service.key)
    if let ingress: Ingress = selected?.view() {
      let inner: Rect = canvas.framed("Ingress \(service.key.name)", in: rect)
      canvas.lines(ingress.lines, in: inner, wraps: false)
      return
    }
    let inner = canvas.framed(
      "Endpoints of \(service.key.name)", in: rect,
      subtitle: [
        canvas.span(counted(service.slices.count, "slice"), .dim)
      ])
    let rules: [String] = selected?.service.map(cluster.ingressRules(protecting:)) ?? []
    let (policies, list) = inner.cut(top: min(rules.count, inner.height / 2))
    canvas.lines(rules.map { SheetLine(" NetworkPolicy " + $0, .info) }, in: policies, wraps: false)
    let slices = service.slices.prefix(list.height).compactMap(\.endpointSlice)
    let endpoints = slices.flatMap { slice in
      slice.endpoints.prefix(list.height).map { (slice: slice, endpoint: $0) }
    }
    let columns = [
      Column("POD", width: 14, weight: 2, priority: 9, cutsMiddle: true),
      Column("STATE", width: 11, priority: 8), Column("ADDRESS", width: 13, priority: 7),
      Column("NODE", width: 8, widest: 16, weight: 1, priority: 6, cutsMiddle: true),
      Column("SLICE", width: 14, widest: 24, weight: 1, priority: 1, cutsMiddle: true),
    ]
    let theme = canvas.theme
    canvas.table(columns, rows: endpoints.count, in: list, placeholder: "no endpoints") {
      row, column in
      let (slice, endpoint) = endpoints[row]
      switch column {
      case 0: return .text(endpoint.targetRef?.name ?? "-")
      case 1:
        guard endpoint.ready ?? true else {
          return .text(endpoint.terminating == true ? "terminating" : "not ready", theme[.warn])
        }
        return service.isReached(slice)
          ? .text("ready", theme[.ok]) : .text("no port", theme[.warn])
      case 2: return .text(endpoint.addresses.first ?? "", theme[.dim])
      case 3: return .text(endpoint.nodeName ?? "", theme[.dim])
      default: return .text(slice.metadata.name, theme[.dim])
      }
    }
  }
}
