import FileAccess
import KubeAPI

/// What a kubeconfig holds for those who go on typing: the namespace of the one context there is.
public struct KubectlContext: Sendable {
  /// As `config set-context --current --namespace=NAME` left it; empty where nobody has set one.
  public internal(set) var namespace = ""

  /// Where commands look for the files that they name.
  public var files: FileScope = FileScope()

  /// The resource types that commands can name: kubectl's discovery cache.
  private(set) var registry: ResourceRegistry = ResourceRegistry()

  public init(namespace: String = "") { self.namespace = namespace }

  /// This context for a command against a cluster that serves `registry`.
  public func discovering(_ registry: ResourceRegistry) -> KubectlContext {
    var context: KubectlContext = self
    context.registry = registry
    return context
  }

  /// The namespace of commands that name none.
  public var defaultNamespace: String { namespace.isEmpty ? "default" : namespace }

  // As kubeadm names them.
  static let name = user + "@" + cluster
  static let cluster = "kubernetes"
  static let user = "kubernetes-admin"
}
