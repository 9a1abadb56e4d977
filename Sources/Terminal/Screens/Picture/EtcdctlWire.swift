import Inspection
import TerminalCore
import Widgets

/// etcdctl on a stage, left of the first member. Its wire goes straight to etcd, past the API server.
struct EtcdctlWire {
  let placed: PlacedPicture

  private static let label: String = " etcdctl "

  /// Draws nothing if the machines leave no room.
  func render(_ canvas: inout Canvas, in rect: Rect) {
    let context = canvas.context
    guard context.parts.stage?.has(.etcdctl) == true, let member = context.drawnMembers.first,
      let store = placed[.etcd, on: member.name]
    else { return }
    let machine = placed[.item(.node(member.name))] ?? store
    let start = rect.x + Self.label.count
    guard start <= min(machine.x, store.x - 1) else { return }
    var isSending = false
    if case .runsCommand(let line)? = context.step?.kind { isSending = line.hasPrefix("etcdctl") }
    let y = store.middle.y
    let label = Span(Self.label, canvas.theme[isSending ? .boxActor : .boxPlain])
    canvas.put(label, at: Point(x: rect.x, y: y), clip: rect)
    let origin = Point(x: start, y: y)
    let dash = canvas.glyphs.alphabet == .ascii ? "-" : "─"
    let wire =
      String(repeating: dash, count: store.x - start - 1)
      + canvas.glyphs.arrow(from: origin, to: store.middle)
    canvas.put(
      Span(wire, isSending ? canvas.theme.litWire : canvas.colour(.wire)), at: origin, clip: rect)
  }
}
