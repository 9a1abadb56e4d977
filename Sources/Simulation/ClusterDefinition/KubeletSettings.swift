import Basics
import KubeAPI

/// The kubelet's own rules for the fields of its configuration file, which are given as flags here.
package enum KubeletSettings {
  private static let restartPeriods: ClosedRange<Span> = Span.seconds(1)...Span.seconds(300)

  /// The kubelet's error for a value that it can read, but that fails its validation.
  package static func refusal(of flag: ClusterSpec.ComponentFlag) -> String? {
    guard flag.component == "kubelet" else { return nil }
    if flag.type == .int32 { return refusal(ofCount: flag) }
    guard flag.name == "max-container-restart-period",
      let period = Span(goDuration: flag.value), !restartPeriods.contains(period)
    else { return nil }
    return "invalid configuration: CrashLoopBackOff.MaxContainerRestartPeriod "
      + "(got: \(period.wholeSeconds) seconds) must be set between 1s and 300s"
  }

  private static func refusal(ofCount flag: ClusterSpec.ComponentFlag) -> String? {
    guard let count = Int32(flag.value), count < 0,
      let field = ClusterSpec.ComponentFlag.kubeletFields.first(where: { $0.value == flag.name })
    else { return nil }
    let rule =
      flag.name == "node-lease-duration-seconds"
      ? "must be greater than 0" : "(--\(flag.name)) \(count) must not be a negative number"
    return "invalid configuration: \(field.key) \(rule)"
  }

  /// Whether a value in the file has its field's type: a duration is a string, and a count is not.
  package static func hasRightType(_ value: JSONValue, for flag: ClusterSpec.ComponentFlag) -> Bool
  {
    let isString = value.stringValue != nil
    return value == .null || isString == (flag.type == .duration)
  }
}
