import Basics
import KubeAPI
import SimulationKernel

/// A record of the world's trace: a note, and the process that made it.
public struct TraceRecord: Sendable {
  public let note: Note
  // The process ID, or negative for none. It is 32 bits and follows the note to save memory: a
  // trace has 50,000 records, and keyframes hold hundreds of thousands more.
  private let number: Int32

  init(process: ProcessID?, note: Note) {
    self.note = note
    number = Int32(process ?? -1)
  }

  /// The process that wrote the record; nil for the engine and the user.
  public var process: ProcessID? { number < 0 ? nil : Int(number) }
}

public typealias Trace = TraceLog<TraceRecord>
