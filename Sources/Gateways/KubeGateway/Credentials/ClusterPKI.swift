import Crypto
import KubeAPI
import NIOCore
import NIOSSL
import Platform
import SwiftASN1
import X509

/// A user who gets a client certificate.
public struct CertifiedUser: Sendable, Equatable, Codable {
  public let name: String
  let groups: [String]

  public static let admin: CertifiedUser = CertifiedUser(
    name: UserInfo.administrator.name, groups: UserInfo.administrator.groups)
}

extension CertifiedUser {
  /// Reads `jane` or `jane=dev,ops`.
  public init?(_ text: String) {
    let parts: [Substring] = text.split(
      separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
    name = String(parts[0])
    groups = parts.dropFirst().flatMap {
      $0.split(separator: ",", omittingEmptySubsequences: false).map(String.init)
    }
    for word in [name] + groups {
      guard (1...64).contains(word.count),
        word.allSatisfy({ $0.isLetter || $0.isNumber || ":@._-".contains($0) })
      else { return nil }
    }
  }
}

extension CertifiedUser {
  fileprivate init?(subject: DistinguishedName) {
    func values(_ type: ASN1ObjectIdentifier) -> [String] {
      subject.joined().filter { $0.type == type }.compactMap { String($0.value) }
    }
    guard let name = values(.RDNAttributeType.commonName).last, !name.isEmpty else { return nil }
    self.init(name: name, groups: values(.RDNAttributeType.organizationName))
  }
}

/// The cluster's certificates. The keys come from system randomness.
struct ClusterPKI: Sendable {
  struct KeyPair: Sendable {
    let certificate: PEMDocument
    let key: String
  }

  let authority: PEMDocument
  let authorityKey: String
  let clients: [(user: CertifiedUser, keys: KeyPair)]
  private let server: KeyPair
  private let signer: Signer

  /// - Parameter host: the IP address that the server listens on.
  /// - Parameter earlier: an earlier run's keys, whose CA and clients stay valid.
  init(host: String, users: [CertifiedUser], earlier: ClusterKeys?) throws {
    let signer = try Signer(
      key: earlier.map { try Certificate.PrivateKey(pemEncoded: $0.authority.key) }
        ?? Certificate.PrivateKey(P256.Signing.PrivateKey()))
    self.signer = signer
    authorityKey = try signer.key.serializeAsPEM().pemString
    authority =
      try earlier.map { try PEMDocument(pemString: $0.authority.certificate) }
      ?? signer.sign(
        signer.key.publicKey, subject: signer.name,
        Certificate.Extensions {
          Critical(BasicConstraints.isCertificateAuthority(maxPathLength: 0))
          Critical(KeyUsage(digitalSignature: true, keyCertSign: true))
          SubjectKeyIdentifier(hash: signer.key.publicKey)
        })
    let addresses: [GeneralName] = try Set([host, "127.0.0.1", "::1"]).map(Self.name(ofAddress:))
    server = try signer.issue(
      CertifiedUser(name: "kube-apiserver", groups: []), for: .serverAuth,
      names: [.dnsName("kubernetes"), .dnsName("localhost")] + addresses)
    // A user who is named again with other groups gets a new certificate.
    let kept = try (earlier?.clients ?? []).filter { client in
      users.allSatisfy { $0 == client.user || $0.name != client.user.name }
    }.map {
      (
        $0.user,
        KeyPair(certificate: try PEMDocument(pemString: $0.pem.certificate), key: $0.pem.key)
      )
    }
    clients =
      try kept
      + users.filter { user in !kept.contains { $0.0 == user } }
      .map { ($0, try signer.issue($0, for: .clientAuth, names: [])) }
  }

  /// Asks for a client certificate without requiring one.
  var serverConfiguration: TLSConfiguration {
    get throws {
      var tls: TLSConfiguration = .makeServerConfiguration(
        certificateChain: [
          .certificate(try NIOSSLCertificate(bytes: server.certificate.derBytes, format: .der))
        ],
        privateKey: .privateKey(try NIOSSLPrivateKey(bytes: Array(server.key.utf8), format: .pem))
      )
      tls.minimumTLSVersion = .tlsv12
      tls.certificateVerification = .optionalVerification
      tls.trustRoots = .certificates([
        try NIOSSLCertificate(bytes: authority.derBytes, format: .der)
      ])
      tls.shutdownTimeout = .milliseconds(200)
      return tls
    }
  }

