import Branching
import ContainerModel
import Engine
import Etcdctl
import FileAccess
import Kubectl
import Scenarios

/// Keeps the teacher's paths out of a learner's recording. They come with a lesson's steps, and with
/// a cluster that is handed out.
extension Recording {
  func textWithoutRealPaths(of inputs: [Timeline.Recorded], endingIn world: World) -> String {
    var text = self.text(of: Self.withFileNames(inputs), endingIn: world, name: "class")
    let folders = Self.realFolders(in: inputs)
    guard !folders.isEmpty else { return text }
    for (index, folder) in folders.enumerated() {
      text = text.replacing(folder + "/", with: "/given-\(index + 1)/")
      text = text.replacing(folder + "\"", with: "/given-\(index + 1)\"")
    }
    // The workstation's files have moved, so the digest in the last line no longer holds.
    return text.replacing(/\n    digest: "[0-9a-f]+"\n$/, with: "\n")
  }

  /// A command that reads a file is replayed from its requests, so its line is only a label.
  private static func withFileNames(_ inputs: [Timeline.Recorded]) -> [Timeline.Recorded] {
    var renamed: [ObjectIdentifier: RecordedCommand] = [:]
    return inputs.map { recorded in
      guard let command = recorded.command else { return recorded }
      var copy = recorded
      copy.command = renamed[ObjectIdentifier(command)] ?? command.withFileNames
      renamed[ObjectIdentifier(command)] = copy.command
      return copy
    }
  }

  /// The folders of the real files that shell lines have named, inner folders first. A top-level
  /// folder such as `/tmp` is on every machine.
  private static func realFolders(in inputs: [Timeline.Recorded]) -> [String] {
    var named: Set<String> = []
    var existing: Set<String> = []
    for recorded in inputs {
      switch recorded.input {
      case .ssh(let login): named.formUnion(login.sharedPaths.filter { login.command.contains($0) })
      case .files(let delivery):
        for update in delivery.updates {
          if let realFile = update.realFile, realFile.kind != .absent {
            existing.insert(update.path)
          }
        }
      default: break
      }
    }
    let folders = Set(named.intersection(existing).map { Paths.folder(of: $0) })
    return folders.filter { $0.dropFirst().contains("/") }.sorted(by: >)
  }
}

extension RecordedCommand {
  fileprivate var withFileNames: RecordedCommand {
    var paths: [String] = []
    if words.first == "kubectl" {
      paths = KubectlInvocation.inputPaths(of: words, in: FileScope())
    } else if let snapshot = SnapshotFiles.file(of: words) {
      paths = [snapshot.name]
    }
    var short = words
    for path in paths.sorted(by: >) where path.hasPrefix("/") {
      short = short.map { $0.replacing(path, with: Paths.name(of: path)) }
    }
    return RecordedCommand(short, namespace: namespace)
  }
}
