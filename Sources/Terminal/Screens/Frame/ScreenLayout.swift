import TerminalCore

/// The frame that every view has: the header, the three lines, the timeline and the footer.
package struct ScreenLayout: Sendable, Hashable {
  package var header = Rect.zero
  /// LAST, NOW and NEXT, with the blank rows into which they wrap. Empty if there is no room.
  package var story: Rect = .zero
  /// The area for the open view.
  package var main = Rect.zero
  /// The timeline strip. Empty on small screens.
  package var strip = Rect.zero
  package var message = Rect.zero
  package var hints = Rect.zero

  /// The columns for the labels LAST, NOW and NEXT.
  package static let labelWidth: Int = 7
  package static let minimum = (width: 60, height: 16)
  /// The picture has a narrow form, for a phone.
  static let leastPictureWidth: Int = 40

  /// From this size on, the overview's picture has the users' bar.
  package static let sizeForUsers: (width: Int, height: Int) = (100, 30)
  static let heightForStripBelowPicture: Int = 56

  package static func leastWidth(ofPicture isPicture: Bool) -> Int {
    isPicture ? leastPictureWidth : minimum.width
  }

  /// - Parameter isPicture: a picture keeps the rows of the timeline unless the screen is very tall.
  package init(
    width: Int, height: Int, messageRows: Int = 1, storyRows: Int = 0, isPicture: Bool = false,
    hasTimeline: Bool = true
  ) {
    let screen = Rect(x: 0, y: 0, width: width, height: height)
    let (top, below) = screen.cut(top: 1)
    header = top
    let (lines, rest) = below.cut(top: storyRows)
    story = lines
    let (upper, hintRow) = rest.cut(bottom: 1)
    hints = hintRow
    let (content, messageRow) = upper.cut(bottom: messageRows)
    let fitsStrip =
      hasTimeline && height >= (isPicture ? Self.heightForStripBelowPicture : 34) && width >= 76
    let stripRows = height >= 50 ? 7 : 5
    let (main, past) = content.cut(bottom: fitsStrip ? stripRows : 0)
    self.main = main
    strip = past
    message = messageRow
  }
}
