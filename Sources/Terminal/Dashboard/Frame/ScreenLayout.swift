import TerminalCore

/// The positions of the header, the open screen and the footer for a given screen size.
struct ScreenLayout: Sendable, Hashable {
  enum Style: Sendable { case boxes, rules }

  var header = Rect.zero
  /// The row of view tabs.
  var screens = Rect.zero
  /// Where the caption stands above NOW and NEXT. Empty if it stands in `message`.
  var caption: Rect = .zero
  /// The area for the open view.
  var main = Rect.zero
  /// The timeline strip. Empty on small screens.
  var strip = Rect.zero
  var message = Rect.zero
  var hints = Rect.zero
  var style = Style.rules

  static let minimum = (width: 60, height: 16)

  /// - Parameter isPicture: the overview's pictures give the rows of the boxes to their panes, and
  ///   on a short screen those of the timeline too.
  init(
    width: Int, height: Int, messageRows: Int = 1, captionRows: Int = 0, isPicture: Bool = false,
    hasTimeline: Bool = true, hasTabs: Bool = true
  ) {
    let screen = Rect(x: 0, y: 0, width: width, height: height)
    let (top, below) = screen.cut(top: 1)
    header = top
    let (second, belowTabs) = below.cut(top: hasTabs ? 1 : 0)
    screens = second
    let (third, rest) = belowTabs.cut(top: captionRows)
    caption = third
    let (upper, hintRow) = rest.cut(bottom: 1)
    hints = hintRow
    let (content, messageRow) = upper.cut(bottom: messageRows)
    let leastHeightForStrip = isPicture ? 44 : 34
    let fitsShortStrip = height >= leastHeightForStrip && width >= 76
    let stripRows = if height >= 50 { 5 } else if fitsShortStrip { 3 } else { 0 }
    let (main, past) = content.cut(bottom: hasTimeline ? stripRows : 0)
    self.main = main
    strip = past
    message = messageRow
    let isRoomy = width >= 100 && height >= 34 && !isPicture
    style = isRoomy ? .boxes : .rules
  }

}
