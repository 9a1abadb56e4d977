/// The filter result for one node, packed into an integer: either feasible, or the rejecting plugin
/// and its reasons.
///
/// For a given pod, equal verdicts have equal messages, so rejections can be counted before any
/// string is built.
struct Verdict: Hashable, Sendable {
  private(set) var rawValue: UInt32

  /// The node was not evaluated.
  static let unknown = Verdict(rawValue: 0)
  static let feasible = Verdict(rawValue: 1)
  /// The node is not among those that PreFilter narrowed the search to.
  static let notInPreFilterResult = Verdict(rawValue: 2)

  private init(rawValue: UInt32) { self.rawValue = rawValue }

  /// A rejection. `reasons` are bits that the plugin turns into messages. `isResolvable` means that
  /// removing pods may help (`Unschedulable` rather than `UnschedulableAndUnresolvable`).
  init(_ plugin: Plugin, reasons: UInt16 = 1, isResolvable: Bool) {
    rawValue =
      0x8000_0000 | UInt32(plugin.rawValue) << 20 | (isResolvable ? 1 << 18 : 0)
      | UInt32(reasons)
  }

  var isFeasible: Bool { rawValue == 1 }
  var isUnknown: Bool { rawValue == 0 }
  var isRefusal: Bool { rawValue > 1 }
  var isResolvable: Bool { rawValue & 1 << 18 != 0 }
  var reasons: UInt16 { UInt16(truncatingIfNeeded: rawValue) }
  var plugin: Plugin? {
    rawValue & 0x8000_0000 == 0 ? nil : Plugin(rawValue: UInt8(rawValue >> 20 & 0xFF))
  }
}

/// A filter plugin. Its fields hold the data it needs about the pod, computed once per cycle
/// (PreFilter).
protocol FilterPlugin {
  /// Whether the node in `slot` can take the pod.
  func filter(_ slot: Int, _ cache: SchedulerCache) -> Verdict
}
