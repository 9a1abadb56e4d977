import FileAccess
import KubeAPI
import Manifests

/// The scenario that a run follows. A saved run keeps a copy, so that editing the file later does
/// not change which step is next.
public struct ScenarioSource: Sendable {
  static let file: String = "scenario.yaml"

  /// Absolute, because the files that its steps name are found beside it.
  let path: String
  let text: String

  init(path: String, text: String) { (self.path, self.text) = (path, text) }

  public init(path: String, bytes: [UInt8]) {
    self.init(path: Paths.canonical(path), text: TextDecoding.text(bytes))
  }
}
