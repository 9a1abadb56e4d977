import FileAccess
import TerminalCore

/// Writes the session as an asciicast, or as an animated SVG once it ends.
package struct SessionCast {
  private enum Output {
    /// The header is the first line, until it is written.
    case asciicast(Asciicast, AppendingFile, header: String)
    /// Its file is not touched until the whole picture is there.
    case animation(AnimatedSVG, OutputFile)
  }

  package let path: String
  private var output: Output
  private let start: UInt64

  package init(_ file: AppendingFile, width: Int, height: Int, depth: ColorDepth, now: UInt64) {
    let cast = Asciicast(depth: depth)
    let header = cast.header(width: width, height: height, title: "orrery")
    output = .asciicast(cast, file, header: header)
    path = file.path
    start = now
  }

  package init(_ file: OutputFile, animation: AnimatedSVG, now: UInt64) {
    output = .animation(animation, file)
    path = file.path
    start = now
  }

  /// The file that has the frames so far, and so survives a crash.
  package var growingPath: String? {
    if case .asciicast = output { path } else { nil }
  }

  package mutating func add(_ buffer: CellBuffer, now: UInt64) -> String? {
    let milliseconds = Int((now - min(start, now)) / 1000)
    switch output {
    case .animation(var animation, let file):
      animation.add(buffer, milliseconds: milliseconds)
      output = .animation(animation, file)
      return nil
    case .asciicast(var cast, let file, let header):
      let text = header + cast.frame(buffer, milliseconds: milliseconds)
      output = .asciicast(cast, file, header: "")
      return text.isEmpty ? nil : file.appendOrReport(text)
    }
  }

  /// Returns the problem, if any. A cast of which nothing could be written leaves no file.
  package func finish() -> String? {
    do throws(FileProblem) {
      switch output {
      case .animation(let animation, let file):
        let text = animation.text
        guard !text.isEmpty else { throw FileProblem(path, "no frame was drawn") }
        try file.write(text)
      case .asciicast(_, let file, _):
        defer { file.removeIfUnused() }
        try file.append("")
      }
    } catch {
      return error.refusalLine
    }
    return nil
  }
}
