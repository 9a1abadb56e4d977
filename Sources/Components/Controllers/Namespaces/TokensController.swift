import Basics
import ControllerRuntime
import KubeAPI

/// Fills secrets of type `kubernetes.io/service-account-token` with a token, and deletes them with
/// their account (`pkg/controller/serviceaccount/tokens_controller.go`).
public struct TokensController: Controller {
  private enum Step {
    static let lookUp = 1
    static let write = 2
    static let unlist = 3
  }

  static let secretType = "kubernetes.io/service-account-token"
  static let accountName = "kubernetes.io/service-account.name"
  static let accountUID = "kubernetes.io/service-account.uid"

  public let name = "serviceaccount-token-controller"
  /// `--concurrent-serviceaccount-token-syncs`
  public let workers = 5
  public let watches: [ResourceKind] = [.secret, .serviceAccount]
  /// `maxRetries` of tokens_controller.go.
  public let maxRetries: Int? = 10
  /// As a Secret holds it.
  private let certificate: String
  private let signingKey: UInt64
  /// The deleted Secrets that their accounts may still list.
  private var deleted: LookupTable<ObjectKey, Secret> = LookupTable()

  public init(certificate: String, signingKey: UInt64) {
    self.certificate = Base64.encode(certificate.utf8)
    self.signingKey = signingKey
  }

  public mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    switch delta.object.kind {
    case .secret:
      guard let secret: Secret = delta.object.secret, secret.type == Self.secretType else { return }
      if case .deleted = delta { deleted[secret.key] = secret }
      context.enqueue(secret.reference)
    case .serviceAccount:
      guard let account: ServiceAccount = delta.object.serviceAccount else { return }
      var found: [ObjectReference] = []
      context[.secret].forEach(inNamespace: account.metadata.namespace) { object in
        guard let secret = object.secret, secret.type == Self.secretType,
          secret.metadata.annotations[Self.accountName] == account.metadata.name
        else { return }
        found.append(object.reference)
      }
      for reference in found { context.enqueue(reference) }
    default: break
    }
  }

  public mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    if let gone = deleted[key.key] { removeReference(to: gone, &context) }
    guard let secret = context.get(key.key, as: Secret.self), secret.type == Self.secretType,
      !secret.account.name.isEmpty
    else { return .done }
    if let account: ServiceAccount = context.get(secret.account), secret.belongs(to: account) {
      fill(secret, for: account, &context)
    } else {
      // The cache may be behind, so only the API server can say that the account is gone.
      context.call(.get(.serviceAccount, secret.account), step: Step.lookUp)
    }
    return .done
  }

  private mutating func removeReference(to secret: Secret, _ context: inout ControllerContext) {
    guard var account: ServiceAccount = context.get(secret.account), secret.belongs(to: account),
      account.secrets.contains(secret.key.name)
    else {
      deleted[secret.key] = nil
      return
    }
    account.secrets.removeAll { $0 == secret.key.name }
    context.call(.update(account), step: Step.unlist)
  }

  /// Adds a missing token or namespace, and corrects the certificate.
  private func fill(
    _ secret: Secret, for account: ServiceAccount, _ context: inout ControllerContext
  ) {
    var copy = secret
    if copy.data["token"]?.isEmpty != false {
      let claims = TokenClaims(
        secret: secret.key.name, of: account.key, accountUID: account.metadata.uid)
      copy.data["token"] = Base64.encode(claims.token(key: signingKey).utf8)
      context.decide(secret.reference, .issuesToken(account: account.key.name))
    }
    if copy.data["namespace"]?.isEmpty != false {
      copy.data["namespace"] = Base64.encode(secret.key.namespace.utf8)
    }
    copy.data["ca.crt"] = certificate
    guard copy.data != secret.data else { return }
    copy.metadata.annotations[Self.accountUID] = account.metadata.uid.text
    context.call(.update(copy), step: Step.write)
  }

  public mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome {
    let outcome = CallOutcome.unlessGone(response)
    if call.step == Step.unlist, outcome == .ok, let key = call.key { deleted[key.key] = nil }
    guard call.step == Step.lookUp, outcome == .ok, let key = call.key,
      let secret = context.get(key.key, as: Secret.self), secret.account == call.target.key
    else { return outcome }
    if let account = response.object?.serviceAccount, secret.belongs(to: account) {
      fill(secret, for: account, &context)
    } else {
      context.decide(key, .deletes(.accountGone(secret.account.name)))
      context.call(.delete(.secret, key.key, uid: secret.metadata.uid), step: Step.write)
    }
    return .ok
  }

  public func digest(into digest: inout Digest) {
    for key in deleted.sortedKeys { digest.combine(key.text) }
  }
}

extension Secret {
  fileprivate var account: ObjectKey {
    let name = metadata.annotations[TokensController.accountName] ?? ""
    return ObjectKey(namespace: key.namespace, name: name)
  }

  /// False for a later account of the same name.
  fileprivate func belongs(to account: ServiceAccount) -> Bool {
    let claimed = metadata.annotations[TokensController.accountUID] ?? ""
    return claimed.isEmpty || claimed == account.metadata.uid.text
  }
}
