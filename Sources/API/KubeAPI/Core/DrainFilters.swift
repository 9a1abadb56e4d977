/// Decides which pods `kubectl drain` evicts, which it skips, and which require a flag (kubectl's
/// `drain/filters.go`).
public struct DrainFilters: Sendable {
  /// `--ignore-daemonsets`
  public var ignoresDaemonSets: Bool
  /// `--force`
  public var isForced: Bool
  /// `--delete-emptydir-data`
  public var deletesEmptyDirData: Bool
  /// The errors from reading the pods' DaemonSets.
  package var daemonSetErrors: [(daemonSet: ObjectKey, error: APIStatus)] = []

  public init(
    ignoresDaemonSets: Bool = false, isForced: Bool = false, deletesEmptyDirData: Bool = false
  ) {
    self.ignoresDaemonSets = ignoresDaemonSets
    self.isForced = isForced
    self.deletesEmptyDirData = deletesEmptyDirData
  }

  /// The result for one pod (`PodDeleteStatus`).
  public enum Status: Sendable, Equatable {
    case okay
    /// Skipped without a warning.
    case skip
    case warning(deletes: Bool, String)
    /// The drain fails with this message.
    case error(String)

    public var deletes: Bool {
      switch self {
      case .okay: true
      case .warning(let deletes, _): deletes
      case .skip, .error: false
      }
    }
  }

  /// Runs the filters in kubectl's order. The first one that keeps the pod decides, or else the
  /// last.
  public func status(of pod: Pod) -> Status {
    var status = Status.okay
    for filter in [daemonSet, mirrorPod, localStorage, unreplicated] {
      status = filter(pod)
      if !status.deletes { break }
    }
    return status
  }

  /// Filters a node's pods and groups them by error or warning message, in kubectl's filter order.
  public func plan(for pods: [Pod]) -> DrainPlan {
    var plan = DrainPlan()
    for pod in pods {
      let status = status(of: pod)
      if status.deletes { plan.leaving.append(pod) }
      switch status {
      case .okay, .skip: break
      case .warning(_, let words): plan.warnings.append(pod, words)
      case .error(let words): plan.errors.append(pod, words)
      }
    }
    plan.warnings.sort()
    plan.errors.sort()
    return plan
  }

  // MARK: The filters

  /// The DaemonSet that kubectl reads before it decides about the pod.
  package static func daemonSet(of pod: Pod) -> ObjectKey? {
    guard let controller = pod.metadata.controller, controller.kind == "DaemonSet",
      controller.apiVersion == "apps/v1", !pod.isFinished
    else { return nil }
    return ObjectKey(namespace: pod.key.namespace, name: controller.name)
  }

  private func daemonSet(_ pod: Pod) -> Status {
    guard let key = Self.daemonSet(of: pod) else { return .okay }
    if let error = daemonSetErrors.first(where: { $0.daemonSet == key })?.error {
      return error.isNotFound && isForced
        ? .warning(deletes: true, error.message) : .error(error.message)
    }
    // Unlike in kubectl, kube-proxy pods only cause a warning without `--ignore-daemonsets`.
    if !ignoresDaemonSets, pod.component != nil {
      return .warning(deletes: false, Words.proxyWarning)
    }
    return ignoresDaemonSets
      ? .warning(deletes: false, Words.daemonSetWarning) : .error(Words.daemonSetError)
  }

  private func mirrorPod(_ pod: Pod) -> Status {
    pod.isMirror ? .skip : .okay
  }

  /// As in kubectl, the next filter's result overwrites this warning.
  private func localStorage(_ pod: Pod) -> Status {
    guard !pod.isFinished, pod.hasLocalStorage else { return .okay }
    return deletesEmptyDirData
      ? .warning(deletes: true, Words.localStorageWarning) : .error(Words.localStorageError)
  }

  private func unreplicated(_ pod: Pod) -> Status {
    guard !pod.isFinished, pod.metadata.controller == nil else { return .okay }
    return isForced
      ? .warning(deletes: true, Words.unmanagedWarning) : .error(Words.unmanagedError)
  }

  fileprivate enum Words {
    static let daemonSetError = "DaemonSet-managed Pods (use --ignore-daemonsets to ignore)"
    static let daemonSetWarning = "ignoring DaemonSet-managed Pods"
    static let proxyWarning: String =
      "ignoring kube-proxy (the real kubectl needs --ignore-daemonsets)"
    static let localStorageError =
      "Pods with local storage (use --delete-emptydir-data to override)"
    static let localStorageWarning = "deleting Pods with local storage"
    static let unmanagedError = "Pods that declare no controller (use --force to override)"
    static let unmanagedWarning = "deleting Pods that declare no controller"

    static let order = [
      daemonSetError, daemonSetWarning, localStorageError, localStorageWarning, unmanagedError,
      unmanagedWarning,
    ]
  }
}

/// What a drain of a node's pods would do.
public struct DrainPlan: Sendable {
  /// A warning or error, and the pods that it applies to.
  public struct Remark: Sendable {
    public let words: String
    public fileprivate(set) var pods: [Pod]

    /// `default/web-1, default/web-2`
    public var names: String { pods.map(\.key.text).joined(separator: ", ") }
  }

  /// The pods to evict if there are no errors.
  public fileprivate(set) var leaving: [Pod] = []
  public fileprivate(set) var warnings: [Remark] = []
  public fileprivate(set) var errors: [Remark] = []
}

extension [DrainPlan.Remark] {
  fileprivate mutating func append(_ pod: Pod, _ words: String) {
    if let at = firstIndex(where: { $0.words == words }) {
      self[at].pods.append(pod)
    } else {
      append(DrainPlan.Remark(words: words, pods: [pod]))
    }
  }

  /// Sorts by filter order. kubectl's own order is unspecified.
  fileprivate mutating func sort() {
    let order = DrainFilters.Words.order
    sort { order.firstIndex(of: $0.words) ?? 0 < order.firstIndex(of: $1.words) ?? 0 }
  }
}

extension Pod {
  fileprivate var hasLocalStorage: Bool {
    boxed.json()["spec"]?["volumes"]?.arrayValue?.contains { $0["emptyDir"] != nil } ?? false
  }
}
