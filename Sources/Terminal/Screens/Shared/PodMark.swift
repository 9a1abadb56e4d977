import Inspection
import KubeAPI
import TerminalCore

/// How a pod is drawn on a card. What is real decides the sign and the colour, and the word is
/// kubectl's.
package struct PodMark {
  package let mark: Mark
  /// `text` stands for its workload's colour.
  package let role: Role
  /// Empty if kubectl's word would be `Running`, or is out of date.
  package let words: [String]

  package init(_ pod: PodFacts) {
    mark = Self.mark(of: pod)
    // A pod that was to go, and has gone, is no trouble.
    let hasGone = mark == .dead && pod.stored == .terminating && pod.real != .off
    role = hasGone ? .dim : mark.role
    words =
      switch (mark, pod.stored) {
      case (.notReady, _): ["not ready"]
      case (_, .ready), (_, .notReady), (_, .absent): []
      case (.starting, .crashed), (.starting, .failing), (.starting, .completed): []
      default: [pod.status.text]
      }
  }

  private static func mark(of pod: PodFacts) -> Mark {
    switch (pod.stored, pod.real) {
    case (.unscheduled, _): .starting
    case (_, .stopping): .stopping
    case (.completed, .unheard), (.completed, .notRunning), (.completed, .off),
      (.completed, .unknown):
      .done
    case (_, .off): .dead
    case (.starting, _): .starting
    case (.ready, .running), (.ready, .unknown): .ready
    case (.ready, .partlyRunning): .failing
    case (.ready, _), (.notReady, .unheard), (.notReady, .notRunning): .dead
    case (.notReady, _), (.completed, .partlyRunning): .notReady
    // The kubelet has yet to report that it has started the container again.
    case (.crashed, .running), (.failing, .running), (.completed, .running): .starting
    case (.crashed, _), (.failing, _): .failing
    case (.terminating, .unheard), (.terminating, .notRunning): .dead
    case (.absent, .unheard), (.absent, .notRunning), (.absent, .unknown): .dead
    case (.terminating, _), (.absent, _): .deleted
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
