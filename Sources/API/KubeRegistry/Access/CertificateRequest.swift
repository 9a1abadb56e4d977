import KubeAPI

/// The PKCS #10 request in a CertificateSigningRequest.
package struct CertificateRequest: Sendable {
  private let der: [UInt8]

  package init(in object: APIObject) {
    let encoded = object.fields["spec"]?.string("request") ?? ""
    let pem = String(decoding: Base64.decode(encoded) ?? [], as: UTF8.self)
    let body = pem.split(whereSeparator: \.isNewline).filter { $0.first != "-" }
    der = Base64.decode(body.joined()) ?? []
  }

  package var organizations: [String] { subjectAttributes(10) }

  package var hasAlternativeNames: Bool { der.contains([6, 3, 0x55, 0x1d, 0x11]) }

  /// - Parameter type: the last number of the attribute's OID, 2.5.4.N.
  package func subjectAttributes(_ type: UInt8) -> [String] {
    // In DER, an OID is followed by its value's tag, length and bytes.
    der.ranges(of: [6, 3, 0x55, 4, type]).map { range in
      let rest = der[range.upperBound...].dropFirst()
      return String(decoding: rest.dropFirst().prefix(Int(rest.first ?? 0) & 0x7f), as: UTF8.self)
    }
  }
}
