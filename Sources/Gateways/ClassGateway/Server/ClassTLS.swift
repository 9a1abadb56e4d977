import FileAccess
import HummingbirdCore
import NIOCore
import Platform
import Session

#if Gateways
  import Crypto
  import HummingbirdTLS
  import NIOSSL
  import X509

  /// The certificate with which a class serves HTTPS itself.
  struct ClassTLS: Sendable {
    private let configuration: TLSConfiguration
    /// For a certificate that no authority has signed: the start of its SHA-256, to compare by eye.
    private(set) var fingerprint: String?
    /// Why browsers will warn of it, whoever has signed it.
    let warning: String?
    /// Nil for the one in the class's folder.
    private(set) var ownFiles: Register.CertificateFiles?

    private static let certificateFile: String = "tls.crt"
    private static let keyFile: String = "tls.key"
    private static let day: TimeInterval = 86_400

    /// Reads the teacher's own, in PEM.
    init(_ files: Register.CertificateFiles, for host: String) throws {
      let pem = try InputFile.read(files.chain)
      let secret = try InputFile.read(files.key)
      guard let chain = try? NIOSSLCertificate.fromPEMBytes(pem), !chain.isEmpty else {
        throw FileProblem(files.chain, "expected a certificate in PEM")
      }
      let key = try? NIOSSLPrivateKey(bytes: secret, format: .pem)
      let owner = key.flatMap { key in chain.firstIndex { Self.configuration([$0], key) != nil } }
      guard (owner ?? 0) == 0 else {
        throw FileProblem(
          files.chain, "the chain is in the wrong order; put the server's certificate first")
      }
      let leaf = try chain[0].toDERBytes()
      if let refusal = CertificateCheck.refusal(ofDER: leaf) {
        throw FileProblem(files.chain, refusal)
      }
      guard let key else {
        throw FileProblem(files.key, "expected a private key in PEM, without a passphrase")
      }
      guard let configuration = Self.configuration(chain, key) else {
        throw FileProblem(files.key, "it is not the key of \(files.chain)")
      }
      self.configuration = configuration
      warning = (try? Certificate(derEncoded: leaf))
        .flatMap { CertificateCheck.warning(of: $0, for: host) }
        .map { "Browsers will refuse the certificate: " + $0 }
      ownFiles = Register.CertificateFiles(
        chain: Self.absolute(files.chain), key: Self.absolute(files.key))
    }

    /// Nil unless the key is that of the first certificate.
    private static func configuration(_ chain: [NIOSSLCertificate], _ key: NIOSSLPrivateKey)
      -> TLSConfiguration?
    {
      var tls = TLSConfiguration.makeServerConfiguration(
        certificateChain: chain.map { .certificate($0) }, privateKey: .privateKey(key))
      tls.minimumTLSVersion = .tlsv12
      tls.shutdownTimeout = .milliseconds(200)
      return (try? NIOSSLContext(configuration: tls)) == nil ? nil : tls
    }

    /// Symbolic links stay, because a renewal may point them at new files.
    private static func absolute(_ path: String) -> String {
      path.hasPrefix("/") ? path : Paths.join(Paths.canonical("."), path)
    }

    /// A self-signed one. It is kept with the class, so that browsers ask about it only once.
    init(keptIn folder: PrivateFolder, for host: String) throws {
      var kept = folder.read(Self.certificateFile).flatMap { try? Certificate(pemEncoded: $0) }
      let isExpiring = kept?.notValidAfter ?? .distantPast < Date() + Self.day
      let lacksHost = try kept?.issuer == Self.name() && kept?.names(host) == false
      if isExpiring || lacksHost || !folder.has(Self.keyFile) {
        // With the earlier names, a class that alternates between two rooms needs no third one.
        var names = kept?.alternativeNames ?? []
        for name in ["localhost", "127.0.0.1", host].map(GeneralName.init(host:))
        where !names.contains(name) {
          names.append(name)
        }
        kept = try Self.makeCertificate(for: names, in: folder)
      }
      let files = Register.CertificateFiles(
        chain: Paths.join(folder.path, Self.certificateFile),
        key: Paths.join(folder.path, Self.keyFile))
      try self.init(files, for: host)
      ownFiles = nil
      let hash = Crypto.SHA256.hash(data: try kept?.serializeAsPEM().derBytes ?? [])
      fingerprint = hash.prefix(8).map { String(0x100 + Int($0), radix: 16).dropFirst() }
        .joined(separator: " ")
    }

    private static func name() throws -> DistinguishedName {
      try DistinguishedName { CommonName("Orrery class") }
    }

    private static func makeCertificate(for hosts: [GeneralName], in folder: PrivateFolder) throws
      -> Certificate
    {
      let key = Certificate.PrivateKey(P256.Signing.PrivateKey())
      let certificate = try Certificate(
        version: .v3, serialNumber: Certificate.SerialNumber(), publicKey: key.publicKey,
        notValidBefore: Date() - day, notValidAfter: Date() + 365 * day, issuer: name(),
        subject: name(), signatureAlgorithm: .ecdsaWithSHA256,
        extensions: Certificate.Extensions {
          Critical(BasicConstraints.notCertificateAuthority)
          try ExtendedKeyUsage([.serverAuth])
          SubjectAlternativeNames(hosts)
        }, issuerPrivateKey: key)
      try folder.write(try key.serializeAsPEM().pemString, as: keyFile)
      try folder.write(try certificate.serializeAsPEM().pemString, as: certificateFile)
      return certificate
    }

    func securing(_ server: WebServer) throws -> some ServerChildChannel {
      try TLSChannel(server, tlsConfiguration: configuration)
    }

    static func handler(in pipeline: ChannelPipeline.SynchronousOperations) -> (any ChannelHandler)?
    {
      try? pipeline.handler(type: NIOSSLServerHandler.self)
    }
  }
#else
  /// Stands in for it in a build without the TLS libraries.
  struct ClassTLS: Sendable {
    let fingerprint: String?
    let warning: String?
    let ownFiles: Register.CertificateFiles?

    private static let problem: ClassProblem = ClassProblem(
      "HTTPS needs a build with the gateways; `Sources/run class --https` makes one")

    init(_ files: Register.CertificateFiles, for host: String) throws { throw Self.problem }
    init(keptIn folder: PrivateFolder, for host: String) throws { throw Self.problem }

    func securing(_ server: WebServer) throws -> WebServer { throw Self.problem }

    static func handler(in pipeline: ChannelPipeline.SynchronousOperations) -> (any ChannelHandler)?
    {
      nil
    }
  }
#endif
