import Platform
import Scenarios

/// The terminal before the dashboard takes it over.
enum Console {
  /// Makes the terminal standard input again after a pipe, as in `kubectl kustomize | orrery -`.
  static func attachKeyboard() {
    guard isatty(STDIN_FILENO) == 0, let name: UnsafeMutablePointer<CChar> = ttyname(STDOUT_FILENO)
    else { return }
    // macOS cannot poll /dev/tty, so the device's own name comes first.
    for path in [String(cString: name), "/dev/tty"] {
      let terminal: Int32 = open(path, O_RDWR | O_NOCTTY)
      guard terminal >= 0 else { continue }
      if terminal != STDIN_FILENO {
        dup2(terminal, STDIN_FILENO)
        close(terminal)
      }
      return
    }
  }

  /// Names the files that a scenario uses outside its folder. Exits if the user does not allow it.
  static func disclose(_ uses: [FileUse], asksFirst: Bool) {
    let outside: [FileUse] = uses.filter(\.isOutside)
    for use in outside { Failure.warn("notice: " + use.notice) }
    guard asksFirst, !outside.isEmpty else { return }
    attachKeyboard()
    StandardStream.output.print("Allow the scenario to use these files? [y/N] ")
    let answer: String = readLine()?.filter { !$0.isWhitespace }.lowercased() ?? ""
    guard answer == "y" || answer == "yes" else {
      Failure.badInput("the scenario was not opened, and those files were not touched")
    }
  }
}
