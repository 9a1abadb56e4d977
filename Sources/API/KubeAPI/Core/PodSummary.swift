import Basics

/// The READY, STATUS and RESTARTS columns of `kubectl get pods`
/// (kubernetes/pkg/printers/internalversion, printPod).
public struct PodSummary: Sendable, Equatable {
  public var readyContainers = 0
  public var totalContainers = 0
  public var restarts = 0
  /// The latest termination time of a container that was restarted; nil if none was.
  public var lastRestart: Timestamp?
  public var status: Status

  public init(_ pod: Pod) {
    let spec = pod.spec
    let state = pod.status
    status = state.reason.isEmpty ? Status(state.phase) : Status(text: state.reason)
    let sidecars = spec.initContainers.filter(\.isSidecar).map(\.name)
    totalContainers = spec.containers.count + sidecars.count
    for (index, gate) in spec.schedulingGates.enumerated() where index == 0 && !gate.isEmpty {
      if state.conditions["PodScheduled"]?.reason == "SchedulingGated" {
        status = .schedulingGated
      }
    }

    var isInitializing = false
    // After initialization, only the sidecars among the init containers count.
    var (sidecarRestarts, lastSidecarRestart) = (0, Timestamp?.none)
    for (index, container) in state.initContainerStatuses.enumerated() {
      restarts += Int(container.restartCount)
      Self.note(container.lastState, in: &lastRestart)
      let isSidecar = sidecars.contains(container.name)
      if isSidecar {
        sidecarRestarts += Int(container.restartCount)
        Self.note(container.lastState, in: &lastSidecarRestart)
      }
      if case .terminated(let end) = container.state, end.exitCode == 0 { continue }
      if isSidecar, container.started == true {
        if container.ready { readyContainers += 1 }
        continue
      }
      switch container.state {
      case .terminated(let end):
        status = Status(ofInitContainer: Self.word(of: end))
      case .waiting(let reason, _) where !reason.isEmpty && reason != "PodInitializing":
        status = Status(ofInitContainer: reason)
      default:
        status = .initializing(progress: "\(index)/\(spec.initContainers.count)")
      }
      isInitializing = true
      break
    }

    if !isInitializing || state.conditions.isTrue("Initialized") {
      restarts = sidecarRestarts
      lastRestart = lastSidecarRestart
      var hasRunning = false
      var error: Status?
      for container in state.containerStatuses.reversed() {
        restarts += Int(container.restartCount)
        Self.note(container.lastState, in: &lastRestart)
        switch container.state {
        case .waiting(let reason, _) where !reason.isEmpty: status = Status(text: reason)
        case .terminated(let end):
          status = Status(text: Self.word(of: end))
          if end.exitCode != 0 { error = status }
        case .running where container.ready:
          hasRunning = true
          readyContainers += 1
        default: break
        }
      }
      if status == .completed {
        if hasRunning && state.isReady {
          status = .running
        } else if let error {
          status = error
        } else if hasRunning {
          status = .notReady
        }
      }
    }

    if pod.metadata.deletionTimestamp != nil {
      if state.reason == "NodeLost" {
        status = .unknown
      } else if !state.phase.isFinished {
        status = .terminating
      }
    }
  }

  private static func note(_ last: ContainerState, in latest: inout Timestamp?) {
    guard case .terminated(let end) = last, let time = end.finishedAt else { return }
    latest = latest.map { max($0, time) } ?? time
  }

  private static func word(of end: ContainerTermination) -> String {
    if !end.reason.isEmpty { return end.reason }
    return end.signal != 0 ? "Signal:\(end.signal)" : "ExitCode:\(end.exitCode)"
  }
}

extension Span {
  /// An age as kubectl prints it (`duration.HumanDuration`): `5s`, `2m3s`, `47m`, `3h4m`, `2d`.
  public var humanDuration: String {
    let seconds = wholeSeconds
    if seconds < -1 { return "<invalid>" }
    if seconds < 0 { return "0s" }
    if seconds < 120 { return "\(seconds)s" }
    let minutes = seconds / 60
    if minutes < 10 {
      let rest = seconds % 60
      return rest == 0 ? "\(minutes)m" : "\(minutes)m\(rest)s"
    }
    if minutes < 180 { return "\(minutes)m" }
    let hours = minutes / 60
    if hours < 8 {
      let rest = minutes % 60
      return rest == 0 ? "\(hours)h" : "\(hours)h\(rest)m"
    }
    if hours < 48 { return "\(hours)h" }
    if hours < 24 * 8 {
      let rest = hours % 24
      return rest == 0 ? "\(hours / 24)d" : "\(hours / 24)d\(rest)h"
    }
    if hours < 24 * 365 * 2 { return "\(hours / 24)d" }
    if hours < 24 * 365 * 8 {
      let days = hours / 24 % 365
      return days == 0 ? "\(hours / 24 / 365)y" : "\(hours / 24 / 365)y\(days)d"
    }
    return "\(hours / 24 / 365)y"
  }
}
