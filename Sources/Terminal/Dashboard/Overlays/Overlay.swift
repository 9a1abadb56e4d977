import Screens
import TerminalCore

/// A layer that is drawn over the view: a sheet, a menu or a question. Only the topmost one gets keys.
protocol Overlay: Layer {
  /// Which of the dashboard's own keys stay in force.
  var keyContext: KeyMapEntry.Context { get }
  /// What plain mode prints in its place.
  var narration: [String] { get }

  /// For an intent that may have come without its key, as from the palette. Nil leaves it to the dashboard.
  mutating func handle(_ intent: Intent, in context: LayerContext) -> [LayerAction]?
  /// What Esc does.
  func close(in context: LayerContext) -> [LayerAction]
  /// Called while it is open, whenever the cluster or a command has moved on.
  mutating func refresh(in context: LayerContext)
  func render(
    into frame: inout ScreenFrame, in area: Rect, _ context: LayerContext, theme: Theme)
}

extension Overlay {
  mutating func handle(_ intent: Intent, in context: LayerContext) -> [LayerAction]? {
    lookUp(intent, in: context)
  }

  mutating func refresh(in context: LayerContext) {}

  mutating func lookUp(_ intent: Intent, in context: LayerContext) -> [LayerAction]? {
    let row = keys(in: context).first { row in
      if case .intent(intent) = row.trigger { row.isOn } else { false }
    }
    // A row for an intent does the same whatever its key.
    return row?.perform(&self, .enter)
  }
}

/// The open overlays, from the bottom.
extension [any Overlay] {
  var keyContext: KeyMapEntry.Context { last?.keyContext ?? .main }

  /// The topmost sheet, even if a menu covers it.
  var lastSheet: (any SheetOverlay)? { compactMap { $0 as? any SheetOverlay }.last }

  /// Whether the topmost one shows what commands print.
  var showsOutput: Bool { (last as? any SheetOverlay)?.sheet.isOutput == true }

  mutating func update<Kind: Overlay>(_ kind: Kind.Type, _ change: (inout Kind) -> Void) {
    for index in indices {
      guard var overlay = self[index] as? Kind else { continue }
      change(&overlay)
      self[index] = overlay
    }
  }
}
