import Basics
import Engine
import KubeAPI

/// Up to this revision, a cluster ran with flags that the real programs refuse. A recording of it,
/// or one of the `StoredFiles`, opens with the valid flags that come closest.
enum RecordedFlags {
  static let lastLenientRevision: Int = 12

  static func migrated(_ recorded: [ClusterSpec.ComponentFlag]) -> [ClusterSpec.ComponentFlag] {
    var flags: [ClusterSpec.ComponentFlag] = []
    for flag in recorded.map(respelled) where flag.problem != nil || flag.refusal == nil {
      if EtcdSettings.conflicts(among: flags + [flag]).isEmpty { flags.append(flag) }
    }
    return flags
  }

  private static func respelled(_ flag: ClusterSpec.ComponentFlag) -> ClusterSpec.ComponentFlag {
    var value = flag.value
    switch flag.name {
    case "heartbeat-interval", "election-timeout":
      guard let span = Span(goDuration: value) ?? Span(goDuration: value + "ms") else { break }
      value = String(span.microseconds / 1000)
    case "controllers":
      value = value.split(separator: ",").map {
        let sign = $0.hasPrefix("-") ? "-" : ""
        return sign + ControllerSelection.flagName(of: String($0.dropFirst(sign.count)))
      }.joined(separator: ",")
    default:
      break
    }
    return ClusterSpec.ComponentFlag(component: flag.component, name: flag.name, value: value)
  }
}
