import FileAccess
import TerminalCore

/// Writes the session as an asciicast, or as an animated SVG.
///
/// A frame may show a value before its Secret exists. So the frames are kept, and written for good
/// only at the end. An asciicast's file has them meanwhile, so that it survives a crash.
package struct SessionCast {
  private enum Output {
    /// - Parameter header: the file's first line.
    case asciicast(Asciicast, AppendingFile, header: String)
    case animation(AnimatedSVG, OutputFile)
  }

  package let path: String
  private let output: Output
  /// Encodes the frames as they come. Nil before the first.
  private var live: Asciicast?
  private var frames: FrameLog = FrameLog()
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
    if case .asciicast(_, let file, _) = output, file.isRegular { path } else { nil }
  }

  /// Returns the problem, if any.
  package mutating func add(_ buffer: CellBuffer, now: UInt64) -> String? {
    let milliseconds = Int((now - min(start, now)) / 1000)
    frames.add(buffer, milliseconds: milliseconds)
    guard case .asciicast(let empty, let file, let header) = output else { return nil }
    var text = live == nil ? header : ""
    var cast = live.take() ?? empty
    // What has gone into a pipe cannot be covered afterwards.
    if file.isRegular { text += cast.frame(buffer, milliseconds: milliseconds) }
    live = cast
    return text.isEmpty ? nil : file.appendOrReport(text)
  }

  /// Returns the problem, if any. A cast of which nothing could be written leaves no file.
  ///
  /// - Parameter cover: gives each frame as it is to be written. Nil if they can stay as they are.
  package func finish(cover: ((FrameLog.Frame) -> CellBuffer)?) -> String? {
    let picture = cover ?? \.buffer
    do throws(FileProblem) {
      switch output {
      case .animation(var animation, let file):
        frames.forEachFrame { animation.add(picture($0), milliseconds: $0.milliseconds) }
        let text = animation.text
        guard !text.isEmpty else { throw FileProblem(path, "no frame was drawn") }
        try file.write(text)
      case .asciicast(var cast, let file, let header):
        defer { file.removeIfUnused() }
        var text = ""
        let isRewritten = file.isRegular && cover != nil && live != nil
        if isRewritten {
          file.restart()
          text = header
        }
        if isRewritten || !file.isRegular {
          frames.forEachFrame { text += cast.frame(picture($0), milliseconds: $0.milliseconds) }
        }
        try file.append(text)
        try file.markAsCovered()
      }
    } catch {
      return error.refusalLine
    }
    return nil
  }
}
