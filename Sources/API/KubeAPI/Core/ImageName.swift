/// The syntax of an image reference, `registry:5000/path/name:tag@digest`
/// (`distribution/reference`).
public enum ImageName {
  /// Whether `text` is a valid reference. The registry must be a host name, and the repository
  /// lowercase.
  public static func isWellFormed(_ text: String) -> Bool {
    let halves = split(text[...], "@", most: 2)
    guard halves.count == 1 || isDigest(halves[1]) else { return false }
    var parts = split(halves[0], "/")
    // A colon after the last slash starts a tag; an earlier one starts a port.
    let tagged = split(parts.removeLast(), ":", most: 2)
    guard tagged.count == 1 || isTag(tagged[1]) else { return false }
    parts.append(tagged[0])
    if let host = parts.first, parts.count > 1, isHost(host) { parts.removeFirst() }
    return parts.allSatisfy(isComponent)
  }

  /// Why the kubelet would refuse to pull `image`; nil if the name is valid
  /// (`pkg/util/parsers/parsers.go`). This checks more than the syntax.
  public static func problem(_ image: String) -> String? {
    if image.utf8.count == 64, image.utf8.allSatisfy({ isHexadecimal($0) && isLower($0) }) {
      return "invalid repository name (\(image)), cannot specify 64-byte hexadecimal strings"
    }
    let (registry, rest) = splitRegistry(image)
    let repository = String(rest.prefix { $0 != ":" })
    if repository.lowercased() != repository {
      return "invalid reference format: repository name (\(repository)) must be lowercase"
    }
    guard isWellFormed(registry + "/" + rest) else { return "invalid reference format" }
    let halves = split(rest[...], "@", most: 2)
    if halves.count > 1, let problem = digestProblem(halves[1]) { return problem }
    return split(halves[0], ":")[0].utf8.count > 255
      ? "repository name must not be more than 255 characters" : nil
  }

  /// The error in a well-formed digest (`opencontainers/go-digest`).
  private static func digestProblem(_ text: Substring) -> String? {
    let parts = split(text, ":")
    guard let digits = ["sha256": 64, "sha384": 96, "sha512": 128][String(parts[0])] else {
      return "unsupported digest algorithm"
    }
    if parts[1].count != digits { return "invalid checksum digest length" }
    return parts[1].utf8.allSatisfy(isLower) ? nil : "invalid checksum digest format"
  }

  /// Splits off the registry, which defaults to Docker Hub.
  private static func splitRegistry(_ image: String) -> (registry: String, rest: String) {
    let hub = "docker.io"
    let first = String(image.prefix { $0 != "/" })
    guard first.count < image.count else { return (hub, "library/" + image) }
    let isHost =
      first == "localhost" || first.contains(".") || first.contains(":")
      || first.lowercased() != first
    let isHub = !isHost || first == hub || first == "index.docker.io"
    let rest = isHost ? String(image.dropFirst(first.count + 1)) : image
    return (isHub ? hub : first, isHub && !rest.contains("/") ? "library/" + rest : rest)
  }

  private static func split(
    _ text: Substring, _ sign: Character, most: Int = .max
  ) -> [Substring] {
    text.split(separator: sign, maxSplits: most - 1, omittingEmptySubsequences: false)
  }

  /// Lower-case letters and digits, with one of `.`, `_`, `__` or any number of `-` between them.
  private static func isComponent(_ text: Substring) -> Bool {
    guard let first = text.utf8.first, let last = text.utf8.last, isLower(first), isLower(last)
    else { return false }
    return text.utf8.split(omittingEmptySubsequences: true, whereSeparator: isLower).allSatisfy {
      let sign = Substring($0)
      return [".", "_", "__"].contains(sign) || sign.utf8.allSatisfy { $0 == UInt8(ascii: "-") }
    }
  }

  /// A domain name or an IPv6 address in brackets, and maybe a port.
  private static func isHost(_ text: Substring) -> Bool {
    let port: Substring
    if text.hasPrefix("[") {
      guard let end = text.firstIndex(of: "]") else { return false }
      let address = text[..<end].dropFirst()
      guard !address.isEmpty,
        address.utf8.allSatisfy({ isHexadecimal($0) || $0 == UInt8(ascii: ":") })
      else { return false }
      port = text[end...].dropFirst()
    } else {
      let end = text.firstIndex(of: ":") ?? text.endIndex
      guard split(text[..<end], ".").allSatisfy(isLabel) else { return false }
      port = text[end...]
    }
    return port.isEmpty
      || port.hasPrefix(":") && port.utf8.count > 1 && port.utf8.dropFirst().allSatisfy(isDigit)
  }

  private static func isLabel(_ text: Substring) -> Bool {
    guard let first = text.utf8.first, let last = text.utf8.last else { return false }
    return isAlphanumeric(first) && isAlphanumeric(last)
      && text.utf8.allSatisfy { isAlphanumeric($0) || $0 == UInt8(ascii: "-") }
  }

  private static func isTag(_ text: Substring) -> Bool {
    func isWord(_ byte: UInt8) -> Bool { isAlphanumeric(byte) || byte == UInt8(ascii: "_") }
    guard let first = text.utf8.first, isWord(first), text.utf8.count <= 128 else { return false }
    return text.utf8.allSatisfy {
      isWord($0) || $0 == UInt8(ascii: ".") || $0 == UInt8(ascii: "-")
    }
  }

  /// An algorithm such as `sha256`, a colon and at least 32 hexadecimal digits. The algorithm's
  /// parts are joined by single separators.
  private static func isDigest(_ text: Substring) -> Bool {
    let parts = split(text, ":")
    guard parts.count == 2, parts[1].utf8.count >= 32, parts[1].utf8.allSatisfy(isHexadecimal)
    else { return false }
    return parts[0].split(omittingEmptySubsequences: false, whereSeparator: "-_+.".contains)
      .allSatisfy { part in
        guard let first = part.utf8.first else { return false }
        return isAlphanumeric(first) && !isDigit(first) && part.utf8.allSatisfy(isAlphanumeric)
      }
  }

  private static func isDigit(_ byte: UInt8) -> Bool {
    (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
  }
  private static func isLower(_ byte: UInt8) -> Bool {
    isDigit(byte) || (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte)
  }
  private static func isAlphanumeric(_ byte: UInt8) -> Bool {
    isLower(byte) || (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(byte)
  }
  private static func isHexadecimal(_ byte: UInt8) -> Bool {
    isDigit(byte) || (UInt8(ascii: "a")...UInt8(ascii: "f")).contains(byte)
      || (UInt8(ascii: "A")...UInt8(ascii: "F")).contains(byte)
  }
}
