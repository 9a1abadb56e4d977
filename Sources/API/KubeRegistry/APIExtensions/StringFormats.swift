import Basics
import KubeAPI
import Patterns

extension String {
  /// Whether it has this OpenAPI `format`. Formats that are not listed here accept any text.
  func hasFormat(_ format: String) -> Bool {
    func matches(_ pattern: String) -> Bool {
      (try? Pattern(go: pattern))?.occurs(in: self) ?? true
    }
    return switch format {
    case "date-time", "datetime": Timestamp(rfc3339: uppercased()) != nil
    case "date": Timestamp(rfc3339: self + "T00:00:00Z") != nil
    case "duration": Span(goDuration: self) != nil || matches(#"\d+\s*[A-Za-zµ]+"#)
    case "ipv4": IPv4.parse(self[...]) != nil
    case "ipv6": IPAddress.isIPv6(self)
    case "cidr": CIDR(self) != nil || IPAddress.rangeProblem(self) == nil
    case "hostname": NameRules.dns1123Subdomain(lowercased()).isEmpty
    case "k8s-long-name": NameRules.dns1123Subdomain(self).isEmpty
    case "k8s-short-name": NameRules.dns1123Label(self).isEmpty
    case "byte": utf8.count % 4 == 0 && matches("^[A-Za-z0-9+/]*={0,2}$")
    case "email": matches(#"[^@\s]@[^@\s]+$"#)
    case "uri": matches("(?i)^(/|[a-z][-+.a-z0-9]*:)")
    case "uuid": matches(#"(?i)^[\da-f]{8}(-?[\da-f]{4}){3}-?[\da-f]{12}$"#)
    default: true
    }
  }
}
