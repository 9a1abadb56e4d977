import Basics

/// A Secret in kube-system with which a machine can join the cluster.
public struct BootstrapToken: Sendable {
  public enum Usage: String, Sendable, CaseIterable {
    case authentication, signing
  }

  public static let secretType: String = "bootstrap.kubernetes.io/token"
  /// The public ConfigMap by which a joining machine learns to trust the API server.
  public static let clusterInfo: ObjectKey = ObjectKey(
    namespace: "kube-public", name: "cluster-info")
  /// With a token's ID after it, the key of that token's signature in `clusterInfo`.
  public static let signaturePrefix: String = "jws-kubeconfig-"

  private let stored: Secret

  /// Nil for any other object.
  public init?(_ object: APIObject) {
    guard let secret = object.secret, secret.type == Self.secretType,
      object.key.namespace == "kube-system"
    else { return nil }
    stored = secret
  }

  public static func secretName(forID id: String) -> String { "bootstrap-token-" + id }

  public var id: String { stored.text(at: "token-id") ?? "" }
  public var secret: String { stored.text(at: "token-secret") ?? "" }
  public var purpose: String? { stored.text(at: "description") }
  public var extraGroups: String? { stored.text(at: "auth-extra-groups") }
  public var expiration: Timestamp? {
    stored.text(at: "expiration").flatMap { Timestamp(rfc3339: $0) }
  }

  public var usages: [Usage] {
    Usage.allCases.filter { stored.text(at: "usage-bootstrap-" + $0.rawValue) == "true" }
  }

  /// An expiration that cannot be read counts as past.
  public func hasExpired(at time: Timestamp) -> Bool {
    guard let text = stored.text(at: "expiration"), !text.isEmpty else { return false }
    return expiration.map { $0 <= time } ?? true
  }

  public func isValid(for usage: Usage, at time: Timestamp) -> Bool {
    let isWellFormed = stored.metadata.name == Self.secretName(forID: id) && !secret.isEmpty
    return isWellFormed && usages.contains(usage) && !hasExpired(at: time)
  }

  /// A JSON Web Signature with HS256, without its payload (RFC 7515, appendix F).
  public static func signature(of content: String, id: String, secret: String) -> String {
    let header = Base64.encodeURL(Array("{\"alg\":\"HS256\",\"kid\":\"\(id)\"}".utf8))
    let signed = header + "." + Base64.encodeURL(Array(content.utf8))
    return header + ".." + Base64.encodeURL(hmac(of: Array(signed.utf8), key: Array(secret.utf8)))
  }

  /// RFC 2104, with SHA-256.
  private static func hmac(of message: [UInt8], key: [UInt8]) -> [UInt8] {
    let blockSize = 64
    let innerPad: UInt8 = 0x36
    let outerPad: UInt8 = 0x5C
    var block = key.count > blockSize ? SHA256.hash(key) : key
    block += [UInt8](repeating: 0, count: blockSize - block.count)
    let inner = SHA256.hash(block.map { $0 ^ innerPad } + message)
    return SHA256.hash(block.map { $0 ^ outerPad } + inner)
  }
}

extension Secret {
  /// The decoded value of a key.
  public func text(at key: String) -> String? {
    data[key].flatMap { Base64.decode($0) }.map { String(decoding: $0, as: UTF8.self) }
  }
}
