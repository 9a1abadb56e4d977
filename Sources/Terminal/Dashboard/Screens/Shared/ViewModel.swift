/// What a view reads off the world before it is drawn, where that is more than the observation:
/// the rows of its lists.
protocol ViewModel: Sendable {
  /// Nil for a pane that is not this view's.
  func count(_ pane: Pane) -> Int?
  func row(_ pane: Pane, _ index: Int) -> RowID?
  func index(of id: RowID, in pane: Pane) -> Int?
}

/// For views whose rows are all in the observation.
struct PlainModel: ViewModel {
  func count(_ pane: Pane) -> Int? { nil }
  func row(_ pane: Pane, _ index: Int) -> RowID? { nil }
  func index(of id: RowID, in pane: Pane) -> Int? { nil }
}
