import Basics
import Inspection
import Story
import TerminalCore
import Widgets

/// A rendered screen, with the text cursor's position and the geometry.
///
/// Its large members are boxed. At each use of a `Canvas`, the compiler visits every field inside.
package struct ScreenFrame: Sendable {
  package var buffer: CellBuffer
  package var cursor: Point?
  @Shared package var geometry: ScreenGeometry = ScreenGeometry()
  /// What the captions, hints, rows and verdicts on it assert.
  package var statements: [Statement] = []
  /// The header without its tabs.
  package var status: Rect = .zero
  /// Whether NOW and NEXT stand at the top, and what NOW says.
  package var hasNextLine: Bool = false
  @Shared package var now: Statement? = nil
  /// Whether NOW has the colour that means that all is well.
  package var isGreen: Bool = false
  @Shared package var next: NextWords? = nil
  /// The words of its pictures, where their layouts have put them.
  package var words: [Layout.Words] = []
  /// The rows of the actions, oldest first.
  package var actions: ArraySlice<ActionLog.Row> = []
  var marksSelection: Bool = false
  /// Nil unless a step's message is on its way.
  package internal(set) var movingMarks: MovingMarks?

  package init(buffer: CellBuffer) { self.buffer = buffer }

  /// A pod or another object that has two boxes.
  package var objectDrawnTwice: String? {
    // A wide screen has each pod on its machine, and again in the application.
    let cards = geometry.panes[.nodes] ?? .zero
    let parts = geometry.spots.filter { $0.pane == .pods }.map {
      (index: $0.index, isOnCard: cards.contains($0.rect.middle))
    }
    return parts.first { part in parts.count { $0 == part } > 1 }.map {
      "part \($0.index) of the Pods pane"
    }
  }

  /// The decision that is open, and where.
  @Shared package var decision: (opened: OpenedDecision, place: Rect)? = nil
}
