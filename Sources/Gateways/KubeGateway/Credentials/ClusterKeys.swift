import Platform
import X509

/// The gateway's secrets, which a saved run keeps so that its kubeconfig works again.
public struct ClusterKeys: Codable, Sendable {
  struct PEMPair: Codable, Sendable {
    let certificate: String
    let key: String
  }

  struct Client: Codable, Sendable {
    let user: CertifiedUser
    let pem: PEMPair
  }

  let authority: PEMPair
  let clients: [Client]
  let tokenKey: [UInt8]

  init(_ pki: ClusterPKI, _ seal: TokenSeal) {
    authority = PEMPair(certificate: pki.authority.pemString, key: pki.authorityKey)
    clients = pki.clients.map {
      Client(user: $0, pem: PEMPair(certificate: $1.certificate.pemString, key: $1.key))
    }
    tokenKey = seal.key
  }

  /// False if the CA's certificate is damaged or expires within a day.
  var isUsable: Bool {
    (try? Certificate(pemEncoded: authority.certificate)).map { $0.notValidAfter > Date() + 86_400 }
      ?? false
  }
}
