import Basics
import Inspection
import KubeAPI
import TerminalCore

/// The pods that wait for a node, or why none can get one.
struct QueueNotice {
  let rows: MachineRows

  private var picture: ClusterPicture { rows.picture }

  /// Returns the columns that it takes.
  func render(_ canvas: inout Canvas, in rect: Rect) -> Int {
    guard !rect.isEmpty else { return 0 }
    func say(_ forms: [String], _ role: Role) -> Int {
      let text = " " + forms.fitting(rect.width - 2) + " "
      canvas.line(text, role, in: rect)
      return text.count + 1
    }
    if canvas.context.snapshot.health.frozenBy != nil, canvas.context.parts.has(.health) {
      return say(
        ["The control plane is down. Pods keep running.", "The control plane is down."], .warn)
    }
    if rows.choice?.choice.chosen != nil, canvas.context.parts.has(.scheduler) {
      return say(
        ["Of the nodes that fit, the highest score wins.", "The highest score wins."], .info)
    }
    guard let first = picture.queue.first else { return 0 }
    var wish = ""
    if let labels = canvas.context.cluster.object(.pod, first.key)?.pod?.spec.nodeSelector,
      !labels.isEmpty
    {
      wish = "wants \(labels.text) "
    }
    let label = say(["waiting for a node:"], .pending) - 1
    if label + wish.count + 8 > rect.width { wish = "" }
    let tiles = Tiles(picture: picture)
    let wanted = picture.queue.count * ((picture.queue.map(tiles.labelWidth).max() ?? 0) + 3)
    let (place, rest) = rect.cut(left: label).rest.cut(
      left: min(wanted, rect.width - label - wish.count))
    canvas.frame.buffer.fill(place, canvas.theme.base)
    tiles.draw(picture.queue, capacity: 0, &canvas, in: place)
    canvas.line(wish, .info, in: rest)
    return label + place.width + wish.count + 1
  }
}
