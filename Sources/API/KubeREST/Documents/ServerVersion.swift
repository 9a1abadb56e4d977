import KubeAPI

/// The `version.Info` of the simulated release.
public enum ServerVersion {
  public static let gitVersion: String = "v1.36.2"

  public static var client: JSONValue { info([:]) }

  public static var server: JSONValue {
    info([
      "emulationMajor": "1", "emulationMinor": "36", "minCompatibilityMajor": "1",
      "minCompatibilityMinor": "35",
    ])
  }

  /// There is no commit or build date, but generated clients require these fields.
  private static func info(_ range: KeyValuePairs<String, any FieldValue>) -> JSONValue {
    JSONValue.fields(["major": "1", "minor": "36"]).adding(range).adding([
      "gitVersion": gitVersion, "gitCommit": "", "gitTreeState": "clean",
      "buildDate": "1970-01-01T00:00:00Z",
      "goVersion": "go1.26.4", "compiler": "gc", "platform": "linux/amd64",
    ])
  }
}
