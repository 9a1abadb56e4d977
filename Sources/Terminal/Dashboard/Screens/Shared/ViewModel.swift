/// The rows that a view reads from the world before drawing, if it needs more than the
/// `Observation`.
protocol ViewModel: Sendable {
  /// The number of rows, or nil if this model does not supply the pane.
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
