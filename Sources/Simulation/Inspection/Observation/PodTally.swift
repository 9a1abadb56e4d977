import Engine
import KubeAPI

/// The part of a pod's state that overviews show.
public struct PodState: Sendable, Equatable {
  public let status: PodSummary.Status
  public let isReady: Bool
  public let isTerminating: Bool

  public init(_ pod: Observation.Pod) {
    status = pod.summary.status
    isReady = pod.isReady
    isTerminating = pod.isTerminating
  }
}

/// The number of pods in each state, maintained incrementally.
public struct PodTally: Sendable {
  /// The pods that have the same state.
  public struct Entry: Sendable {
    public let state: PodState
    public fileprivate(set) var count: Int
    public var status: PodSummary.Status { state.status }
  }

  /// Sorted by status. There are only a few.
  public private(set) var entries: [Entry] = []
  public private(set) var total = 0
  public private(set) var ready = 0

  public init() {}

  /// Adds a pod, or removes it if `sign` is -1.
  public mutating func take(_ pod: Observation.Pod, sign: Int) {
    total += sign
    if pod.isReady { ready += sign }
    let state = PodState(pod)
    guard let at = entries.firstIndex(where: { $0.state == state }) else {
      let place = entries.firstIndex { $0.status > state.status } ?? entries.endIndex
      return entries.insert(Entry(state: state, count: sign), at: place)
    }
    entries[at].count += sign
    if entries[at].count == 0 { entries.remove(at: at) }
  }

  /// One entry per status, most frequent first. Each has the most common state among its pods.
  public var byStatus: [Entry] {
    var found: [(entry: Entry, largest: Int)] = []
    for entry in entries {
      if let last = found.last, last.entry.status == entry.status {
        let sum = last.entry.count + entry.count
        if entry.count > last.largest { found[found.count - 1] = (entry, entry.count) }
        found[found.count - 1].entry.count = sum
      } else {
        found.append((entry, entry.count))
      }
    }
    return found.map(\.entry).sorted { ($1.count, $0.status) < ($0.count, $1.status) }
  }
}
