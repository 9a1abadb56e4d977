/// `--cascade`: what becomes of a deleted object's dependents.
struct Cascade: Sendable {
  private enum Strategy: String { case background, foreground, orphan }

  private let strategy: Strategy
  /// Set for the deprecated Boolean values.
  let warning: String?

  init(_ arguments: KubectlArguments) throws(KubectlProblem) {
    let text = arguments["cascade"] ?? Strategy.background.rawValue
    if let cascades = Bool(flagValue: text) {
      strategy = cascades ? .background : .orphan
      warning =
        "warning: --cascade=\(text) is deprecated (boolean value) and can be replaced with "
        + "--cascade=\(strategy.rawValue)."
    } else if let named = Strategy(rawValue: text) {
      strategy = named
      warning = nil
    } else {
      throw KubectlProblem(
        message: "error: invalid cascade value (\(text)). Must be \"background\", "
          + "\"foreground\", or \"orphan\"")
    }
  }

  var propagationPolicy: String {
    switch strategy {
    case .background: "Background"
    case .foreground: "Foreground"
    case .orphan: "Orphan"
    }
  }
}
