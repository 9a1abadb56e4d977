/// What a kubelet reports as wrong with its node.
package enum NodeProblem: Sendable, Hashable {
  case notReady
  /// A condition such as `DiskPressure` has become true.
  case condition(String)
}
