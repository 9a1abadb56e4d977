import Basics
import KubeAPI
import KubeRegistry

/// `describe csr`.
extension DescriptionText {
  mutating func signingRequest(_ object: APIObject) {
    let (spec, status) = (object.fields["spec"] ?? .null, object.fields["status"] ?? .null)
    field("Name", object.key.name)
    field("Labels", object.metadata.labels.inOneLine)
    field("Annotations", object.metadata.annotations.inOneLine)
    field("CreationTimestamp", object.metadata.creationTimestamp.rfc1123Z)
    field("Requesting User", spec.string("username"))
    field("Signer", spec.string("signerName"))
    if let seconds = spec["expirationSeconds"]?.integerValue {
      field("Requested Duration", Span.seconds(Int(Int32(clamping: seconds))).humanDuration)
    }
    let types = status.items("conditions").map { $0.string("type") }
    let states =
      [["Denied", "Approved"].first(where: types.contains) ?? "Pending"]
      + types.filter { $0 == "Failed" }
      + (status["certificate"] == nil ? [] : ["Issued"])
    field("Status", states.joined(separator: ","))
    let request = CertificateRequest(in: object)
    line(0, "Subject:")
    for (title, type) in Self.subjectParts {
      let values = request.subjectAttributes(type)
      guard !values.isEmpty || [3, 5].contains(type) else { continue }
      line(0, "\t\(title):\t" + values.joined(separator: "\n\t\t"))
    }
    if request.hasAlternativeNames {
      field("Subject Alternative Names", "<not simulated>")
    }
  }

  /// With the last number of each one's OID, 2.5.4.N.
  private static let subjectParts: [(title: String, type: UInt8)] = [
    ("Common Name", 3), ("Serial Number", 5), ("Organization", 10), ("Organizational Unit", 11),
    ("Country", 6), ("Locality", 7), ("Province", 8), ("StreetAddress", 9), ("PostalCode", 17),
  ]
}
