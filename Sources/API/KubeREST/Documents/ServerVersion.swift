import KubeAPI

/// The `version.Info` of the simulated release.
public enum ServerVersion {
  public static let gitVersion: String = "v1.36.2"

  public static func client(_ version: String) -> JSONValue { info(version, [:]) }

  public static func server(_ version: String) -> JSONValue {
    info(
      version,
      [
        "emulationMajor": "1", "emulationMinor": String(minor(of: version)),
        "minCompatibilityMajor": "1", "minCompatibilityMinor": String(minor(of: version) - 1),
      ])
  }

  private static func minor(of version: String) -> Int {
    version.split(separator: ".").dropFirst().first.flatMap { Int($0) } ?? 0
  }

  /// There is no commit or build date, but generated clients require these fields.
  private static func info(_ version: String, _ range: KeyValuePairs<String, any FieldValue>)
    -> JSONValue
  {
    JSONValue.fields(["major": "1", "minor": String(minor(of: version))]).adding(range).adding([
      "gitVersion": version, "gitCommit": "", "gitTreeState": "clean",
      "buildDate": "1970-01-01T00:00:00Z",
      "goVersion": "go1.26.4", "compiler": "gc", "platform": "linux/amd64",
    ])
  }
}
