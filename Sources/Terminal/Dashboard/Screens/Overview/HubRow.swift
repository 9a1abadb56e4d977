import Basics
import Inspection
import TerminalCore

/// The row between the masters and the workers: kubectl, the load balancer and the cloud.
struct HubRow {
  let wiring: Wiring
  let row: Rect
  /// The column of the wire that passes through the row.
  let hub: Int
  let isUserSending: Bool

  static let balancer: String = "load balancer"

  func render(into circuit: inout Circuit, _ canvas: inout Canvas) {
    let parts = canvas.context.parts
    let cloud = parts.has(.cloud) ? cloudLabel(canvas) : []
    let (rest, cloudPlace) = row.cut(right: cloud.width)
    draw(cloud, of: .cloud, &canvas, in: cloudPlace)
    let client = parts.has(.kubectl) ? clientLabel(canvas) : []
    let room = 2 * min(hub - row.x - client.width, rest.right - hub - 1)
    let label = parts.has(.loadBalancer) ? balancerLabel(columns: room, canvas) : []
    let (left, place) = row.cut(left: hub - label.width / 2 - client.width - row.x)
    draw(client, of: .laptop, &canvas, in: place)
    draw(label, of: .loadBalancer, &canvas, in: place.cut(left: client.width).rest)
    if let laptop = canvas.context.cluster.hosts.first(where: { $0.role == .laptop }) {
      let start = Point(x: place.x + client.width - 5, y: row.y)
      circuit.toBalancer[laptop.name] = Point.path([start, Point(x: hub, y: row.y)])
    }
    let right = place.cut(left: client.width + label.width + 3).rest.cut(right: cloud.width).rest
    circuit.besideBalancer = right.width > left.width ? right : left.inset(horizontal: 1)
    guard !cloud.isEmpty else { return }
    circuit.toCloud = [Point(x: cloudPlace.x + 2, y: row.y - 1)]
  }

  private func draw(_ spans: [Span], of role: Host.Role, _ canvas: inout Canvas, in rect: Rect) {
    guard !spans.isEmpty, let host = canvas.context.cluster.hosts.first(where: { $0.role == role })
    else { return }
    var spans = spans
    if canvas.isSelected(.host(host.name)) {
      spans = spans.map { Span($0.text, canvas.theme.selected($0.style, active: true)) }
    } else if host.processes.contains(where: canvas.litProcesses.contains) {
      spans[0].style = canvas.litStyle
    }
    canvas.line(spans, in: rect)
    let place = rect.cut(left: spans.width).left
    canvas.frame.geometry.components[place] = .host(host.name)
    if canvas.context.parts.isMap { canvas.spot(.host(host.name), of: .map, in: place) }
  }

  private func clientLabel(_ canvas: borrowing Canvas) -> [Span] {
    let arrow = canvas.glyphs.alphabet == .ascii ? " --> " : " ──▶ "
    let name = canvas.context.clientLabels.fitting(
      hub - row.x - arrow.count - Self.balancer.count / 2 - 1)
    return [
      Span(name, isUserSending ? canvas.litStyle : canvas.colour(.text)),
      Span(arrow, canvas.colour(isUserSending ? .changed : APIWires.role)),
    ]
  }

  private func balancerLabel(columns: Int, _ canvas: borrowing Canvas) -> [Span] {
    guard wiring.hasBalancer else {
      return [canvas.mark(.dead), Span(" " + Self.balancer, canvas.colour(.error))]
    }
    let name = Span(Self.balancer, canvas.colour(.text))
    guard canvas.context.parts.isMap else { return [name] }
    let (ready, all) = canvas.context.observation.apiServerCounts
    let forms = [": \(ready) of \(all) API servers ready", ": \(ready)/\(all) ready", ""]
    let shortage: Role = ready > 0 ? .warn : .error
    let role = ready == all ? .ok : shortage
    return [name, Span(forms.fitting(columns - Self.balancer.count), canvas.colour(role))]
  }

  private func cloudLabel(_ canvas: borrowing Canvas) -> [Span] {
    let cluster = canvas.context.cluster
    let name = Span("cloud", canvas.colour(.accent6))
    guard cluster.hasCloud else { return [name, canvas.span(": none ", .dim)] }
    guard !cluster.isCloudDown else { return [name, Span(": outage ", canvas.colour(.error))] }
    let balancers = cluster.cloudBalancers
    let (count, disks) = (balancers.count, counted(cluster.cloudDiskCount, "disk"))
    let address = count == 1 ? " (\(balancers[0].address))" : ""
    let whole = counted(count, Self.balancer)
    let forms =
      canvas.context.parts.isMap
      ? [
        "\(whole)\(address), \(disks)", "\(whole), \(disks)", "\(count) LB, \(disks)",
        "\(count) LB",
      ]
      : [whole + address, whole, "\(count)"]
    let besideBalancer = canvas.context.parts.isMap ? 21 : 8
    let text = forms.fitting(row.right - hub - besideBalancer - "cloud:  ".count)
    return [name, canvas.span(": \(text) ", count == 0 ? .dim : .text)]
  }
}

extension Observation {
  var apiServerCounts: (ready: Int, all: Int) {
    let servers = control.filter { $0.role == .apiServer }
    return (servers.count { $0.isReady }, servers.count)
  }
}
