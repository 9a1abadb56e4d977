import FileAccess
import KubeAPI

/// Recognises kustomizations, which the real kubectl has to render first.
public enum Kustomization {
  private static let names: [String] = ["kustomization.yaml", "kustomization.yml", "Kustomization"]

  /// One line that says how to load the kustomization in `folder`.
  public static func advice(folder: String = "DIR") -> String {
    Rendering(.kustomization, folder: folder).advice()
  }

  static func isNamed(_ path: String) -> Bool { names.contains(Paths.name(of: path)) }

  /// Refuses a kustomization file, or a folder that has one.
  public static func check(path: String) throws(ManifestProblem) {
    if names.contains(where: { FileStatus(Paths.join(path, $0)) != nil }) {
      throw Rendering(.kustomization, folder: path).problem(at: SourceLocation(file: path))
    }
    if isNamed(path), FileStatus(path) != nil { throw problem(path) }
  }

  /// Refuses a kustomization under any file name.
  static func check(_ tree: YAMLTree, file: String) throws(ManifestProblem) {
    if tree.json["apiVersion"]?.stringValue?.hasPrefix("kustomize.config.k8s.io/") == true {
      throw problem(file)
    }
  }

  static func problem(_ file: String) -> ManifestProblem {
    let folder = file == "-" ? "DIR" : Paths.folder(of: file)
    return Rendering(.kustomization, folder: folder).problem(at: SourceLocation(file: file))
  }
}
