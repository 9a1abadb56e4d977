/// The kubelet's validation of an image name before a pull (`pkg/util/parsers/parsers.go`), with
/// the grammar and error messages of `distribution/reference`.
enum ImageName {
  private static let malformed = "invalid reference format"

  /// The validation error for `image`; nil if the name is valid.
  static func problem(_ image: String) -> String? {
    if image.utf8.count == 64, image.allSatisfy({ isHexadecimal($0) && !$0.isUppercase }) {
      return "invalid repository name (\(image)), cannot specify 64-byte hexadecimal strings"
    }
    let (registry, rest) = split(image)
    let repository = String(rest.prefix { $0 != ":" })
    if repository.lowercased() != repository {
      return "\(malformed): repository name (\(repository)) must be lowercase"
    }
    let parts = rest.split(separator: "@", maxSplits: 1, omittingEmptySubsequences: false)
    let name = parts[0].split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
    let path = name[0].split(separator: "/", omittingEmptySubsequences: false)
    guard isHost(registry) || isPathComponent(registry[...]), path.allSatisfy(isPathComponent),
      name.count == 1 || isTag(name[1])
    else { return malformed }
    if parts.count > 1, let problem = digestProblem(parts[1]) { return problem }
    return name[0].utf8.count > 255
      ? "repository name must not be more than 255 characters" : nil
  }

  /// Splits off the registry, which defaults to Docker Hub.
  private static func split(_ image: String) -> (registry: String, rest: String) {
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

  /// A host name or IP address, with an optional port.
  private static func isHost(_ text: String) -> Bool {
    // IPv6 addresses are accepted without validation.
    if text.hasPrefix("[") { return true }
    let name = text.prefix { $0 != ":" }
    let port = text.dropFirst(name.count)
    guard port.isEmpty || port.count > 1 && port.dropFirst().allSatisfy(isDigit) else {
      return false
    }
    return name.split(separator: ".", omittingEmptySubsequences: false).allSatisfy { label in
      !label.isEmpty && label.first != "-" && label.last != "-"
        && label.allSatisfy { isLetter($0) || isDigit($0) || $0 == "-" }
    }
  }

  /// Lowercase letters and digits, separated by one dot, one or two underscores, or any number of
  /// dashes.
  private static func isPathComponent(_ text: Substring) -> Bool {
    func isWord(_ character: Character) -> Bool {
      isDigit(character) || isLetter(character) && character.isLowercase
    }
    guard let first = text.first, let last = text.last, isWord(first), isWord(last) else {
      return false
    }
    return text.split(whereSeparator: isWord).allSatisfy { between in
      between == "." || between == "_" || between == "__" || between.allSatisfy { $0 == "-" }
    }
  }

  private static func isTag(_ text: Substring) -> Bool {
    guard let first = text.first, first != ".", first != "-", text.utf8.count <= 128 else {
      return false
    }
    return text.allSatisfy {
      isLetter($0) || isDigit($0) || $0 == "_" || $0 == "." || $0 == "-"
    }
  }

  /// The validation error for the digest after the `@` (`opencontainers/go-digest`).
  private static func digestProblem(_ text: Substring) -> String? {
    let parts = text.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
    guard parts.count == 2, let first = parts[0].first, isLetter(first),
      parts[1].count >= 32, parts[1].allSatisfy(isHexadecimal)
    else { return malformed }
    guard let digits = ["sha256": 64, "sha384": 96, "sha512": 128][String(parts[0])] else {
      return "unsupported digest algorithm"
    }
    if parts[1].count != digits { return "invalid checksum digest length" }
    return parts[1].contains(where: \.isUppercase) ? "invalid checksum digest format" : nil
  }

  // Matches ASCII only, unlike the Unicode-aware properties of `Character`.
  private static func isLetter(_ character: Character) -> Bool {
    character.isASCII && character.isLetter
  }
  private static func isDigit(_ character: Character) -> Bool {
    character.isASCII && character.isNumber
  }
  private static func isHexadecimal(_ character: Character) -> Bool {
    character.isASCII && character.isHexDigit
  }
}
