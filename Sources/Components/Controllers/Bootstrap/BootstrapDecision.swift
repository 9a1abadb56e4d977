import KubeAPI

/// What the bootstrap signer and the token cleaner decide.
package enum BootstrapDecision: ControllerDecision {
  case signs(tokens: Int)
  case deletesExpiredToken

  package var telling: Telling { .atWrite }

  package func text(about subject: ObjectReference?) -> String {
    let name = subject?.key.name ?? ""
    return switch self {
    case .signs(0): "removes the signatures from \(name): no bootstrap token is valid"
    case .signs(1): "signs \(name) with 1 bootstrap token"
    case .signs(let tokens): "signs \(name) with \(tokens) bootstrap tokens"
    case .deletesExpiredToken: "deletes secret \(name): its token has expired"
    }
  }
}
