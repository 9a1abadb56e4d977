import Basics
import KubeAPI

/// `kubectl` alone, `kubectl help`: says what there is, and asks nobody.
struct HelpVerb: KubectlVerb {
  static var isReading: Bool { true }

  private let text: String
  private let isAsked: Bool

  /// - Parameter isAsked: whether help was asked for; else the line was wrong.
  init(_ text: String, isAsked: Bool = true) {
    self.text = text
    self.isAsked = isAsked
  }

  /// A command that does nothing without one of those below it (`cmdutil.DefaultSubCommandRun`).
  init(below command: String, _ purpose: String, _ subcommands: [String]) {
    let lines = subcommands.map { "  \($0)\n" }.joined()
    self.init(
      "\(purpose): kubectl \(command) SUBCOMMAND\n\nAvailable Commands:\n" + lines, isAsked: false)
  }

  mutating func begin(_ io: inout KubectlIO) {
    io.write(text)
    if !isAsked { io.hasFailed = true }
  }

  mutating func receive(
    _ request: KubectlRequest, _ response: APIResponse, now: Timestamp, _ io: inout KubectlIO
  ) {}
}
