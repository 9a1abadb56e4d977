extension Note {
  /// Something that the user does in a node's shell.
  public enum NodeAction: Sendable, Equatable {
    case runs(String)
    case installs(String)
    case restoresSnapshot(path: String)
    case upgradesControlPlane(version: String)
    /// Only configuration files are listed.
    case changesFiles([FileChange])
  }

  public struct FileChange: Sendable, Equatable {
    public enum Kind: String, Sendable { case creates, edits, removes }

    public let kind: Kind
    public let path: String

    public init(_ kind: Kind, _ path: String) {
      self.kind = kind
      self.path = path
    }
  }
}

extension Note.NodeAction {
  var text: String {
    switch self {
    case .runs(let command): return "runs " + command
    case .installs(let name): return "installs " + name
    case .restoresSnapshot(let path): return "restores an etcd snapshot into " + path
    case .upgradesControlPlane(let version):
      return "upgrades the control plane to \(version) with kubeadm"
    case .changesFiles(let changes):
      guard !changes.isEmpty else { return "changes files" }
      let mostNamed = 2
      let named = changes.prefix(mostNamed).map { "\($0.kind.rawValue) \($0.path)" }
      let more = changes.count > mostNamed ? " and \(changes.count - mostNamed) more files" : ""
      return named.joined(separator: ", ") + more
    }
  }
}
