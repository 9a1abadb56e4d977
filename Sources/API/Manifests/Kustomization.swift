import FileAccess
import KubeAPI

/// Recognises kustomizations, which the real kubectl has to render first.
public enum Kustomization {
  private static let names: [String] = ["kustomization.yaml", "kustomization.yml", "Kustomization"]

  /// One line that says how to load the kustomization in `folder`.
  public static func advice(folder: String = "DIR") -> String {
    let isPlain: Bool = folder.allSatisfy { $0.isLetter || $0.isNumber || "/._-".contains($0) }
    let word: String = isPlain ? folder : "'" + folder.replacing("'", with: "'\\''") + "'"
    return "a kustomization must be rendered first; in your shell, run: "
      + "kubectl kustomize \(word) | orrery -"
  }

  /// Refuses a kustomization file, or a folder that has one.
  public static func check(path: String) throws(ManifestProblem) {
    if names.contains(where: { FileStatus(Paths.join(path, $0)) != nil }) {
      throw ManifestProblem(SourceLocation(file: path), advice(folder: path))
    }
    if names.contains(Paths.name(of: path)), FileStatus(path) != nil { throw problem(path) }
  }

  /// Refuses a kustomization under any file name.
  static func check(_ tree: YAMLTree, file: String) throws(ManifestProblem) {
    if tree.json["apiVersion"]?.stringValue?.hasPrefix("kustomize.config.k8s.io/") == true {
      throw problem(file)
    }
  }

  private static func problem(_ file: String) -> ManifestProblem {
    ManifestProblem(
      SourceLocation(file: file), file == "-" ? advice() : advice(folder: Paths.folder(of: file)))
  }
}
