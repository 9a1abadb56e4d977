import Basics
import Engine

/// What a fault or a change has cost: what stopped, what went on, and for how long.
package struct Ending: Sendable, Equatable {
  /// The times at which something did not work.
  package struct Outage: Sendable, Equatable {
    package private(set) var periods: [Range<Tick>] = []
    /// Nil unless it still lasts.
    package private(set) var since: Tick?

    package var lasts: Bool { since != nil }
    package var isEmpty: Bool { periods.isEmpty && !lasts }
    /// Of the periods that are over.
    package var length: Basics.Span {
      periods.reduce(.zero) { $0 + ($1.upperBound - $1.lowerBound) }
    }

    mutating func note(isDown: Bool, at now: Tick) {
      assert(now >= since ?? periods.last?.upperBound ?? now, "outages are noted in order")
      if isDown {
        since = since ?? now
      } else if let start = since.take() {
        periods.append(start..<now)
      }
    }
  }

  /// Something that the control plane does.
  package struct Ability: Sendable, Equatable {
    /// When no attempt could succeed, and when not every one could.
    package private(set) var down: Outage = Outage()
    package private(set) var impaired: Outage = Outage()

    mutating func note(_ level: ClusterAbility.Level, at now: Tick) {
      down.note(isDown: level == .down, at: now)
      impaired.note(isDown: level < .whole, at: now)
      assert(impaired.length >= down.length || impaired.lasts, "what is down is impaired too")
    }
  }

  /// The part of the requests that fails.
  package struct Share: Sendable, Equatable {
    package var percent: Int = 0
    /// Nil for an entrance, whose figure is the header's.
    package var service: String?
  }

  package struct Recovery: Sendable, Equatable {
    package let service: String
    package let at: Tick
  }

  /// At the Service or the Ingress that does worst.
  package struct Requests: Sendable, Equatable {
    /// False if no Service is of a kind that can be called.
    package var isMeasured: Bool = true
    package var failures: Outage = Outage()
    package var mostFailed: Share = Share()
    package var failing: Share = Share()
    /// One that was starting when the story began, and has not come up.
    package var neverUp: String?
    /// One that has not worked since before the story.
    package var failingAsBefore: String?
    /// The last one that did not work before the story, and has come up in it.
    package var recovery: Recovery?

    var areSpared: Bool { failures.isEmpty && failing.percent == 0 && neverUp == nil }
  }

  /// The user's pods. What they were going through before the story is left out.
  package struct Pods: Sendable, Equatable {
    package var wanted: Int = 0
    package var notRunning: Int = 0
    package var notReady: Int = 0
    package var replaced: Int = 0
    package var added: Int = 0
    package var removed: Int = 0
    /// Those of the removed ones that are still listed.
    package var terminating: Int = 0
    /// Those that were down or not ready for a while.
    package var recovered: Int = 0
    /// Those that were in trouble before the story, and still are. No other count has them.
    package var ailing: Int = 0
    /// Nor has any other count the pods of Jobs.
    package var failedInJobs: Int = 0
    package var waitingInJobs: Int = 0
    /// For the pod that took longest: from the deed that lost or asked for it, until it was up.
    package var longestWait: ClosedRange<Tick>?
    /// Whether the pods are timed from different deeds.
    package var hasSeveralCauses: Bool = false

    package var isShort: Bool { notRunning + notReady > 0 }
    package var isUntouched: Bool {
      !isShort && replaced + added + removed + recovered + failedInJobs + waitingInJobs == 0
    }
  }

  /// How the time until the pods were replaced divides.
  package struct Waits: Sendable, Equatable {
    package enum Remover: Sendable { case taintEviction, podGarbageCollector }

    package let noticedAt: Tick
    package let deletedAt: Tick
    /// When the last new pod had its node and its volumes.
    package let startableAt: Tick
    package let remover: Remover
  }

  /// What the user has done, in order. Never empty.
  package private(set) var deeds: [Deed]
  package let start: Tick
  /// Whether pods were starting or rolling out when it began.
  package let interruptsWork: Bool
  /// Nil if the application has no Service.
  package internal(set) var requests: Requests?
  package internal(set) var dns: Outage = Outage()
  package internal(set) var pods: Pods = Pods()
  package internal(set) var kubectl: Ability = Ability()
  package internal(set) var selfRepair: Ability = Ability()
  package internal(set) var waits: Waits?

  mutating func noteRepair(at time: Tick, leavesFault: Bool) {
    guard let place = deeds.lastIndex(where: { $0.kind == .repair && $0.at <= time }) else {
      return
    }
    deeds[place].isPartial = leavesFault
  }

  private var sparesControlPlane: Bool { kubectl.impaired.isEmpty && selfRepair.impaired.isEmpty }

  /// Whether the rows of the application are enough.
  package var isBrief: Bool {
    sparesControlPlane && !deeds.contains { $0.fault != nil || $0.kind == .restore }
  }

  /// Four times "ok" would teach that the broken part is not needed. That is so only of a spare machine.
  package var isWorthTelling: Bool {
    let sparesRequests = requests?.areSpared ?? true
    guard sparesControlPlane, sparesRequests, dns.isEmpty, pods.isUntouched else { return true }
    let faults = deeds.compactMap(\.fault)
    return !faults.isEmpty
      && faults.allSatisfy {
        $0.target.kind == .host && [.powerOff, .shutdown, .cut].contains($0.effect)
      }
  }
}
