import Basics
import ControllerRuntime
import KubeAPI

/// Signs the kubeconfig in the ConfigMap `cluster-info` with each bootstrap token, so that a machine
/// that has a token can trust it (`pkg/controller/bootstrap`).
struct BootstrapSigner: Controller {
  let name: String = "bootstrap-signer-controller"
  let workers: Int = 1
  let watches: [ResourceKind] = [.configMap, .secret]
  let activatingObject: (@Sendable (APIObject) -> Bool)? = { object in
    BootstrapToken(object) != nil || BootstrapSigner.isSignedClusterInfo(object)
  }

  private static func isSignedClusterInfo(_ object: APIObject) -> Bool {
    guard object.key == BootstrapToken.clusterInfo, let map = object.configMap else { return false }
    return map.data.entries.contains { $0.key.hasPrefix(BootstrapToken.signaturePrefix) }
  }

  mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    let clusterInfo = ObjectReference(.configMap, BootstrapToken.clusterInfo)
    if delta.object.reference == clusterInfo || BootstrapToken(delta.object) != nil {
      context.enqueue(clusterInfo)
    }
  }

  mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    guard let map = context.get(key.key, as: ConfigMap.self), let content = map.data["kubeconfig"]
    else { return .done }
    var signed = map
    for entry in map.data.entries where entry.key.hasPrefix(BootstrapToken.signaturePrefix) {
      signed.data[entry.key] = nil
    }
    let tokens = signingTokens(context)
    for token in tokens {
      signed.data[BootstrapToken.signaturePrefix + token.id] = BootstrapToken.signature(
        of: content, id: token.id, secret: token.secret)
    }
    guard signed.data != map.data else { return .done }
    context.decide(key, .signs(tokens: tokens.count))
    context.call(.update(signed))
    return .done
  }

  private func signingTokens(_ context: ControllerContext) -> [BootstrapToken] {
    var tokens: [BootstrapToken] = []
    context[.secret].forEach(inNamespace: "kube-system") { secret in
      if let token = BootstrapToken(secret) { tokens.append(token) }
    }
    return tokens.filter { $0.isValid(for: .signing, at: context.time.wall) }
  }

  mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome { .unlessGone(response) }

  // It keeps no state.
  func digest(into digest: inout Digest) {}
}
