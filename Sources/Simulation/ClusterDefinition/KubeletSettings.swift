import Basics

/// The kubelet's own rules for the fields of its configuration file, which are given as flags here.
package enum KubeletSettings {
  private static let restartPeriods: ClosedRange<Span> = Span.seconds(1)...Span.seconds(300)

  /// The kubelet's error for a value that it can read, but that fails its validation.
  package static func refusal(of flag: ClusterSpec.ComponentFlag) -> String? {
    guard flag.component == "kubelet", flag.name == "max-container-restart-period",
      let period = Span(goDuration: flag.value), !restartPeriods.contains(period)
    else { return nil }
    return "invalid configuration: CrashLoopBackOff.MaxContainerRestartPeriod "
      + "(got: \(period.wholeSeconds) seconds) must be set between 1s and 300s"
  }
}
