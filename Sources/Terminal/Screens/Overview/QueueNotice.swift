import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// The pods that wait for a node, or why none can get one.
struct QueueNotice {
  let rows: MachineRows

  /// Takes the left end of a row, and clears what lies below it.
  func render(_ canvas: inout Canvas, in rect: Rect) {
    let now = canvas.frame.now
    canvas.draw(in: rect) { picture in
      guard let notice = notice(picture, columns: rect.width - 2, now: now) else {
        return .spacer
      }
      let cleared = notice.padded(horizontal: 1).on(.ground(picture.theme.base))
      return .row([cleared.width(.fit), .spacer])
    }
  }

  private static func wish(of pod: Pod) -> String {
    let scheduler = pod.spec.schedulerName
    guard ["", "default-scheduler"].contains(scheduler) else {
      return "wants the scheduler \"\(scheduler.escapingControls)\""
    }
    return pod.spec.nodeSelector.isEmpty ? "" : "wants " + pod.spec.nodeSelector.text
  }

  /// - Parameter now: what NOW says, if it is on the screen.
  private func notice(_ picture: PictureContext, columns: Int, now: Statement?) -> Box? {
    let context = picture.context
    if context.snapshot.health.frozenBy != nil, picture.has(.health) {
      // NOW tells of the outage, and in its longer forms of the pods too.
      let comfort = context.snapshot.health.doPodsKeepRunning ? ["Pods keep running."] : []
      if let now, comfort.contains(where: now.text.contains) { return nil }
      let outage = "The control plane is down."
      let forms = now == nil ? comfort.map { outage + " " + $0 } + [outage] : comfort
      return forms.first { $0.count <= columns }.map { picture.note([$0], .warn) }
    }
    let queue = rows.picture.queue
    guard let first = queue.first else { return nil }
    let words = ["waiting for a node:", "no node:"].fitting(columns - 2)
    var wish = context.cluster.object(.pod, first.key)?.pod.map(Self.wish) ?? ""
    let leastTiles = 8
    if context.rules.isPuzzling || words.count + wish.count + leastTiles > columns { wish = "" }
    let tiles = PodTiles(cluster: rows.picture, picture: picture)
    let widest =
      queue.prefix(100).map { tiles.labelWidth(of: $0) + ($0.volume == nil ? 2 : 8) }.max() ?? 0
    let room = columns - words.count - 1 - (wish.isEmpty ? 0 : wish.count + 1)
    let pods = tiles.box(queue, capacity: 0).width(
      .exactly(min(queue.count * (widest + 1) - 1, room)))
    let boxes = [picture.note([words], .pending).width(.fit), pods]
    return .row(boxes + (wish.isEmpty ? [] : [picture.note([wish], .info).width(.fit)]), gap: 1)
  }
}
