#if Gateways
  import Crypto
  import NIOCore
  import Platform
  import SwiftASN1
  import X509

  /// What browsers have against a server's certificate, apart from who has signed it.
  enum CertificateCheck {
    /// Why a browser offers no way past it.
    static func refusal(ofDER bytes: [UInt8]) -> String? {
      let otherKey = "use an RSA, P-256 or P-384 key"
      let certificate: Certificate
      do { certificate = try Certificate(derEncoded: bytes) } catch {
        let isForKey =
          (error as? CertificateError)?.code == .unsupportedPublicKeyAlgorithm
          || error is CryptoKitError
        return isForKey ? "browsers refuse its kind or size of key; \(otherKey)" : nil
      }
      if Curve25519.Signing.PublicKey(certificate.publicKey) != nil {
        return "browsers refuse its Ed25519 key; \(otherKey)"
      }
      if P521.Signing.PublicKey(certificate.publicKey) != nil {
        return "browsers refuse its P-521 key; \(otherKey)"
      }
      if let uses = try? certificate.extensions.extendedKeyUsage, !uses.contains(.serverAuth) {
        return "browsers refuse it, because its extended key usage lacks serverAuth"
      }
      if let uses = try? certificate.extensions.keyUsage, !uses.digitalSignature {
        return "browsers refuse it, because its key usage lacks digitalSignature"
      }
      return nil
    }

    /// Why a browser warns of it even if it trusts the signer.
    static func warning(of certificate: Certificate, for host: String) -> String? {
      func day(_ date: Date) -> Substring { date.description.prefix { $0 != " " } }
      if certificate.notValidAfter < Date() {
        return "it expired on \(day(certificate.notValidAfter))"
      }
      if certificate.notValidBefore > Date() {
        return "it is not valid until \(day(certificate.notValidBefore))"
      }
      if certificate.signatureAlgorithm == .sha1WithRSAEncryption {
        return "it is signed with SHA-1"
      }
      guard certificate.names(host) else {
        return "it does not name \(host); --url sets the link's host"
      }
      return nil
    }
  }

  extension Certificate {
    var alternativeNames: [GeneralName] {
      (try? extensions.subjectAlternativeNames).map { Array($0) } ?? []
    }

    /// Browsers ignore the common name. A wildcard stands for one label (RFC 9525, section 6.3).
    func names(_ host: String) -> Bool {
      let wanted = GeneralName(host: host)
      let wildcard = "*" + String(host.drop { $0 != "." })
      return alternativeNames.contains { name in
        guard case .dnsName(let text) = name, case .dnsName = wanted else { return name == wanted }
        return [host, wildcard].contains(text.lowercased())
      }
    }
  }

  extension GeneralName {
    /// - Parameter host: a name or an address, as a URL has it.
    init(host: String) {
      let bare = host.filter { $0 != "[" && $0 != "]" }
      switch try? SocketAddress(ipAddress: bare, port: 0) {
      case .v4(let socket)?:
        let bytes = withUnsafeBytes(of: socket.address.sin_addr) { [UInt8]($0) }
        self = .ipAddress(ASN1OctetString(contentBytes: bytes[...]))
      case .v6(let socket)?:
        let bytes = withUnsafeBytes(of: socket.address.sin6_addr) { [UInt8]($0) }
        self = .ipAddress(ASN1OctetString(contentBytes: bytes[...]))
      default: self = .dnsName(host)
      }
    }
  }
#endif
