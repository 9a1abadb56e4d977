import KubeAPI

/// `kubectl` and `kubectl help`: print help, and send no requests.
struct HelpVerb: KubectlVerb {
  static var isReading: Bool { true }

  private let text: String
  private let isAsked: Bool

  /// - Parameter isAsked: true if the user requested help, false after a usage error.
  init(_ text: String, isAsked: Bool = true) {
    self.text = text
    self.isAsked = isAsked
  }

  /// The help for a command that requires a subcommand (`cmdutil.DefaultSubCommandRun`).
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
    _ request: KubectlRequest, _ response: APIResponse, _ io: inout KubectlIO
  ) {}
}
