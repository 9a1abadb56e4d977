import Platform
import Synchronization

/// One line on standard error that appears once a command has run for two seconds.
///
/// A thread of its own draws it, so it also appears while one long step holds the main thread.
final class ProgressLine: Sendable {
  private struct State {
    var text: String
    var isShown: Bool = false
    var isOver: Bool = false
  }

  private static let erase: String = "\r\u{1B}[K"
  private let state: Mutex<State>
  private let start: DispatchTime = .now()

  /// Nil unless standard error is a terminal that can erase a line.
  init?(_ text: String) {
    guard isatty(STDERR_FILENO) == 1, ProcessInfo.processInfo.environment["TERM"] != "dumb" else {
      return nil
    }
    state = Mutex(State(text: text))
    DispatchQueue.global().async {
      sleep(2)
      while self.draw() { usleep(250_000) }
    }
  }

  func update(_ text: String) { state.withLock { $0.text = text } }

  /// Erases the line for good. Call this before printing anything else.
  func finish() {
    state.withLock { state in
      if state.isShown, !state.isOver { Self.write(Self.erase) }
      state.isOver = true
    }
  }

  private func draw() -> Bool {
    let seconds: UInt64 =
      (DispatchTime.now().uptimeNanoseconds - start.uptimeNanoseconds) / 1_000_000_000
    return state.withLock { state in
      guard !state.isOver else { return false }
      state.isShown = true
      Self.write(Self.erase + "\(state.text) (\(seconds)s elapsed)")
      return true
    }
  }

  private static func write(_ text: String) {
    StandardStream.error.print(text)
  }
}
