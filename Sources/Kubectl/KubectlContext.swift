import FileAccess

/// What a kubeconfig holds for those who go on typing: the namespace of the one context there is.
public struct KubectlContext: Sendable, Hashable {
  /// As `config set-context --current --namespace=NAME` left it; empty where nobody has set one.
  public internal(set) var namespace = ""

  /// Where commands look for the files that they name.
  public var files: FileScope = FileScope()

  public init(namespace: String = "") { self.namespace = namespace }

  /// The namespace of commands that name none.
  public var defaultNamespace: String { namespace.isEmpty ? "default" : namespace }

  // As kubeadm names them.
  static let name = user + "@" + cluster
  static let cluster = "kubernetes"
  static let user = "kubernetes-admin"
}
