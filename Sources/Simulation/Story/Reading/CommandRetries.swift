import Basics
import Branching
import Engine
import KubeAPI

/// kubectl repeats a request that gets no answer. Only the first failure of a command is a step.
struct CommandRetries: Sendable {
  private var failed: RecordedCommand?

  mutating func isRetry(_ entry: Trace.Entry, among inputs: ArraySlice<Timeline.Recorded>) -> Bool {
    guard case .requestUnanswered = entry.record.note.reason else { return false }
    let sent = inputs.last { recorded in
      if case .request = recorded.input { recorded.at <= entry.at } else { false }
    }
    guard let command = sent?.command else { return false }
    defer { failed = command }
    return command === failed
  }
}
