import Inspection
import TerminalCore

/// A master's card: its components in two columns, with the leaders starred.
struct MasterCard {
  let picture: ClusterPicture
  let node: Observation.Node

  func render(_ canvas: inout Canvas, in rect: Rect) {
    var inner = canvas.machineCard(node, in: rect)
    if inner.width >= 30 { inner = inner.inset(horizontal: 1) }
    if !canvas.context.observation.control.contains(where: {
      $0.host == node.name && $0.state == .running
    }),
      canvas.installation(of: node, in: inner)
    {
      return
    }
    let hasMember = canvas.context.observation.members.contains { $0.name == node.name }
    var roles: [Process.Role] = [
      .apiServer, .scheduler, hasMember ? .etcd : .cloudControllerManager, .controllerManager,
    ]
    if hasMember, inner.height > 2 { roles += [.kubelet, .cloudControllerManager] }
    // The processes of a machine that is off say nothing, so its card has room for what is awaited.
    let waits = picture.waits.filter { $0.host == node.name && $0.kind != .election }
    if node.isPowered || inner.height > 2 {
      for (index, role) in roles.enumerated() {
        // At 24 columns the full names fit only if the rows are split at different places.
        let split =
          inner.width >= 28
          ? min(max(inner.width / 2 - 6, 14), 18)
          : inner.width < 24 ? (inner.width + 1) / 2 : index < 2 ? 13 : 11
        let (left, right) = inner.row(index / 2).cut(left: split)
        render(role, &canvas, in: index % 2 == 0 ? left : right)
      }
    } else if let (forms, role) = node.belief(in: canvas.context) {
      canvas.line(forms.first { $0.count <= inner.width } ?? "", role, in: inner)
    }
    // A Lease matters more than the node's own status.
    if let wait = waits.first(where: { $0.kind != .heartbeat }) ?? waits.first {
      let place =
        !node.isPowered || inner.height > 2
        ? inner.row(inner.height - 1) : rect.row(rect.height - 1).inset(horizontal: 1)
      var labels = wait.kind.labels
      if case .lease(let role) = wait.kind {
        labels.insert("\(role == .scheduler ? "scheduler" : "controller") Lease", at: 0)
      }
      canvas.waitBar(wait, labels: labels, in: place)
    } else if node.isPowered, node.ready == "False" {
      canvas.line(
        "NotReady", node.isJoining ? .pending : .error,
        in: rect.row(rect.height - 1).inset(horizontal: 1))
    } else {
      Tiles(picture: picture).draw(
        picture.tiles(on: node.name), capacity: 0, &canvas,
        in: rect.row(rect.height - 1).inset(horizontal: 1))
    }
  }

  private func render(_ role: Process.Role, _ canvas: inout Canvas, in rect: Rect) {
    let (context, glyphs) = (canvas.context, canvas.glyphs)
    guard let process = context.cluster.process(role, on: node.host),
      !context.cluster.isAbsent(process)
    else { return }
    var (sign, colour): (String, Role) = (glyphs.ok, .ok)
    if let member = context.observation.members.first(where: { $0.process == process.id }) {
      (sign, colour) = EtcdPane.mark(member, glyphs)
      if colour == .follower { (sign, colour) = (glyphs.ok, .ok) }
    } else if !process.isRunning {
      (sign, colour) =
        process.state == .stopped
        ? (glyphs.error, .error)
        : process.state == .paused ? (glyphs.paused, .warn) : (glyphs.pending, .pending)
    } else if let control = context.observation.control.first(where: { $0.process == process.id }) {
      if control.isLeader {
        (sign, colour) = (glyphs.leader, .leader)
      } else if !control.isReady {
        (sign, colour) = (glyphs.warn, .warn)
      } else if role != .apiServer {
        (sign, colour) = (glyphs.alphabet == .ascii ? "." : "○", .dim)
      }
    }
    let gap = rect.width >= 8 ? " " : ""
    let name = Self.names(role).first { $0.count + 1 + gap.count <= rect.width } ?? ""
    var spans = [
      Span(sign + gap, canvas.colour(colour)),
      Span(name, canvas.colour(colour == .ok || colour == .leader ? .text : colour)),
    ]
    let row = role == .etcd ? RowID.member(node.name) : .control(role, host: node.name)
    if canvas.isFocused(.control), context.selectedRow(in: .control) == row {
      spans = [
        Span(glyphs.selected + gap + name, canvas.theme.selected(canvas.theme[.text], active: true))
      ]
    } else if context.isActing(role, on: node.name) {
      spans = spans.map { Span($0.text, canvas.litStyle) }
    }
    canvas.frame.buffer.spans(spans, in: rect)
    if role == .etcd { canvas.spot(row, of: .etcd, in: rect) }
  }

  private static func names(_ role: Process.Role) -> [String] {
    switch role {
    case .apiServer: ["API server", "API"]
    case .scheduler: ["scheduler", "sched", "sch"]
    case .controllerManager: ["controller manager", "controllers", "ctrl", "ctl"]
    case .cloudControllerManager: ["cloud controller", "cloud", "ccm"]
    case .etcd: ["etcd", "etc"]
    default: [role.name]
    }
  }
}
