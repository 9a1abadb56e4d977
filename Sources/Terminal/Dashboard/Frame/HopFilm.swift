import Lessons
import Screens
import TerminalCore
import Widgets

/// Slow motion as an animated picture: each hop's words and the diagram, without the header, the panes
/// and the keys.
package struct HopFilm {
  private var frames: [(buffer: CellBuffer, milliseconds: Int)] = []
  /// The rows of the screen that any frame needs.
  private var rows: Range<Int> = 0..<0
  private let theme: Theme

  package init(of shown: AppState, hiding secrets: ScreenSecrets, theme: Theme) {
    self.theme = theme
    var state = shown
    state.notice = nil
    state.isBig = false
    state[SlowMotionScreen.self].isPictureAlone = true
    let screen = state[SlowMotionScreen.self]
    var start: UInt64 = 0
    for index in screen.stills.indices {
      state.select(.hops, index: index)
      for position in HopTravel.exportedPositions {
        state[SlowMotionScreen.self].travel = .resting(at: position)
        add(&state, at: start + HopTravel.duration * UInt64(position) / 1000)
      }
      start += screen.readingTime(at: index)
    }
    for index in frames.indices { frames[index].buffer.hideSecrets(secrets) }
  }

  private mutating func add(_ state: inout AppState, at microseconds: UInt64) {
    let frame = state.settledFrame(theme: theme)
    frames.append((frame.buffer, Int(microseconds / 1000)))
    // A lesson's text belongs to its picture.
    let banner = LessonBanner(state.layerContext)?.rows
    let view = frame.geometry.view.lowered(by: banner ?? 0)
    let last = (0..<min(view.bottom, frame.buffer.height)).last { y in
      frame.buffer.row(y).contains { $0.character != " " || $0.background != theme.base.background }
    }
    let first = banner == nil ? frame.geometry.story.y : 0
    rows = first..<max(rows.upperBound, (last ?? 0) + 1, first + 1)
  }

  var plainText: String { frames.map { $0.buffer.plainText() }.joined(separator: "\n") }

  package func write(into animation: inout AnimatedSVG) {
    animation.interval = 0
    for (buffer, milliseconds) in frames {
      var picture = CellBuffer(width: buffer.width, height: rows.count, style: theme.base)
      picture.copy(rows: rows, of: buffer, x: 0, y: 0)
      animation.add(picture, milliseconds: milliseconds)
    }
  }
}
