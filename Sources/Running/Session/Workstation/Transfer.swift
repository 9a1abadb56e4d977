import ContainerModel
import FileAccess
import KubeAPI
import Manifests
import Platform
import Synchronization

/// One run of the system's `curl`. A thread of its own reads it, so that the screen stays alive.
final class Transfer: Sendable {
  private struct State {
    var byteCount: Int = 0
    var isCancelled: Bool = false
    var answer: Download.Answer?
  }

  /// curl's exit codes.
  private enum Code {
    static let notStarted: Int32 = 2
    static let timedOut: Int32 = 28
    static let aborted: Int32 = 42
    static let tooLarge: Int32 = 63
  }

  /// It holds for the unpacked bytes too.
  private static let sizeLimit: Int = InputLimits.bytes
  private static let longestReport: Int = 16 << 10
  private static let mostRedirects: Int = 10
  private static let silenceSeconds: Int = 30
  private static let totalMinutes: Int = 10

  private let state: Mutex<State> = Mutex(State())
  private let reader: DispatchGroup = DispatchGroup()

  init(_ url: String, followsRedirects: Bool) {
    DispatchQueue.global().async(group: reader) {
      let answer = self.run(Self.command(url) + (followsRedirects ? ["--location"] : []))
      self.state.withLock { $0.answer = answer }
    }
  }

  var byteCount: Int { state.withLock { $0.byteCount } }
  /// Nil while it runs.
  var answer: Download.Answer? { state.withLock { $0.answer } }

  /// Returns once curl has ended.
  func cancel() {
    state.withLock { $0.isCancelled = true }
    reader.wait()
  }

  /// The last line of its output is a report. `--disable` leaves out the user's .curlrc.
  private static func command(_ url: String) -> [String] {
    [
      "curl", "--disable", "--silent", "--globoff", "--compressed", "--no-buffer",
      "--proto", "=http,https", "--proto-redir", "=http,https",
      "--max-redirs", "\(mostRedirects)", "--max-filesize", "\(sizeLimit)",
      "--connect-timeout", "\(silenceSeconds)", "--speed-time", "\(silenceSeconds)",
      "--max-time", "\(totalMinutes * 60)",
      "--write-out", "\\n%{http_code} %{redirect_url} %{errormsg}", "--url", url,
    ]
  }

  private func run(_ words: [String]) -> Download.Answer {
    guard let program = try? HostProgram(words, isQuiet: true) else {
      return .failed(code: Code.notStarted, "Orrery downloads with curl, which is not on your PATH")
    }
    var output: [UInt8] = []
    var stop: Int32?
    while stop == nil, let piece = program.read(waitingMilliseconds: 20) {
      output += piece
      let count = output.count
      state.withLock { $0.byteCount = count }
      if count > Self.sizeLimit + Self.longestReport { stop = Code.tooLarge }
      if state.withLock({ $0.isCancelled }) { stop = Code.aborted }
    }
    let code = program.finish(stopping: stop != nil)
    return Self.answer(output, code: stop ?? code)
  }

  private static func answer(_ output: [UInt8], code: Int32?) -> Download.Answer {
    if code == Code.aborted { return .failed(code: Code.aborted, "the download was interrupted") }
    let end = output.suffix(longestReport).lastIndex(of: UInt8(ascii: "\n")) ?? output.count
    guard code != Code.tooLarge, end <= sizeLimit else {
      return .failed(code: Code.tooLarge, "Orrery downloads at most \(sizeLimit >> 20) MiB")
    }
    guard code != Code.timedOut else {
      return .failed(
        code: Code.timedOut,
        "Orrery waits at most \(silenceSeconds) seconds for data, and \(totalMinutes) minutes in all"
      )
    }
    let report = String(decoding: output[end...].dropFirst(), as: UTF8.self)
      .split(separator: " ", maxSplits: 2, omittingEmptySubsequences: false).map(String.init)
    guard code == 0, report.count == 3, let status = Int(report[0]) else {
      let problem = report.count == 3 && !report[2].isEmpty ? report[2] : "the download has failed"
      return .failed(code: max(code ?? 1, 1), problem)
    }
    return .response(
      status: status, location: report[1].isEmpty ? nil : report[1],
      body: String(lossless: Array(output[..<end])))
  }
}
