import KubeAPI

/// The state of `kubectl get --watch`: the kind, and the column widths so far.
struct GetWatch: Sendable {
  let kind: ResourceKind
  /// `--watch-only`: the initial list is not printed.
  let isOnly: Bool
  var hasPrinted = false
  var widths: [Int] = []

  /// Nil if the command has no watch flag.
  init?(_ arguments: KubectlArguments, _ query: ObjectQuery) throws(KubectlProblem) {
    isOnly = arguments.isSet("watch-only")
    guard isOnly || arguments.isSet("watch") else { return nil }
    guard arguments.isInteractive else { throw Self.refusal }
    let kinds = Set(query.kinds + query.named.map(\.0))
    guard kinds.count == 1, let kind = kinds.first else {
      throw KubectlProblem(message: "error: you may only specify a single resource type")
    }
    guard query.named.count <= 1 else {
      throw KubectlProblem(
        message: "error: you may only watch a single resource or type of resource at a time")
    }
    self.kind = kind
  }

  /// The error for `--watch` in a non-interactive session.
  static let refusal = KubectlProblem(
    message: "error: --watch works on the dashboard's command line only; "
      + "`kubectl rollout status` waits for a rollout")
}
