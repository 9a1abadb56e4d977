import Basics
import Engine
import FileAccess
import KubeAPI
import Manifests

/// Reads the parts of a scenario for formats that embed them, such as lessons.
public struct ScenarioSyntax: Sendable {
  /// The file that errors name, and that relative paths start from.
  public let file: String
  private let files: FileScope
  private var reading: ScenarioParser { ScenarioParser(file: file, files) }

  /// - Parameter uses: the files that the steps may open, wherever they are.
  public init(file: String, uses: [FileUse] = []) {
    (self.file, files) = (file, ScenarioParser(file: file, uses: uses).files)
  }

  public func problem(_ tree: YAMLTree, _ message: String) -> ManifestProblem {
    reading.problem(tree, message)
  }

  /// Requires a mapping with no fields but `known`.
  public func check(_ tree: YAMLTree, _ known: [String]) throws(ManifestProblem) {
    try reading.check(tree, known)
  }

  public func text(_ tree: YAMLTree) throws(ManifestProblem) -> String { try reading.text(tree) }
  public func bool(_ tree: YAMLTree) throws(ManifestProblem) -> Bool { try reading.bool(tree) }
  public func span(_ tree: YAMLTree) throws(ManifestProblem) -> Span { try reading.span(tree) }
  public func seed(_ tree: YAMLTree) throws(ManifestProblem) -> UInt64 { try reading.seed(tree) }

  public func integer(_ tree: YAMLTree, _ range: ClosedRange<Int>) throws(ManifestProblem) -> Int {
    try reading.integer(tree, range)
  }

  public func selector(_ tree: YAMLTree) throws(ManifestProblem) -> LabelSelector {
    try reading.selector(tree)
  }

  public func cluster(_ tree: YAMLTree) throws(ManifestProblem) -> ClusterSpec {
    try reading.cluster(tree)
  }

  public func step(_ tree: YAMLTree) throws(ManifestProblem) -> ScenarioStep {
    try reading.step(tree)
  }

  /// Recorded steps, which may refer to earlier ones.
  public func steps(_ trees: [YAMLTree]) throws(ManifestProblem) -> [ScenarioStep] {
    let shared: ScenarioParser = reading
    var steps: [ScenarioStep] = []
    for tree in trees { steps.append(try shared.step(tree)) }
    return steps
  }

  public func predicate(_ tree: YAMLTree) throws(ManifestProblem) -> Predicate {
    try reading.predicate(tree)
  }
}
