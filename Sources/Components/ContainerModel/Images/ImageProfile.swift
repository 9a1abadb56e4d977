import Basics
import CKubeData
import KubeAPI

/// `images.json`, which `CKubeData/README.md` describes.
final class ImageLibrary: Sendable {
  static let shared: ImageLibrary = ImageLibrary()

  let commonFiles: FileTree
  let unlisted: [String]
  let ownedByRoot: [String]
  let utilities: Utilities
  let databaseClients: JSONValue
  private let profiles: LookupTable<String, ImageProfile>

  private init() {
    guard let data: JSONValue = try? JSONParser.parse(String(cString: kube_data_images())) else {
      preconditionFailure("images.json is not JSON")
    }
    var files: FileTree = FileTree()
    unlisted = data.words("unlisted")
    for path in data.words("directories") + unlisted { files.set(.directory, at: path) }
    var profiles: LookupTable<String, ImageProfile> = LookupTable()
    for entry in data.items("images") {
      let profile: ImageProfile = ImageProfile(entry, commonFiles: files)
      for name in entry.words("names") { profiles[name] = profile }
    }
    self.profiles = profiles
    commonFiles = files
    ownedByRoot = data.words("ownedByRoot")
    databaseClients = data["databaseClients"] ?? .null
    utilities = Utilities(
      harmless: data.words("harmless"), installers: data.words("installers"),
      writers: data.words("writers"), readers: data.words("readers"))
  }

  func profile(of image: String) -> ImageProfile? { profiles[Self.repository(of: image)] }

  /// `nginx` for `docker.io/library/nginx:1.27`.
  static func repository(of image: String) -> String {
    var name: Substring = Substring(
      image.utf8.prefix { $0 != UInt8(ascii: ":") && $0 != UInt8(ascii: "@") })
    for prefix in ["docker.io/", "library/"] where name.hasPrefix(prefix) {
      name.removeFirst(prefix.count)
    }
    return String(name)
  }
}

/// Well-known programs that the shell skips, grouped by their possible side effects.
struct Utilities: Sendable {
  let harmless: [String]
  let installers: [String]
  let writers: [String]
  let readers: [String]
}

final class ImageProfile: Sendable {
  let name: String
  let entrypoint: [String]
  let command: [String]
  let isBusyBox: Bool
  let isRoot: Bool
  let files: FileTree
  let unlisted: [String]
  let program: ImageProgram?
  private let absent: [String]
  private let absentFromAlpine: [String]

  fileprivate init(_ entry: JSONValue, commonFiles: FileTree) {
    name = entry.words("names").first ?? ""
    entrypoint = entry.strings("entrypoint")
    command = entry.strings("command")
    isBusyBox = entry.isTrue("busybox")
    isRoot = !entry.isTrue("nonRoot")
    unlisted = entry.words("unlisted")
    program = entry["program"].map(ImageProgram.init)
    absent = entry.words("lacks")
    absentFromAlpine = entry.words("alpineLacks")
    var files: FileTree = commonFiles
    for field in entry["files"]?.objectValue?.fields ?? [] {
      files.set(.file(File(field.value.stringValue)), at: field.key)
    }
    for path in entry.words("directories") { files.set(.directory, at: path) }
    self.files = files
  }

  func lacks(_ program: String, isAlpine: Bool) -> Bool {
    // A whole command line in one word is a common mistake.
    program.contains(" ") || (isAlpine && !isBusyBox ? absentFromAlpine : absent).contains(program)
  }
}

/// An image's main program.
final class ImageProgram: Sendable {
  let names: [String]
  let ports: [Int32]
  let usage: ResourceUsage
  let runFor: Span?
  let healthyFor: Span?
  let requestCPU: Span
  let portVariables: [String]
  private let entry: JSONValue

  fileprivate init(_ entry: JSONValue) {
    self.entry = entry
    names = entry.words("names")
    ports = entry.items("ports").compactMap(\.integerValue).map { Int32($0) }
    usage = ResourceUsage(metrics: entry)
    runFor = Arguments.duration(entry.string("runFor"))
    healthyFor = Arguments.duration(entry.string("healthyFor"))
    requestCPU = Arguments.duration(entry.string("requestCPU")) ?? .zero
    portVariables = entry.words("portVariables")
  }

  var isSteady: Bool { runFor == nil && healthyFor == nil }
  var arguments: [String] { entry.strings("arguments") }
  var foregroundArgument: String? { entry["foregroundArgument"]?.stringValue }
  var configuration: [String] { entry.words("configuration") }
  var creates: [String] { entry.words("creates") }
  var logs: [String] { entry.strings("logs") }
  var isOutputKnown: Bool { entry["logs"] != nil }
  var documentRoot: String? { entry["documentRoot"]?.stringValue }
  var folderStatus: Int { Int(entry["folderStatus"]?.integerValue ?? 200) }
  var body: String? { entry["body"]?.stringValue }
  var accessLog: String? { entry["accessLog"]?.stringValue }
  var mustWrite: (path: String, message: String)? {
    entry["mustWrite"].map { ($0.string("path"), $0.string("message")) }
  }
  var requiredVariables: (names: [String], message: String)? {
    entry["requires"].map { ($0.words("anyOf"), $0.string("message")) }
  }

  func isRun(by words: [String]) -> Bool {
    names.contains(words[0].baseName)
      && entry["subcommand"]?.stringValue.map(words.contains) ?? true
  }
}

extension JSONValue {
  /// A list that is written as words separated by spaces, in one string or several.
  fileprivate func words(_ key: String) -> [String] {
    ([string(key)] + strings(key)).flatMap { $0.split(separator: " ") }.map(String.init)
  }
}

extension String {
  /// Whether the name of an image, tag or program contains a marker word such as `nonexistent`.
  public var isMarkedAbsent: Bool {
    let words: [Substring] = split { !$0.isLetter }
    return words.indices.contains { start in
      Self.absenceMarks.contains { words[start...].starts(with: $0) }
    }
  }

  private static let absenceMarks: [[Substring]] = [
    ["does", "not", "exist"], ["nonexistent"], ["no", "such"], ["invalid"],
  ]
}
