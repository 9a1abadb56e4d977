import KubeAPI

// The words for what the user does in a node's shell.
extension Note.NodeAction {
  func phrase(on host: String) -> Phrase {
    switch self {
    case .runs(let command): return Phrase("run", "\(command) on \(host)")
    case .installs(let name): return Phrase("install", "\(name) on \(host)")
    case .restoresSnapshot(let path):
      return Phrase("restore", "an etcd snapshot into \(path) on \(host)")
    // It is recorded at the start, and may yet fail.
    case .upgradesControlPlane(let version):
      return Phrase("start", "to upgrade the control plane to \(version) on \(host)")
    case .changesFiles(let changes):
      guard let first = changes.first else { return Phrase("change", "files on " + host) }
      let mostNamed = 2
      let files = changes.count > mostNamed ? "\(changes.count) files" : changes.map(\.path).listed
      let areAlike = changes.allSatisfy { $0.kind == first.kind }
      return Phrase(areAlike ? first.kind.verb : "change", "\(files) on \(host)")
    }
  }
}

extension Note.FileChange.Kind {
  fileprivate var verb: Verb {
    switch self {
    case .creates: "create"
    case .edits: "edit"
    case .removes: "remove"
    }
  }
}
