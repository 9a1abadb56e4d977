extension PodSummary {
  /// The STATUS column: a phase, or the reason for a pod's or a container's state.
  public enum Status: Sendable, Hashable, Comparable, CustomStringConvertible {
    case pending, schedulingGated, containerCreating, podInitializing
    case running, notReady, terminating
    case completed, succeeded, failed, evicted, unknown
    case error, oomKilled, crashLoopBackOff, containerStatusUnknown
    case errImagePull, imagePullBackOff
    case createContainerConfigError, startError, containerCannotRun
    /// `Init:1/2`: the init containers run one after another.
    case initializing(progress: String)
    /// `Init:Error`: an init container is in this state.
    indirect case initContainer(Status)
    /// A reason may be any word.
    case other(String)

    private static let initPrefix: String = "Init:"
    /// The most common ones come first.
    private static let known: [Status] = [
      .containerCreating, .completed, .crashLoopBackOff, .error, .podInitializing, .errImagePull,
      .imagePullBackOff, .oomKilled, .evicted, .running, .pending, .terminating, .notReady,
      .succeeded, .failed, .unknown, .schedulingGated, .createContainerConfigError, .startError,
      .containerCannotRun, .containerStatusUnknown,
    ]

    public init(text: String) {
      if let known = Self.known.first(where: { $0.text == text }) {
        self = known
      } else if text.hasPrefix(Self.initPrefix) {
        self.init(ofInitContainer: String(text.dropFirst(Self.initPrefix.count)))
      } else {
        self = .other(text)
      }
    }

    init(ofInitContainer text: String) {
      self = text.contains("/") ? .initializing(progress: text) : .initContainer(Status(text: text))
    }

    public init(_ phase: PodPhase) {
      switch phase {
      case .pending: self = .pending
      case .running: self = .running
      case .succeeded: self = .succeeded
      case .failed: self = .failed
      case .unknown: self = .unknown
      case .unset, .other: self.init(text: phase.text)
      }
    }

    /// The same for an init container as for any other.
    public var ofAnyContainer: Status {
      if case .initContainer(let status) = self { status } else { self }
    }

    /// As kubectl prints it.
    public var text: String {
      switch self {
      case .pending: "Pending"
      case .schedulingGated: "SchedulingGated"
      case .containerCreating: "ContainerCreating"
      case .podInitializing: "PodInitializing"
      case .running: "Running"
      case .notReady: "NotReady"
      case .terminating: "Terminating"
      case .completed: "Completed"
      case .succeeded: "Succeeded"
      case .failed: "Failed"
      case .evicted: "Evicted"
      case .unknown: "Unknown"
      case .error: "Error"
      case .oomKilled: "OOMKilled"
      case .crashLoopBackOff: "CrashLoopBackOff"
      case .containerStatusUnknown: "ContainerStatusUnknown"
      case .errImagePull: "ErrImagePull"
      case .imagePullBackOff: "ImagePullBackOff"
      case .createContainerConfigError: "CreateContainerConfigError"
      case .startError: "StartError"
      case .containerCannotRun: "ContainerCannotRun"
      case .initializing(let progress): Self.initPrefix + progress
      case .initContainer(let status): Self.initPrefix + status.text
      case .other(let text): text
      }
    }

    public var description: String { text }

    /// In alphabetical order.
    public static func < (left: Status, right: Status) -> Bool { left.text < right.text }
  }
}
