import Basics
import Etcdctl
import FileAccess
import KubeAPI
import Kubectl
import Manifests

/// A file that a scenario reads or writes.
///
/// People run scenarios that others wrote, so these are listed before any of them is opened.
public struct FileUse: Sendable, Equatable {
  /// The step, as `file:line`.
  public let source: String
  public let path: String
  public let isWritten: Bool
  /// Whether the file lies outside both the scenario's folder and the working directory. The
  /// scenario's own snapshots in the temporary folder do not count.
  public let isOutside: Bool

  public var notice: String {
    let target: String = Paths.canonical(path)
    return "\(source): \(isWritten ? "writes" : "reads") \(path)"
      + (target == path ? "" : " (\(target))")
      + ", outside the scenario's folder and the working directory"
  }

  /// The files named by the steps anywhere in `tree`, a document of `file`.
  public static func all(in tree: YAMLTree, file: String) -> [FileUse] {
    var survey: Survey = Survey(file: file)
    survey.visit(tree)
    return survey.uses
  }

  private struct Survey {
    let file: String
    var uses: [FileUse] = []
    var scope: FileScope { FileScope(folder: Paths.folder(of: file)) }

    mutating func visit(_ tree: YAMLTree) {
      for item in tree.items { visit(item) }
      for field in tree.fields {
        switch (field.key, field.tree.json) {
        case ("apply", _): manifests(field.tree)
        case ("kubectl", .string(let line)):
          for path in KubectlInvocation.inputPaths(of: ShellWords.split(ofStep: line), in: scope) {
            add(path, field.tree)
          }
        case ("etcdctl", .string(let line)), ("etcdutl", .string(let line)):
          let command: [String] = [field.key] + ShellWords.split(ofStep: line)
          guard case (let name, let isWritten)? = SnapshotFiles.file(of: command) else { continue }
          let path: String = isWritten ? Paths.expanded(name) : scope.resolve(name)
          add(path, field.tree, isWritten: isWritten)
        // Recorded requests hold users' objects, whose keys are not steps.
        case ("request", _), ("client", _), ("metadata", _): break
        default: visit(field.tree)
        }
      }
    }

    private mutating func manifests(_ tree: YAMLTree) {
      for item in tree.items { manifests(item) }
      guard case .string(let name) = tree.json else { return }
      for path in ManifestReader.paths(Paths.join(scope.folder, name), isRecursive: false) {
        add(path, tree)
      }
    }

    private mutating func add(_ path: String, _ tree: YAMLTree, isWritten: Bool = false) {
      guard !path.isEmpty, !uses.contains(where: { $0.path == path && $0.isWritten == isWritten })
      else { return }
      let isOwn: Bool =
        (isWritten || uses.contains { $0.path == path })
        && Paths.isInside(path, Paths.temporaryFolder)
        && (try? OutputFile(path, as: .snapshot)) != nil
      uses.append(
        FileUse(
          source: "\(file):\(tree.place.line)", path: path, isWritten: isWritten,
          isOutside: !isOwn && !scope.contains(path)))
    }
  }
}
