import Dashboard
import Screens
import TerminalCore

/// The overview as a reader has it: only its characters, sorted by where they stand.
package struct DrawnScreen: Sendable {
  /// A component's box on a machine's card.
  package struct Box: Sendable {
    /// The process's name, such as `kube-scheduler`.
    package let component: String
    package let machine: String
    package var text: String
  }

  package var rows: [String]
  package var now: String
  package var next: String
  package var boxes: [Box] = []
  /// The whole text of each machine's card.
  package var cards: [String: String] = [:]
  /// With its title. Empty if the pane is missing.
  package var etcdRows: [String]
  package var actionRows: [String]
  let widthOfPods: Int

  package init(_ frame: ScreenFrame, _ outline: FrameOutline) {
    func text(in rect: Rect?) -> [String] {
      guard let rect else { return [] }
      return (rect.y..<rect.y + rect.height).map { y in
        frame.buffer.row(y).dropFirst(rect.x).prefix(rect.width).map(\.character).joined()
      }
    }
    rows = text(in: frame.buffer.bounds)
    now = frame.line(labelled: "NOW") ?? ""
    next = frame.line(labelled: "NEXT") ?? ""
    etcdRows = text(in: outline.panes["etcd"])
    let pods = outline.panes["Loops"] ?? .zero
    widthOfPods = pods.right
    let width = (outline.panes["etcd"]?.x ?? pods.right) - pods.right
    actionRows = text(in: Rect(x: pods.right, y: pods.y, width: width, height: pods.height))
    for item in outline.boxes {
      let words = text(in: item.frame).flatMap { $0.split(separator: " ") }.joined(separator: " ")
      if item.name == item.machine {
        cards[item.machine, default: ""] += words
      } else {
        let component = String(item.name.prefix { $0 != " " })
        boxes.append(Box(component: component, machine: item.machine, text: words))
      }
    }
  }

  package var text: String { rows.joined(separator: "\n") }

  /// From the title Pods down, with the panes beside it.
  var podsRows: ArraySlice<String> { rows.drop { !$0.hasPrefix(" Pods ─") } }

  var saysNoQuorum: Bool { rows[0].lowercased().contains("no etcd quorum") }

  /// What the etcd pane says after a member's name, which it may shorten to `m1`.
  func words(ofMember machine: String) -> String? {
    let short = machine.prefix(1) + machine.drop { !$0.isNumber }
    return etcdRows.dropFirst().lazy.compactMap { row in
      let words = row.split { $0 == " " || $0 == "▌" }
      guard let name = words.first, name == machine || name == short else { return nil }
      return words.dropFirst().joined(separator: " ")
    }.first
  }
}
