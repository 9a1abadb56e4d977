import TerminalCore

/// What stands around the dashboard. A banner or a board sets this on the copy of the state that draws
/// the dashboard below it.
struct Framing: Sendable {
  /// A picture for a slide or a web page marks nothing as selected.
  var isForSlide: Bool = false
  var isAbove: Bool = false
  var isUnderBoard: Bool = false
  var hidesTabs: Bool = false
  var hidesMessages: Bool = false
  /// The banner draws the keys, because its lesson or drill has some of its own.
  var hidesKeys: Bool = false
  /// The command line is drawn later, on top of the whole frame.
  var hidesPrompt: Bool = false
}