  /// Nil unless this CA issued the certificate to a client, and it has not expired. TLS has proven
  /// that the peer holds its key.
  func user(of presented: NIOSSLCertificate) -> CertifiedUser? {
    guard let certificate = try? Certificate(derEncoded: presented.toDERBytes()),
      signer.key.publicKey.isValidSignature(certificate.signature, for: certificate),
      Date() <= certificate.notValidAfter,
      (try? certificate.extensions.extendedKeyUsage)?.contains(.clientAuth) == true
    else { return nil }
    return CertifiedUser(subject: certificate.subject)
  }

  /// A client certificate for a PKCS #10 request, both in PEM. It lasts a year at most.
  func sign(request pem: String, seconds: Int64?) throws -> String {
    // Go takes lines of any length and with any ending, and SwiftASN1's reader of PEM does not.
    let lines: [Substring] = pem.split(whereSeparator: \.isNewline)
    let body = lines.drop { !$0.hasPrefix("-----BEGIN") }.dropFirst().prefix { $0.first != "-" }
    let der: [UInt8] = Base64.decode(body.joined().filter { !$0.isWhitespace }) ?? []
    let request = try CertificateSigningRequest(derEncoded: der)
    guard request.publicKey.isValidSignature(request.signature, for: request) else {
      throw APIStatus.badRequest("the request's signature is not valid")
    }
    guard CertifiedUser(subject: request.subject)?.groups.contains("system:masters") != true else {
      throw APIStatus.badRequest("this signer does not issue the group system:masters")
    }
    return try signer.sign(
      request.publicKey, subject: request.subject, signer.extensions(for: .clientAuth, names: []),
      seconds: seconds
    ).pemString
  }

  private static func name(ofAddress text: String) throws -> GeneralName {
    let bytes: [UInt8] =
      switch try SocketAddress(ipAddress: text, port: 0) {
      case .v4(let ip): withUnsafeBytes(of: ip.address.sin_addr) { Array($0) }
      case .v6(let ip): withUnsafeBytes(of: ip.address.sin6_addr) { Array($0) }
      case .unixDomainSocket: []
      }
    return .ipAddress(ASN1OctetString(contentBytes: bytes[...]))
  }
}

private struct Signer {
  let key: Certificate.PrivateKey
  let name: DistinguishedName

  private static let day: TimeInterval = 86_400

  init(key: Certificate.PrivateKey) throws {
    self.key = key
    name = try DistinguishedName { CommonName("kubernetes") }
  }

  func issue(
    _ user: CertifiedUser, for usage: ExtendedKeyUsage.Usage, names: [GeneralName]
  ) throws -> ClusterPKI.KeyPair {
    let own: P256.Signing.PrivateKey = P256.Signing.PrivateKey()
    let subject: DistinguishedName = try DistinguishedName {
      for group in user.groups { OrganizationName(group) }
      CommonName(user.name)
    }
    return ClusterPKI.KeyPair(
      certificate: try sign(
        Certificate.PublicKey(own.publicKey), subject: subject, extensions(for: usage, names: names)
      ),
      key: own.pemRepresentation)
  }

  func extensions(for usage: ExtendedKeyUsage.Usage, names: [GeneralName]) throws
    -> Certificate.Extensions
  {
    try Certificate.Extensions {
      Critical(BasicConstraints.notCertificateAuthority)
      Critical(KeyUsage(digitalSignature: true))
      try ExtendedKeyUsage([usage])
      AuthorityKeyIdentifier(
        keyIdentifier: SubjectKeyIdentifier(hash: key.publicKey).keyIdentifier)
      if !names.isEmpty { SubjectAlternativeNames(names) }
    }
  }

  func sign(
    _ publicKey: Certificate.PublicKey, subject: DistinguishedName,
    _ extensions: Certificate.Extensions, seconds: Int64? = nil
  ) throws -> PEMDocument {
    let lifetime = min(TimeInterval(max(seconds ?? .max, 0)), 365 * Self.day)
    return try Certificate(
      version: .v3, serialNumber: Certificate.SerialNumber(), publicKey: publicKey,
      notValidBefore: Date() - Self.day, notValidAfter: Date() + lifetime, issuer: name,
      subject: subject, signatureAlgorithm: .ecdsaWithSHA256, extensions: extensions,
      issuerPrivateKey: key
    ).serializeAsPEM()
  }
}
