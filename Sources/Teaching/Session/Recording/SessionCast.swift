import FileAccess
import TerminalCore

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
