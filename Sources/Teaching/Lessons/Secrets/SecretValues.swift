import Basics
import Branching
import ContainerModel
import ContainerModel
import Engine
import Inspection
import KubeAPI

/// The values of all Secrets of a run, from its commands and from what it has stored.
struct SecretValues: Sendable {
  private(set) var all: [SecretValue] = []
  /// Of the Secrets that were stored.
  private(set) var names: Set<String> = []
  /// The names, images and keys of the cluster, which are on the screen anyway.
  private var publicWords: Set<String> = []

  private static let shortestDistinct: Int = 4
  private static let longestPort: Int = 5
  private static let namedKinds: [ResourceKind] = [
    .namespace, .node, .pod, .deployment, .statefulSet, .service, .serviceAccount, .configMap,
    .secret,
  ]
  private static let usualWords: Set<String> = [
    "true", "false", "null", "none", "name", "kind", "data", "value", "password", "generic",
    "ready",
  ]

  init() {}

  /// - Parameter world: has the words that are on the screen anyway.
  init(_ sources: SecretSources, shownIn world: World) {
    for file in sources.files + sources.inputs.flatMap(Self.deliveredFiles) {
      var written = GivenSecrets(origin: "the file " + file.name)
      written.add(manifestsIn: .string(file.text))
      add(written.values)
    }
    var given = GivenSecrets(origin: "a command")
    for words in sources.commands { given.add(command: words) }
    for recorded in sources.inputs {
      switch recorded.input {
      case .ssh(let login): given.add(shellLine: login.command)
      case .terminal: if let line = recorded.action { given.add(shellLine: line) }
      case .request(let request) where request.kind == .secret:
        given.add(command: recorded.command?.words ?? [])
        if case .object(let object)? = request.body { given.add(secret: object.json()) }
        if case .patch(let patch)? = request.body { given.add(patch: patch.document) }
      case .files(let delivery): add(delivery.searches.filter(\.isSecret).flatMap(Self.values))
      default: break
      }
    }
    add(given.values)
    for secret in sources.stored { add(stored: secret) }
    notePublicWords(in: world)
  }

  private static func values(in result: SearchResult) -> [SecretValue] {
    guard result.use != .counted else { return [] }
    return result.lines.split(separator: "\n").map {
      SecretValue(origin: "the file " + result.path, key: "a line", bytes: Array($0.utf8))
    }
  }

  private static func deliveredFiles(in recorded: Timeline.Recorded) -> [GivenFile] {
    guard case .files(let delivery) = recorded.input else { return [] }
    return delivery.updates.compactMap(GivenFile.init)
  }

  mutating func add(_ values: [SecretValue]) {
    for value in values {
      all.removeAll { $0.key == value.key && $0.bytes == value.bytes }
      all.append(value)
    }
  }

  mutating func collect(from world: World) {
    for secret in world.objects(.secret) {
      let states = [secret] + world.revisions(of: secret.reference).compactMap(\.object)
      for state in states { add(stored: state) }
    }
    notePublicWords(in: world)
  }

  private mutating func add(stored secret: APIObject) {
    var stored = GivenSecrets(origin: "the Secret " + secret.key.text)
    stored.add(secret: secret.json())
    add(stored.values)
    names.insert(secret.key.name)
  }

  private mutating func notePublicWords(in world: World) {
    guard !all.isEmpty else { return }
    for object in Self.namedKinds.flatMap(world.objects) {
      let images = object.pod?.spec.containers.map(\.image) ?? []
      let labels = object.metadata.labels.entries.map(\.value)
      for name in [object.key.name, object.kind.singular, object.kind.kind] + images + labels {
        publicWords.formUnion([name] + name.split { "-/:".contains($0) }.map(String.init))
      }
    }
    publicWords.formUnion(all.map(\.key))
  }

  func filter(_ isKept: (SecretValue) -> Bool) -> SecretValues {
    var kept = self
    kept.all = all.filter(isKept)
    return kept
  }

  /// Whether the same word also stands for other things, as `postgres` or `5432` does. To replace it
  /// everywhere would break commands, and would give it away.
  func isOrdinary(_ part: String) -> Bool {
    let word = String(String.UnicodeScalarView(BareText(part).scalars))
    let isSmallNumber = word.count <= Self.longestPort && word.allSatisfy(\.isNumber)
    return word.count < Self.shortestDistinct || isSmallNumber || isPublic(word)
  }

  /// Whether a screen may have the word anyway.
  func isPublic(_ word: String) -> Bool {
    publicWords.contains(word) || Self.usualWords.contains(word)
  }
}
