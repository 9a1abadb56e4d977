import KubeAPI

/// The working tables of one scheduling cycle. They are kept until the next cycle overwrites them,
/// so the dashboard can show them at no extra cost.
struct CycleTable: Sendable {
  struct ScoreColumn: Sendable {
    var plugin: Plugin
    /// Indexed by position in `feasible`.
    var raw: [Int64] = []
    var normalized: [Int64] = []
  }

  /// Indexed by node slot.
  var verdicts: [Verdict] = []
  /// The slots of the feasible nodes, in the order in which they were found.
  var feasible: [Int32] = []
  var columns: [ScoreColumn] = []
  /// The weighted sums, by position in `feasible`.
  var totals: [Int64] = []
  /// The number of nodes evaluated.
  var evaluated = 0
  var skippedScores: [Plugin] = []
  var nominatedNodeUsed = false

  mutating func reset(slots: Int) {
    feasible.removeAll(keepingCapacity: true)
    columns.removeAll(keepingCapacity: true)
    totals.removeAll(keepingCapacity: true)
    skippedScores.removeAll(keepingCapacity: true)
    evaluated = 0
    nominatedNodeUsed = false
    verdicts.removeAll(keepingCapacity: true)
    verdicts.append(contentsOf: repeatElement(Verdict.unknown, count: slots))
  }

  /// The highest total and how many nodes have it.
  var best: (total: Int64, count: Int) {
    var best = (total: Int64.min, count: 0)
    for total in totals {
      if total > best.total {
        best = (total, 1)
      } else if total == best.total {
        best.count += 1
      }
    }
    return best
  }
}
