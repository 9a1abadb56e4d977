import Lessons
import TerminalCore

/// In slow motion, these stand in the place of LAST, NOW and NEXT: which hop is shown, and its words.
package struct HopLines {
  let screen: SlowMotionScreen
  let index: Int
  /// The scene whose terms the words must keep to.
  let scene: Scene?

  package static let rows: Int = 3

  package init(screen: SlowMotionScreen, index: Int, scene: Scene?) {
    self.screen = screen
    self.index = index
    self.scene = scene
  }

  /// Empty if there is no hop.
  package var sentences: [String] {
    guard let hop = screen.still(at: index)?.hop else { return [] }
    return scene?.sentences(of: hop) ?? hop.sentences
  }

  package func render(_ canvas: inout Canvas, in rect: Rect) {
    guard let hop = screen.still(at: index)?.hop else { return }
    let (label, area) = rect.cut(top: rect.height > Self.rows ? 1 : 0).rest.cut(right: 1).rest
      .cut(left: ScreenLayout.labelWidth)
    canvas.line([Span(" SLOW", canvas.colour(.title).adding(.bold))], in: label)
    let title = scene?.stage == nil ? screen.title + ", step" : "Step"
    let place = "\(title) \(index + 1) of \(screen.stills.count)  ".escapingControls
    let dots = screen.stills.indices.map { number in
      let isAscii = canvas.glyphs.alphabet == .ascii
      guard number <= index else { return canvas.span(isAscii ? "." : "·", .dim) }
      let role: Role = screen.stills[number].hop.isFailure ? .error : .text
      return Span(isAscii ? "*" : "●", canvas.colour(role))
    }
    let hasRoom = place.count + dots.count <= area.width
    canvas.line([canvas.span(place, .dim)] + (hasRoom ? dots : []), in: area)
    let room = area.height - 1
    let forms = sentences.map { TextWidth.wrapped($0.escapingControls, columns: area.width) }
    guard let lines = forms.first(where: { $0.count <= room }) ?? forms.last else { return }
    let style = canvas.colour(hop.isFailure ? .error : .title).adding(.bold)
    for row in 0..<min(lines.count, room) {
      let text = row == room - 1 ? lines[row...].joined(separator: " ") : lines[row]
      canvas.line([Span(text, style)], in: area, row: row + 1)
    }
    canvas.frame.geometry.story = rect
  }
}
