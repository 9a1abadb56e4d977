import FileAccess
import KubeAPI

/// The limits on one YAML or JSON file. Each refusal names its limit, as `Manual/limits.md` does.
public struct InputLimits: Sendable {
  public static let bytes: Int = 16 << 20
  /// The most pods that Kubernetes supports in one cluster.
  static let replicas: Int64 = 150_000
  static let depth: Int = 100
  static let values: Int = 2_000_000
  /// The maximum number of values that all aliases together may expand to.
  static let aliasedValues: Int = 200_000

  static let tooDeep: String = "nested deeper than the limit of \(depth) levels"
  static let tooManyValues: String = "the file has more values than the limit of \(values)"
  static let tooManyAliases: String = aliasing + "\(aliasedValues) values"
  private static let aliasing: String =
    "yaml: document contains excessive aliasing; the limit on alias expansion is "

  private(set) var maximumBytes: Int = InputLimits.bytes
  private(set) var maximumValues: Int = InputLimits.values
  private(set) var maximumDepth: Int = InputLimits.depth
  private var valuesLeft: Int = InputLimits.values
  private var bytesLeft: Int = InputLimits.bytes

  /// Starts with the full limits, which all documents of one file share.
  public init() {}

  /// The allowance for a whole file. Orrery must read whatever it wrote, so the limits of a
  /// recording grow with its size. Those on aliases do not.
  init(file bytes: [UInt8]) {
    guard OutputType.holdsInputs(bytes) else { return }
    maximumBytes += bytes.count
    maximumValues += bytes.count
    // A step wraps the object of its request.
    maximumDepth += 10
    (bytesLeft, valuesLeft) = (maximumBytes, maximumValues)
  }

  /// Refuses a workload whose pods would exhaust the memory.
  static func checkReplicas(_ object: YAMLTree, file: String) throws(ManifestProblem) {
    let spec: YAMLTree? = object["spec"]
    let field: YAMLTree? =
      switch (object.json.string("apiVersion"), object.json.string("kind")) {
      case ("apps/v1", _), ("v1", "ReplicationController"): spec?["replicas"]
      case ("batch/v1", "Job"): spec?["parallelism"]
      case ("batch/v1", "CronJob"): spec?["jobTemplate"]?["spec"]?["parallelism"]
      default: nil
      }
    guard let field, case .integer(let count) = field.json, count > replicas else { return }
    throw ManifestProblem(
      SourceLocation(file: file, field.place), "\(count) replicas exceed the limit of \(replicas)")
  }

  /// Counts one value after alias expansion; returns the refusal if that exceeds a limit.
  mutating func count(bytes: Int) -> String? {
    valuesLeft -= 1
    bytesLeft -= bytes
    if bytesLeft < 0 { return Self.aliasing + "\(Self.bytes >> 20) MiB of text" }
    return valuesLeft < 0 ? Self.tooManyValues : nil
  }
}
