import Screens
import TerminalCore

/// The keys that a beginner needs.
struct FirstKeysSheet: SheetOverlay {
  var sheet: Sheet

  init(in context: LayerContext) {
    func name(_ id: String) -> String {
      context.keys.entries.first { $0.id == id }?.keys.first?.label(.ascii) ?? "unbound"
    }
    let first = [
      (name("run"), "Let time run, or pause it"), (name("next-moment"), "Go one step forward"),
      (name("change-before"), "Go one step back"),
      (name("next-reconcile"), "Go to the next reconcile of any controller"),
      ("arrows", "Select a machine, a component or a pod"),
      (name("fail"), "Break what is selected, or repair it"),
      (name("fault-menu"), "Choose from all faults, such as a network partition"),
      (name("scale-down") + " " + name("scale-up"), "Scale the selected workload down or up"),
      (name("why"), "Ask why it is in this state"),
      (name("application"), "Show the application, or the machines"),
      (name("arrange"), "Show tables, or the picture"),
      (name("prompt"), "Type a kubectl command, such as: get pods"),
      (name("back"), "Close a window, or go back to the Overview"), (name("quit"), "Quit"),
    ]
    let lines = first.map {
      SheetLine([TextRun("  " + padded($0 + " ", 9), .hintKey), TextRun($1)])
    }
    let observation = context.observation
    let turns =
      context.timeline.world.spec.takesTurns
      ? "Its components take turns. In a real cluster, they act at once."
      : "Its components act at once, as in a real cluster."
    let more = "Press \(name("help")) again for all keys and the legend."
    sheet = Sheet(
      "Help: the keys to begin with",
      [
        SheetLine("This is a simulated Kubernetes cluster. You cannot break anything real."),
        SheetLine(
          "Its seed is \(observation.seed), and etcd is at revision \(observation.revision).", .dim),
        SheetLine(turns, .dim),
        SheetLine(""),
      ]
        + lines + [SheetLine(""), SheetLine(more, .info)])
  }

  func ownKeys(in context: LayerContext) -> [LayerKey<Self>] {
    let allKeys = HelpSheet.open(in: context)
    return [
      LayerKey(.intent(.help), "All keys") { _, _ in allKeys },
      LayerKey(.intent(.filter), "Search the keys") { _, _ in allKeys + [.prompt(.helpFilter, "")]
      },
    ]
  }
}
