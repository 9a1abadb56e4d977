import ArgumentParser
import Engine
import FileAccess
import KubeAPI
import Manifests
import Scenarios
import Session

/// The flags that say how manifests on the command line are read.
struct ManifestOptions: ParsableArguments {
  @Option(name: .shortAndLong, help: "The namespace for the manifests; created if it is missing.")
  var namespace: String?
  @Flag(name: [.customShort("R"), .long], help: "Read the subdirectories of a directory too.")
  var recursive: Bool = false

  mutating func validate() throws {
    guard let namespace, namespace.wholeMatch(of: /[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?/) == nil
    else { return }
    throw ValidationError(
      "--namespace \(namespace): expected at most 63 lower-case letters, digits and hyphens")
  }
}

/// What a command's file arguments hold: one scenario, manifests to apply, or a scenario and then those.
struct InputFiles {
  private(set) var scenario: Scenario = Scenario(name: "manifests")
  /// Every file that the run uses, which no output may replace.
  private(set) var paths: [String]
  /// Nil for manifests and recordings.
  private(set) var source: ScenarioSource?
  /// How many of the scenario's last steps apply the manifests.
  private(set) var manifestSteps: Int = 0
  /// Whether manifests follow a scenario.
  private(set) var isChange: Bool = false
  /// Whether the files, or the flags, say whether the components take turns.
  private var definesTurns: Bool
  /// The files of the given folders that are not manifests.
  private var skipped: [String] = []
  /// A sentence for each object that a folder defines twice.
  private var repeats: [String] = []

  private static let mostNamedFiles: Int = 5

  /// What the user should be told about the files and the components' flags.
  var notices: [String] {
    skipNotices + repeats.prefix(Self.mostNamedFiles)
      + scenario.cluster.flags.flatMap(\.unsimulated).map { "not simulated: " + $0 }
  }

  /// Whether the components take turns if the cluster is shown in a dashboard.
  var takesTurnsOnScreen: Bool {
    definesTurns ? scenario.cluster.takesTurns : scenario.cluster.isSmall
  }

  private var skipNotices: [String] {
    guard !skipped.isEmpty else { return [] }
    let named = skipped.prefix(Self.mostNamedFiles)
    let rest = skipped.count > named.count ? " and \(skipped.count - named.count) more" : ""
    let reason = skipped.count == 1 ? "not a Kubernetes manifest" : "not Kubernetes manifests"
    return ["skipped \(named.joined(separator: ", "))\(rest): \(reason)"]
  }

  private static func repeats(among documents: [ManifestDocument]) -> [String] {
    var places: [ObjectReference: SourceLocation] = [:]
    return documents.filter { $0.refusal == nil && !$0.object.key.name.isEmpty }.compactMap {
      var key = $0.object.key
      if key.namespace == "default" { key = ObjectKey(name: key.name) }
      let earlier = places.updateValue($0.location, forKey: ObjectReference($0.object.kind, key))
      guard let earlier else { return nil }
      return "\($0.object.kind.kind) \(key.name) is defined twice, in \(earlier.file) and "
        + "\($0.location.file); the later one counts"
    }
  }

  /// Reads the files, or exits with code 2.
  ///
  /// - Parameters:
  ///   - fallback: the manifests to apply if there are no arguments.
  ///   - asksFirst: whether a scenario needs the user's consent to use files outside its folder.
  init(
    _ arguments: [String], cluster: ClusterOptions, options: ManifestOptions? = nil,
    fallback: [ManifestDocument] = [], asksFirst: Bool = false
  ) {
    paths = arguments
    definesTurns = cluster.turns != nil
    var reading = ""
    do throws(ManifestProblem) {
      var files: [[ManifestDocument]] = arguments.isEmpty ? [fallback] : []
      var registry: ResourceRegistry = ResourceRegistry()
      for path in arguments {
        reading = path
        switch try read(
          path, isFirst: path == arguments[0], arguments.count == 1 ? options?.namespace : nil,
          options, registry)
        {
        case .manifests(let documents):
          files.append(documents)
          registry.register(documents)
        case .scenario(let trees, let bytes):
          scenario = try ScenarioReader.read(trees, file: path) { uses in
            Console.disclose(uses, asksFirst: asksFirst)
            paths += uses.map(\.path)
          }
          definesTurns = true
          isChange = arguments.count > 1
          guard !isChange || !scenario.isRecording else {
            throw ManifestProblem(SourceLocation(file: path), "a recording takes no other files")
          }
          if !scenario.isRecording, !isChange { source = ScenarioSource(path: path, bytes: bytes) }
        }
      }
      // Objects of unknown kinds are fatal only if there are no other objects.
      let refusals: [ManifestProblem] = files.joined().compactMap(\.refusal)
      if let first = refusals.first, refusals.count == files.joined().count { throw first }
      // The fallback has a name, but no file.
      if !arguments.isEmpty { paths += Set(files.joined().map(\.location.file)) }
      files = try ManifestImport.prepare(files, namespace: options?.namespace)
      manifestSteps = files.count
      scenario.steps += zip(files, arguments.dropFirst(isChange ? 1 : 0) + ["demo"]).map {
        ScenarioStep(.apply($0, exitCode: 0), source: $1)
      }
    } catch {
      guard case .unrendered(let rendering) = error.kind else {
        Failure.badInput(error.description)
      }
      let typed = CommandLine.arguments.dropFirst().map { $0 == reading ? "-" : $0 }
      // A class keeps copies of its files, so it cannot start from a pipe.
      let advice = options == nil ? rendering.adviceForFile : rendering.advice(arguments: typed)
      Failure.badInput("\(error.location): \(advice)")
    }
    scenario.cluster = cluster.applied(to: scenario.cluster)
  }

  private enum Contents {
    case manifests([ManifestDocument])
    case scenario([YAMLTree], bytes: [UInt8])
  }

  private mutating func read(
    _ path: String, isFirst: Bool, _ unusedNamespace: String?, _ options: ManifestOptions?,
    _ registry: ResourceRegistry
  ) throws(ManifestProblem) -> Contents {
    let location: SourceLocation = SourceLocation(file: path)
    guard !path.hasPrefix("http://"), !path.hasPrefix("https://") else {
      throw ManifestProblem(location, "expected a file; for a URL, run: curl -L URL | orrery -")
    }
    guard isFirst, !ManifestReader.isFolder(path) else {
      var others: [String] = []
      let documents = try ManifestReader.read(
        path: path, isRecursive: options?.recursive == true, registry: registry,
        keepsUnknown: true, skip: { others.append($0) })
      skipped += others
      repeats += Self.repeats(among: documents)
      paths += others
      return .manifests(documents)
    }
    try Kustomization.check(path: path)
    let bytes: [UInt8] = try ManifestReader.bytes(path: path)
    guard let trees: [YAMLTree] = try ScenarioReader.documents(ifScenario: bytes, file: path) else {
      return .manifests(
        try ManifestReader.read(bytes: bytes, file: path, registry: registry, keepsUnknown: true))
    }
    guard unusedNamespace == nil else {
      throw ManifestProblem(location, "-n is for manifests; a scenario names its own namespaces")
    }
    return .scenario(trees, bytes: bytes)
  }
}
