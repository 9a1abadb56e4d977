import Basics
import Engine
import Inspection

struct ActiveFaultsMenu: ContextReader {
  let context: LayerContext

  /// The active faults, oldest first, as items that heal them. Processes that exited without a
  /// fault follow.
  var items: [MenuItem] {
    let exits = FaultActions(context: context).exits.map {
      MenuItem(nil, $0.words, .kubectl("why \($0.target.text)"))
    }
    return healableItems()
      + (exits.isEmpty ? [] : [MenuItem.heading("Exited (Enter explains why)")] + exits)
  }

  private func healableItems() -> [MenuItem] {
    var items = observation.faults.map { fault in
      MenuItem(nil, fault.text, .heal(fault.target))
    }
    // A node can be powered off without a matching fault, so list those nodes too.
    for node in observation.nodes where !node.isPowered {
      let isNamed = observation.faults.contains {
        $0.target == .host(node.name) || $0.target == .cloud(node.name)
          || $0.target == .zone(node.zone)
      }
      guard !isNamed else { continue }
      items.append(
        MenuItem(
          nil, "\(node.name) has no power",
          .input(.heal(.host(node.name)), said: "\(node.name) is powered on")))
    }
    guard !items.isEmpty else { return [] }
    return [
      MenuItem(
        "H", "Heal everything", counted(items.count, "fault"),
        .intent(.healAll)), .heading("Enter heals one"),
    ] + items
  }
}
