import Basics

/// Maps times to columns. The room between two stops grows with the logarithm of the time between
/// them, so that a rollout of seconds and a wait of minutes fit side by side.
struct TimeAxis {
  /// The time that each column shows.
  private(set) var times: [Tick] = []

  /// - Parameter stops: in ascending order.
  init(stops: [Tick], width: Int) {
    var offsets = [0]
    for (from, to) in zip(stops, stops.dropFirst()) {
      let steps = (to - from).microseconds / 50_000
      offsets.append(
        offsets[offsets.count - 1] + max(steps.bitWidth - steps.leadingZeroBitCount, 1))
    }
    guard !stops.isEmpty, width > 0 else { return }
    // The last few columns show the final state, which would otherwise have no width.
    let last = max(width - 4, 0)
    let columns = offsets.map { $0 * last / max(offsets[offsets.count - 1], 1) }
    times = (0..<width).map { column in
      let next = columns.partitioningIndex { $0 > column }
      guard next < stops.count else { return stops[next - 1] }
      let gap = (stops[next] - stops[next - 1]).microseconds
      let part = gap * Int64(column - columns[next - 1]) / Int64(columns[next] - columns[next - 1])
      return stops[next - 1] + Basics.Span(microseconds: part)
    }
  }

  /// The first column that shows what happened at `tick`.
  func column(of tick: Tick) -> Int {
    min(times.partitioningIndex { $0 >= tick }, max(times.count - 1, 0))
  }
}
