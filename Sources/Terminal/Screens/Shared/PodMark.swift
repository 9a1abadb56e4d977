import Inspection
import KubeAPI
import TerminalCore

/// How a pod is drawn: one row of a table over what is stored and what is real. What is real decides
/// the sign and the colour, and kubectl's word is added where the two differ.
package struct PodMark {
  package let mark: Mark
  /// `text` stands for its workload's colour.
  package let role: Role
  /// From the longest form to the shortest.
  package let words: [String]
  /// Its square in the row of a loop that has it.
  package let square: Mark

  private static let shortStatuses: [PodSummary.Status: String] = [
    .crashLoopBackOff: "crashes", .errImagePull: "no image", .imagePullBackOff: "no image",
    .createContainerConfigError: "bad config", .oomKilled: "OOM",
  ]

  package init(_ pod: PodFacts) {
    let row = Self.row(of: pod)
    mark = row.mark
    // A pod that was to go, and has gone, is no trouble.
    role = row.mark == .dead && row.square == .keptGoing ? .dim : row.mark.role
    words = row.words
    square = pod.isCutOff && pod.real.hasContainer ? .keptDead : row.square
  }

  private static func row(of pod: PodFacts) -> (mark: Mark, words: [String], square: Mark) {
    let status = pod.status.text
    let failure = [status, shortStatuses[pod.status] ?? "fails", "fails"]
    return switch (pod.stored, pod.real) {
    case (.unscheduled, _): (.starting, [status], .ready)

    case (.starting, .unheard), (.starting, .unknown): (.starting, ["placed", "new"], .ready)
    case (.starting, .notRunning), (.starting, .partlyRunning), (.starting, .running):
      (.starting, ["starting", "new"], .ready)

    case (.ready, .running), (.ready, .unknown): (.ready, [], .ready)
    case (.ready, .partlyRunning): (.failing, ["fails"], .keptDead)
    case (.ready, .unheard), (.ready, .notRunning), (.notReady, .unheard), (.notReady, .notRunning):
      (.dead, ["not running", "stopped"], .keptDead)
    case (.notReady, .partlyRunning), (.notReady, .running), (.notReady, .unknown):
      (.notReady, ["not ready"], .ready)

    // The kubelet has yet to report that it has started the container again.
    case (.crashed, .running), (.failing, .running), (.completed, .running):
      (.starting, ["starting", "new"], .ready)
    case (.crashed, .unheard), (.crashed, .notRunning), (.crashed, .partlyRunning),
      (.crashed, .unknown):
      (.failing, failure, .keptDead)
    case (.failing, .unheard), (.failing, .notRunning), (.failing, .partlyRunning),
      (.failing, .unknown):
      (.failing, failure, .ready)
    case (.completed, .partlyRunning): (.notReady, ["not ready"], .ready)
    case (.completed, .unheard), (.completed, .notRunning), (.completed, .off),
      (.completed, .unknown):
      (.done, [status, "done"], .ready)

    case (.terminating, .partlyRunning), (.terminating, .running), (.terminating, .unknown):
      (.deleted, [status], .keptGoing)
    case (.absent, .partlyRunning), (.absent, .running): (.deleted, [], .keptGoing)
    case (.terminating, .stopping): (.stopping, [status, "stops"], .keptGoing)
    case (_, .stopping): (.stopping, ["stops"], .keptGoing)
    case (.terminating, .unheard), (.terminating, .notRunning): (.dead, [status], .keptGoing)
    case (.terminating, .off): (.dead, [status], .keptDead)

    case (.absent, .unheard), (.absent, .notRunning), (.absent, .unknown), (_, .off):
      (.dead, [], .keptDead)
    }
  }

  /// Where not all pods have room, the higher ones are drawn.
  var urgency: Int {
    let order: [Mark] = [.ready, .done, .starting, .notReady, .failing, .stopping, .dead, .deleted]
    return order.firstIndex(of: mark) ?? order.count
  }
}

extension ClusterPicture.Tile {
  package var mark: Mark { PodMark(facts).mark }
}
