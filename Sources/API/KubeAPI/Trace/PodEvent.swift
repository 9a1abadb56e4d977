import Basics

extension Note {
  /// What the kubelet does about a pod, apart from reporting its status.
  public enum PodEvent: Sendable, Equatable {
    /// Init containers are counted from 1.
    case startedInit(String, number: Int, of: Int, isSidecar: Bool)
    case restarted(String, after: RunEnd)
    /// A probe has had the same result so often in a row that the result counts.
    case probeDecided(String, probe: String, passes: Bool, results: Int, threshold: Int)
    /// The container is restarted when `delay` has passed since its exit.
    case backsOff(String, delay: Span, elapsed: Span, restarts: Int)
    /// The files that come from this object have new content.
    case updatedVolume(ObjectReference)
    case obtained(Requirement)
  }

  /// How a container's last run ended.
  public enum RunEnd: Sendable, Equatable {
    case exited(code: Int)
    case killed(KillReason)
    /// The runtime no longer had it.
    case lost
  }

  /// What a pod has lacked.
  public enum Requirement: Sendable, Equatable { case volumes, configuration, image, network }
}

extension Note.PodEvent {
  func text(pod: String) -> String {
    switch self {
    case .startedInit(let name, let number, let all, let isSidecar):
      "starts \(isSidecar ? "sidecar" : "init container") \(name) of pod \(pod), \(number) of \(all)"
    case .restarted(let name, let end): "restarts container \(name) of pod \(pod): \(end.text)"
    case .probeDecided(let name, let probe, let passes, let results, _):
      "the \(probe) probe of container \(name) of pod \(pod) has "
        + "\(passes ? "passed" : "failed") \(counted(results, "time")) in a row"
    case .backsOff(let name, let delay, _, _):
      "backs off for \(delay.brief) before it restarts container \(name) of pod \(pod)"
    case .updatedVolume(let source): "updates the files of \(source.text) in pod \(pod)"
    case .obtained(let requirement): "now has the \(requirement) that pod \(pod) lacked"
    }
  }
}

extension Note.RunEnd {
  public var text: String {
    switch self {
    case .exited(let code): "the last run ended with code \(code)"
    case .killed(let reason): reason.text
    case .lost: "the runtime no longer has it"
    }
  }
}
