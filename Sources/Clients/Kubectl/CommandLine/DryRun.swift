/// The `--dry-run` mode: none, client (only print) or server (send, but do not store).
enum DryRun: Sendable {
  case none, client, server

  /// The value of a bare `--dry-run`.
  static let unchanged = "unchanged"

  init(_ arguments: KubectlArguments) throws(KubectlProblem) {
    switch arguments["dry-run"] {
    case nil, "none", "false": self = .none
    case "client", "true", Self.unchanged: self = .client
    case "server": self = .server
    case let other?:
      throw KubectlProblem(
        message: "error: Invalid dry-run value (\(other)). Must be \"none\", \"server\", or "
          + "\"client\".")
    }
  }

  /// The suffix of success messages (`PrintFlagsWithDryRunStrategy`).
  var suffix: String {
    switch self {
    case .none: ""
    case .client: " (dry run)"
    case .server: " (server dry run)"
    }
  }
}
