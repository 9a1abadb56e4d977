import KubeAPI

/// Validates IP addresses.
enum IPAddress {
  static let problem = "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)"

  /// The error if an endpoint may not use this address, or nil (`ValidateEndpointIP`).
  static func endpointProblem(_ address: UInt32) -> String? {
    if address == 0 { return "may not be unspecified (0.0.0.0)" }
    if address >> 24 == 127 { return "may not be in the loopback range (127.0.0.0/8, ::1/128)" }
    if address >> 16 == 169 << 8 | 254 {
      return "may not be in the link-local range (169.254.0.0/16, fe80::/10)"
    }
    if address >> 8 == 224 << 16 {
      return "may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)"
    }
    return nil
  }

  /// The error if `text` is not a valid CIDR range, or nil.
  static func rangeProblem(_ text: String) -> String? {
    let parts = text.split(separator: "/", omittingEmptySubsequences: false)
    let number = parts.first.flatMap(IPv4.parse)
    guard parts.count == 2, let length = Int(parts[1]), number != nil || isIPv6(String(parts[0])),
      (0...(number == nil ? 128 : 32)).contains(length)
    else { return "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)" }
    let rest = number.map { $0 << length } ?? 0
    return rest == 0 ? nil : "must not have bits set beyond the prefix length"
  }

  static func isValid(_ text: String) -> Bool { IPv4.parse(text[...]) != nil || isIPv6(text) }

  static func isIPv6(_ text: String) -> Bool {
    guard text.utf8.contains(UInt8(ascii: ":")) else { return false }
    let halves = text.split(separator: "::", omittingEmptySubsequences: false)
    guard halves.count <= 2 else { return false }
    var groups = 0
    for half in halves where !half.isEmpty {
      let parts = half.split(separator: ":", omittingEmptySubsequences: false)
      for (index, part) in parts.enumerated() {
        if index == parts.count - 1, part.contains(".") {
          guard IPv4.parse(part) != nil else { return false }
          groups += 2
          continue
        }
        guard (1...4).contains(part.count), part.allSatisfy(\.isHexDigit) else { return false }
        groups += 1
      }
    }
    return halves.count == 2 ? groups < 8 : groups == 8
  }
}
