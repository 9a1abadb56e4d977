import FileAccess
import Engine
import Scenarios
import TerminalCore

/// Writes the session's inputs to a scenario file as they happen.
package struct SessionRecorder {
  package let path: String
  private let file: AppendingFile
  private var recording: Recording
  private var branch: BranchID
  private var written = 0
  private var hasBegun = false
  private var last: (at: UInt64, events: UInt64) = (0, 0)

  package init(_ file: AppendingFile, _ timeline: Timeline) {
    path = file.path
    self.file = file
    branch = timeline.branchID
    recording = Recording(timeline.initialSpec)
  }

  private static func key(_ input: Timeline.Recorded) -> (at: UInt64, events: UInt64) {
    (input.at.microseconds, input.events)
  }

  /// Appends the inputs since the last call. After a branch switch it rewrites the file, so that
  /// the file always replays the current branch.
  package mutating func update(_ timeline: Timeline) -> String? {
    let inputs = timeline.inputs
    var text = ""
    let isSame =
      branch == timeline.branchID && written <= inputs.count
      && (written == 0 || Self.key(inputs[written - 1]) == last)
    if !isSame {
      file.restart()
      written = 0
      hasBegun = false
      branch = timeline.branchID
      recording = Recording(timeline.initialSpec)
    }
    if !hasBegun {
      hasBegun = true
      text = recording.header(name: name)
    }
    for input in inputs[written...] {
      text += recording.step(input)
      last = Self.key(input)
    }
    written = inputs.count
    return file.appendOrReport(text)
  }

  private var name: String {
    path.split(separator: "/").last.map(String.init) ?? "recording"
  }

  /// The last lines, with the digest at the end of the branch.
  package mutating func finish(_ timeline: Timeline) -> String? {
    update(timeline) ?? file.appendOrReport(recording.end(timeline.latestWorld))
  }
}

/// Writes the session as an asciicast.
package struct SessionCast {
  package let path: String
  private let file: AppendingFile
  private var cast: Asciicast
  private let start: UInt64
  /// The first line, until it is written.
  private var header: String

  package init(_ file: AppendingFile, width: Int, height: Int, depth: ColorDepth, now: UInt64) {
    path = file.path
    self.file = file
    cast = Asciicast(depth: depth)
    start = now
    header = cast.header(width: width, height: height, title: "orrery")
  }

  package mutating func add(_ buffer: CellBuffer, now: UInt64) -> String? {
    let text = header + cast.frame(buffer, milliseconds: Int((now - min(start, now)) / 1000))
    header = ""
    return text.isEmpty ? nil : file.appendOrReport(text)
  }
}

extension AppendingFile {
  /// Returns the problem only the first time, so that a full disk is reported once.
  fileprivate func appendOrReport(_ text: String) -> String? {
    let wasBehind: Bool = isBehind
    do throws(FileProblem) { try append(text) } catch {
      if !wasBehind { return "kept, and tried again: " + error.reasonFirst }
    }
    return nil
  }
}
