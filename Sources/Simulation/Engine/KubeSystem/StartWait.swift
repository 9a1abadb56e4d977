/// What a component that does not start is waiting for.
package enum StartWait: Sendable, Equatable {
  case manifest
  /// Its container cannot be created from its manifest.
  case correction(error: String)
  /// The kubelet or the container runtime.
  case process(Process.Role)
  case pod

  /// A clause that follows "when".
  package var condition: String {
    switch self {
    case .manifest: "its manifest is restored"
    case .correction(let error): "its manifest is corrected: " + error
    case .process(let role): "\(role.name) runs again"
    case .pod: "the kubelet is given its pod"
    }
  }
}
