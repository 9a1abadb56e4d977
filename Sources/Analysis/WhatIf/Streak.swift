import Basics

/// For how long something has held without a break.
struct Streak {
  var holds: Bool = false
  private(set) var current: Span = .zero
  private(set) var longest: Span = .zero
  private(set) var total: Span = .zero

  mutating func add(_ span: Span) {
    current = holds ? current + span : .zero
    longest = max(longest, current)
    total = holds ? total + span : total
  }

  /// Says that it has held for so long, although it seemed to pause.
  mutating func extend(to span: Span) {
    current = max(current, span)
    longest = max(longest, current)
    total = max(total, longest)
  }

  /// `for 5m48s`, or `and does not recover`.
  var words: String {
    guard !holds else { return "and does not recover" }
    let isRepeated = total > longest + .seconds(2)
    return "for " + longest.roundedText + (isRepeated ? " at a time" : "")
  }
}
