import ContainerModel
import Basics

/// The simulated image registries. Every image exists, with a size derived from its name, except in
/// these cases.
///
/// A registry host that ends in `.invalid` does not resolve. A repository whose name has the word
/// `does-not-exist`, `nonexistent`, `no-such` or `invalid` gets Docker Hub's error for a private or
/// missing repository. A tag that contains one of these words is not found, nor is the tag `404` of
/// a one-word name. Misspelt official images and their impossible tags (`OfficialImages`) fail in
/// the same ways, as do the unreleased versions of an image that has a profile.
public enum ImageCatalogue {
  private static let hub = "docker.io/"

  /// The approximate compressed sizes of popular images, in bytes.
  private static let sizes: [(name: String, bytes: Int64)] = [
    ("pause", 320_448), ("busybox", 2_211_200), ("alpine", 3_800_738), ("hello-world", 10_072),
    ("nginx", 72_404_038), ("httpd", 58_985_174), ("redis", 45_006_722),
    ("memcached", 34_911_244), ("postgres", 157_140_268), ("mysql", 236_213_412),
    ("mariadb", 116_420_511), ("mongo", 282_117_846), ("node", 386_205_118),
    ("python", 369_218_004), ("golang", 311_040_220), ("ubuntu", 29_754_290),
    ("debian", 49_278_201), ("rabbitmq", 99_214_660), ("coredns", 22_384_805),
    ("kube-proxy", 25_779_421), ("agnhost", 53_621_675), ("perl", 350_881_129),
    ("traefik", 53_411_902), ("grafana", 161_722_380), ("prometheus", 121_240_337),
  ]

  private static let slash: UInt8 = UInt8(ascii: "/")
  private static let colon: UInt8 = UInt8(ascii: ":")
  private static let at: UInt8 = UInt8(ascii: "@")

  /// `nginx` becomes `docker.io/library/nginx:latest`: the reference the runtime works with.
  public static func normalized(_ image: String) -> String {
    let first: Substring.UTF8View = image.utf8.prefix { $0 != slash }
    let hasHost: Bool =
      first.endIndex < image.endIndex
      && (first.contains(UInt8(ascii: ".")) || first.contains(colon)
        || first.elementsEqual("localhost".utf8))
    var name: String = hasHost ? image : hub + image
    let path: Substring.UTF8View = name.utf8.dropFirst(hub.utf8.count)
    if name.hasPrefix(hub), !path.contains(slash) { name = hub + "library/" + Substring(path) }
    return tag(of: name) == nil && !name.utf8.contains(at) ? name + ":latest" : name
  }

  /// The tag, such as `latest` in `nginx:latest`; nil if there is none.
  static func tag(of image: String) -> String? {
    let last: Substring.UTF8View = image.utf8[
      (image.utf8.lastIndex(of: slash) ?? image.startIndex)...]
    guard let start: String.Index = last.lastIndex(of: colon), !last.contains(at) else {
      return nil
    }
    return String(last[start...].dropFirst())
  }

  /// The reference without tag and digest.
  package static func repository(of image: String) -> String {
    var name = String(image.prefix { $0 != "@" })
    if let tag = tag(of: name) { name.removeLast(tag.count + 1) }
    return name
  }

  /// The last part of the repository: `nginx`.
  static func baseName(of image: String) -> String {
    let repository = repository(of: image)
    return String(repository.split(separator: "/").last ?? "")
  }

  /// The name of one of Docker's official images; empty for all other repositories.
  private static func officialName(of repository: String) -> String {
    let library = hub + "library/"
    return repository.hasPrefix(library) ? String(repository.dropFirst(library.count)) : ""
  }

  /// The name or UID of the user that the image runs as; nil if unknown.
  static func user(of image: String) -> String? {
    OfficialImages.user(of: officialName(of: repository(of: normalized(image))))
      ?? ImageProfile.user(of: image)
  }

  /// Returns the image or its pull error. The messages are those of containerd 2.2's transfer
  /// service (`core/transfer/local/pull.go`, `core/remotes/docker/resolver.go`).
  public static func resolve(_ image: String, profiles: [ImageProfile] = []) -> Result<
    ImageInfo, CRIError
  > {
    let reference = normalized(image)
    let repository = repository(of: reference)
    let host = String(reference.prefix { $0 != "/" })
    let unresolved =
      "failed to pull and unpack image \"\(reference)\": failed to resolve image: "
    let official = officialName(of: repository)
    if host.hasSuffix(".invalid") {
      let url = "https://\(host)/v2/\(repository.dropFirst(host.count + 1))/manifests/"
      return .failure(
        CRIError(
          unresolved + "failed to do request: Head \"\(url)\(tag(of: reference) ?? "latest")\": "
            + "dial tcp: lookup \(host): no such host"))
    }
    let isFailing = repository.isMarkedAbsent
    if isFailing || OfficialImages.isMisspelt(official) {
      return .failure(
        CRIError(
          unresolved + "pull access denied, repository does not exist or may require authorization"
            + ": server message: insufficient_scope: authorization failed"))
    }
    if let tag = tag(of: reference),
      !isTag(tag, of: official) || !ImageProfile.hasTag(tag, image: image, custom: profiles)
    {
      return .failure(CRIError(code: "NotFound", unresolved + "\(reference): not found"))
    }
    // A reference may name the digest itself.
    let digest =
      reference.firstIndex(of: "@").map { String(reference[$0...]) }
      ?? "@sha256:" + Hexadecimal.text(Hexadecimal.hash(reference))
    return .success(
      ImageInfo(
        reference: reference, repoDigest: repository + digest,
        sizeBytes: size(of: reference)))
  }

  private static func isTag(_ tag: String, of official: String) -> Bool {
    if tag.isMarkedAbsent { return false }
    return OfficialImages.isTag(tag, of: official)
  }

  /// Known images have their listed size, or a third of it for `alpine` and `slim` tags. Others get
  /// 5 to 155 MB from a stable hash.
  private static func size(of reference: String) -> Int64 {
    let base = baseName(of: reference)
    let known = sizes.first { $0.name == base }?.bytes
    let bytes = known ?? 5_000_000 + Int64(Hexadecimal.hash(base) % 150_000_000)
    let tag = tag(of: reference) ?? ""
    let isSmall = tag.contains("alpine") || tag.contains("slim")
    return isSmall ? bytes * 3 / 10 : bytes
  }
}
