import Basics
import ContainerModel
import KubeAPI
import Manifests

/// The values that a command, a request or a manifest gives to Secrets, whether or not they get stored.
struct GivenSecrets {
  private(set) var values: [SecretValue] = []
  /// The words of each `create secret` that takes a value from a file or from a shell's expansion.
  private(set) var indirectCommands: [[String]] = []
  private let origin: String

  private static let mostTypos: Int = 2

  init(origin: String) { self.origin = origin }

  init(_ step: LessonStep) {
    self.init(origin: "the step at line \(step.tree.place.line)")
    let body = step.tree[step.verb == "ssh" ? "run" : step.verb]?.json ?? .null
    let line = Figures().fill(body.stringValue ?? "")
    switch step.verb {
    case "kubectl": add(command: ShellWords.split(line))
    case "ssh": add(shellLine: line)
    case "request" where body.string("kind") == ResourceKind.secret.plural:
      add(secret: body["object"] ?? .null)
      add(patch: body["patch"]?["document"] ?? .null)
    default: add(manifestsIn: body)
    }
  }

  // MARK: Objects

  mutating func add(secret: JSONValue) {
    let isBootstrapToken = secret.string("type") == "bootstrap.kubernetes.io/token"
    for section in ["data", "stringData"] {
      // The other fields of such a token are settings.
      for field in secret[section]?.objectValue?.fields ?? []
      where !isBootstrapToken || field.key == "token-secret" {
        add(field.value, key: field.key, isEncoded: section == "data")
      }
    }
    // The last applied manifest may have an older value.
    add(manifestsIn: secret["metadata"]?["annotations"] ?? .null)
  }

  mutating func add(patch: JSONValue) {
    add(secret: patch)
    for operation in patch.arrayValue ?? [] {
      let path = operation.string("path").split(separator: "/").map(String.init)
      guard let section = path.first, ["data", "stringData"].contains(section),
        let value = operation["value"]
      else { continue }
      if path.count == 1 {
        add(secret: .object(JSONObject([(section, value)])))
      } else {
        add(value, key: "value", isEncoded: section == "data")
      }
    }
  }

  private mutating func add(_ value: JSONValue, key: String, isEncoded: Bool = false) {
    guard value != .null else { return }
    let text = value.stringValue ?? value.text()
    let decoded = isEncoded ? Base64.decode(text) : nil
    let bytes = decoded ?? Array(text.utf8)
    if !bytes.isEmpty { values.append(SecretValue(origin: origin, key: key, bytes: bytes)) }
  }

  /// Also looks into lists, and into texts that hold a manifest.
  mutating func add(manifestsIn json: JSONValue) {
    switch json {
    case .object where json.string("kind") == ResourceKind.secret.kind: add(secret: json)
    case .object(let object): for field in object.fields { add(manifestsIn: field.value) }
    case .array(let items): for item in items { add(manifestsIn: item) }
    case .string(let text) where text.contains(ResourceKind.secret.kind):
      for document in Self.documents(in: text) { add(manifestsIn: document) }
    default: break
    }
  }

  private static func documents(in text: String) -> [JSONValue] {
    let trees = try? YAMLTree.documents(text, file: "", repeatedKeys: .lastWins)
    return (trees ?? []).map(\.json).filter { $0.stringValue == nil }
  }

  // MARK: Commands

  mutating func add(shellLine text: String) {
    for call in ShellLine(text).calls {
      add(command: call.words.compactMap(\.self), hasExpansion: call.words.contains(nil))
      if let input = call.input { add(manifestsIn: .string(input)) }
    }
  }

  /// It needs no valid command, since one that kubectl refuses shows its values too.
  mutating func add(command words: [String], hasExpansion: Bool = false) {
    for (previous, word) in zip(words, words.dropFirst()) {
      add(manifestsIn: .string(word))
      if previous == "-c" || words[0] == "ssh" { add(shellLine: word) }
    }
    let kinds = words.map { $0.lowercased().prefix { $0 != "/" && $0 != "." } }
    if words.contains("patch"), kinds.contains("secret") || kinds.contains("secrets") {
      let patches = Self.values(of: "-p", in: words) + Self.values(of: "--patch", in: words)
      for patch in patches.flatMap(Self.documents) { add(patch: patch) }
    }
    guard let arguments = Self.argumentsOfCreation(in: words) else { return }
    for literal in Self.literals(in: arguments) {
      let (key, value) = literal.cut(at: "=") ?? ("--from-literal", literal)
      add(.string(value), key: key)
    }
    for flag in Self.flags(like: "--docker-password", orWith: "pass", in: arguments) {
      for password in Self.values(of: flag, in: arguments) { add(.string(password), key: flag) }
    }
    let files = ["--from-file", "--from-env-file", "--key"].flatMap {
      Self.values(of: $0, in: words)
    }
    if hasExpansion || !files.isEmpty { indirectCommands.append(words) }
  }

  /// What follows `create secret`, even if that is misspelt.
  private static func argumentsOfCreation(in words: [String]) -> [String]? {
    let rest = words.drop { !resembles($0, "create") }.dropFirst()
    let kind = rest.firstIndex { resembles($0, "secret") || ["configmap", "cm"].contains($0) }
    guard let kind, resembles(rest[kind], "secret") else { return nil }
    return Array(rest[kind...].dropFirst())
  }

  /// Each `KEY=VALUE`, even if its flag is misspelt or forgotten.
  private static func literals(in words: [String]) -> [String] {
    let bare = zip(words, words.dropFirst()).filter { previous, word in
      let belongsToFlag = previous.hasPrefix("-") && !previous.contains("=")
      return !belongsToFlag && !word.hasPrefix("-") && word.contains("=")
    }
    let flags = flags(like: "--from-literal", orWith: "lit", in: words)
    return flags.flatMap { values(of: $0, in: words) } + bare.map(\.1)
  }

  private static func flags(like flag: String, orWith stem: String, in words: [String]) -> [String]
  {
    let names = words.filter { $0.hasPrefix("-") }.map { String($0.prefix { $0 != "=" }) }
    return names.filter { resembles($0, flag) || $0.contains(stem) }.unique
  }

  private static func resembles(_ word: String, _ meant: String) -> Bool {
    abs(word.count - meant.count) <= mostTypos && word.editDistance(to: meant) <= mostTypos
  }

  private static func values(of flag: String, in words: [String]) -> [String] {
    zip([""] + words, words).compactMap { previous, word in
      if previous == flag { return word }
      guard word != flag, word.hasPrefix(flag) else { return nil }
      return String(word.dropFirst(flag.count).trimmingPrefix("="))
    }
  }
}
