import Inspection

/// All that is unwell, as `Triage` has found it.
package struct TroubleList: Sendable {
  /// What keeps the cluster from its desired state, most important first.
  package internal(set) var outstanding: [Trouble] = []
  /// What is wrong although no controller may have anything to do about it.
  package internal(set) var lasting: [Trouble] = []

  /// Those of both that only take their usual time, such as a pod that is starting.
  package internal(set) var onTime: [Trouble] = []

  package var problems: [Trouble] { all.filter { !onTime.contains($0) } }
  package var all: [Trouble] { outstanding + lasting }
  package var count: Int { outstanding.count + lasting.count }
  package var isEmpty: Bool { count == 0 }

  mutating func add(_ trouble: Trouble, isOutstanding: Bool) {
    if isOutstanding { outstanding.append(trouble) } else { lasting.append(trouble) }
  }

  mutating func append(_ other: TroubleList) {
    outstanding += other.outstanding
    lasting += other.lasting
  }
}

extension Observation {
  /// Whether a scan of all objects is too slow for every frame.
  package var isLarge: Bool { pods.count + nodes.count > 600 }
  /// Whether such a scan is too slow for every heartbeat.
  package var isCrowded: Bool { isLarge || pods.userCount > 100 }

  var isEtcdOnly: Bool { control.isEmpty && nodes.isEmpty }
}
