import Basics
import Platform

/// Reports errors and warnings on the command line.
enum Failure {
  /// Bad input: one line on standard error, exit code 2.
  static func badInput(_ message: String) -> Never {
    warn(message)
    exit(2)
  }

  /// One line on standard error.
  static func warn(_ message: String) {
    StandardStream.error.print("orrery: " + oneLine(message) + "\n")
  }

  private static func oneLine(_ text: String) -> String {
    text.escapingControls.split(whereSeparator: \.isNewline).joined(separator: " ")
  }
}
