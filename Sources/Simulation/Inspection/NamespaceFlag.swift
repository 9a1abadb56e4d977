import KubeAPI

extension ObjectKey {
  /// kubectl's `-n`, with a space before it. It is empty for the namespace that commands use anyway.
  package func flag(besides usual: String) -> String {
    namespace == usual ? "" : " -n " + namespace
  }
}
