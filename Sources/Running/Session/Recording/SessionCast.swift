import FileAccess
import TerminalCore

/// Writes the session as an asciicast, or as an animated SVG once it ends.
package struct SessionCast {
  package let path: String
  private let file: AppendingFile
  private var cast: Asciicast
  private var animation: AnimatedSVG?
  private let start: UInt64
  /// The first line, until it is written.
  private var header: String

  package init(
    _ file: AppendingFile, width: Int, height: Int, depth: ColorDepth, now: UInt64,
    animation: AnimatedSVG? = nil
  ) {
    self.animation = animation
    path = file.path
    self.file = file
    cast = Asciicast(depth: depth)
    start = now
    header = cast.header(width: width, height: height, title: "orrery")
  }

  package mutating func add(_ buffer: CellBuffer, now: UInt64) -> String? {
    let milliseconds = Int((now - min(start, now)) / 1000)
    guard animation?.add(buffer, milliseconds: milliseconds) == nil else { return nil }
    let text = header + cast.frame(buffer, milliseconds: milliseconds)
    header = ""
    return text.isEmpty ? nil : file.appendOrReport(text)
  }

  /// Returns the problem, if any.
  package func finish() -> String? {
    do throws(FileProblem) { try file.append(animation?.text ?? "") } catch {
      return error.refusalLine
    }
    return nil
  }
}
