import KubeAPI

/// `describe` for ConfigMaps and Secrets.
extension DescriptionText {
  mutating func configMap(_ map: ConfigMap) {
    metadataHeader(map.metadata, isNamespaced: true)
    block("Data")
    for entry in map.data.entries {
      line(0, "\(entry.key):\n----\n\(entry.value)\n")
    }
    block("BinaryData")
    for entry in map.binaryData.entries {
      line(0, "\(entry.key): \(Self.size(entry.value)) bytes")
    }
    line(0, "")
  }

  /// Shows only the sizes of a Secret's values, except for a service account token.
  mutating func secret(_ secret: Secret) {
    metadataHeader(secret.metadata, isNamespaced: true)
    line(0, "")
    field("Type", secret.type)
    block("Data")
    let isToken = secret.type == "kubernetes.io/service-account-token"
    for entry in secret.data.entries {
      if isToken, entry.key == "token", let bytes = Base64.decode(entry.value) {
        field(entry.key, String(decoding: bytes, as: UTF8.self))
      } else {
        field(entry.key, "\(Self.size(entry.value)) bytes")
      }
    }
  }

  private mutating func block(_ title: String) { line(0, "\n\(title)\n====") }

  private static func size(_ base64: String) -> Int { Base64.decode(base64)?.count ?? 0 }
}
