import Basics
import ControllerRuntime
import KubeAPI

/// The latest passes of all control loops. Nothing in the simulation reads them.
package struct PassLog: Sendable {
  package final class Entry: Sendable {
    /// Passes are counted from 1.
    package let number: UInt64
    package let pass: Pass
    package let process: ProcessID
    /// When it ended, and the newest record of the trace then.
    package let at: Tick
    package let lastRecord: TraceID

    fileprivate init(
      _ number: UInt64, _ pass: Pass, _ process: ProcessID, _ at: Tick, _ lastRecord: TraceID
    ) {
      self.number = number
      self.pass = pass
      self.process = process
      self.at = at
      self.lastRecord = lastRecord
    }
  }

  package private(set) var total: UInt64 = 0
  private var entries: [Entry] = []

  private static let capacity: Int = 256
  /// Each keyframe has a log of its own, so a calm cluster keeps few passes.
  private static let lifetime: Span = .seconds(5)

  /// Those that are still kept, oldest first.
  package func after(_ number: UInt64) -> ArraySlice<Entry> {
    entries.suffix(Int(clamping: total - min(number, total)))
  }

  mutating func append(_ pass: Pass, by process: ProcessID, at now: Tick, after record: TraceID) {
    if entries.count == Self.capacity { entries.removeFirst(Self.capacity / 4) }
    if let oldest = entries.first, now - oldest.at > Self.lifetime * 2 {
      entries = entries.filter { now - $0.at <= Self.lifetime }
    }
    total += 1
    entries.append(Entry(total, pass, process, now, record))
  }
}
