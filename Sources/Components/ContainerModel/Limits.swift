import Basics

/// The bounds that keep any script cheap to run. The manual page `limits.md` lists them.
enum Limits {
  /// The maximum size of a script, a variable, a pipe or a file.
  static let textBytes: Int = 64 << 10
  /// The size of a file that is copied in.
  static let fileBytes: Int = 1 << 20
  /// A pipe or a file on a node or the workstation, where kubectl prints whole clusters.
  static let machineBytes: Int = 16 << 20
  static let lineLength: Int = 4096
  static let nesting: Int = 24
  static let frames: Int = 200
  static let processes: Int = 100
  static let variables: Int = 500
  static let files: Int = 500
  static let pathBytes: Int = 1024
  static let words: Int = 10_000
  /// The numbers that `seq` prints.
  static let sequence: Int = 100_000
  /// The notices and assumptions that a container keeps.
  static let remarks: Int = 20
  /// The proxies and redirects that one request goes through.
  static let hops: Int = 5
  static let logLines: Int = 1000
  static let logLineBytes: Int = 2048
  /// The steps that a container takes at one instant. After that it counts as busy and pauses.
  static let stepsPerSlice: Int = 1000
  static let stepsPerTurn: Int = 50
  static let longestPause: Span = .seconds(5)
  static let shortestSleep: Span = .milliseconds(100)
  /// A little less than the API server's request timeout.
  static let execTime: Span = .seconds(55)
  /// The maximum iterations of a loop that depends on assumed results, in a command that is
  /// expected to finish.
  static let assumedIterations: Int = 5

  /// The most that sed or awk makes of a text. A large text may double.
  static func editedBytes(of text: String) -> Int {
    max(fileBytes, min(2 * text.utf8.count, machineBytes))
  }
}
