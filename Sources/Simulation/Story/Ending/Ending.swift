import Basics
import Engine

/// What a fault or a change has cost: what stopped, what went on, and for how long.
package struct Ending: Sendable, Equatable {
  package enum Cause: Sendable, Equatable {
    case faults([Fault])
    case restore
    /// With the program and its verb, if a command made it.
    case change(command: String?)
  }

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

    mutating func note(_ level: ControlAbility.Level, at now: Tick) {
      down.note(isDown: level == .down, at: now)
      impaired.note(isDown: level < .whole, at: now)
      assert(impaired.length >= down.length || impaired.lasts, "what is down is impaired too")
    }
  }

  /// At the Service or the Ingress that does worst.
  package struct Requests: Sendable, Equatable {
    package var failures: Outage = Outage()
    package var mostFailedPercent: Int = 0
    package var failingPercent: Int = 0
  }

  /// The user's pods, compared with those that were up before. A Job's pods do not count.
  package struct Pods: Sendable, Equatable {
    package var wanted: Int = 0
    package var notRunning: Int = 0
    package var notReady: Int = 0
    package var replaced: Int = 0
    package var added: Int = 0
    package var removed: Int = 0
    /// Those that were down or not ready for a while.
    package var recovered: Int = 0
    /// When the last one came up, or else when the last one went.
    package var settledAt: Tick?

    package var isShort: Bool { notRunning + notReady > 0 }
    package var isUntouched: Bool { !isShort && replaced + added + removed + recovered == 0 }
  }

  /// How the time until the pods were replaced divides.
  package struct Waits: Sendable, Equatable {
    package enum Remover: Sendable { case taintEviction, podGarbageCollector }

    package let noticedAt: Tick
    package let deletedAt: Tick
    package let remover: Remover
  }

  package let cause: Cause
  package let start: Tick
  /// Nil if the application has no Service.
  package internal(set) var requests: Requests?
  package internal(set) var dns: Outage = Outage()
  package internal(set) var pods: Pods = Pods()
  package internal(set) var kubectl: Ability = Ability()
  package internal(set) var selfRepair: Ability = Ability()
  package internal(set) var waits: Waits?

  private var sparesControlPlane: Bool { kubectl.impaired.isEmpty && selfRepair.impaired.isEmpty }

  /// Whether the rows of the application are enough.
  package var isBrief: Bool {
    if case .change = cause { sparesControlPlane } else { false }
  }

  /// Four times "ok" would teach that the broken part is not needed. That is so only of a spare machine.
  package var isWorthTelling: Bool {
    let sparesRequests = requests.map { $0.failures.isEmpty && $0.failingPercent == 0 } ?? true
    guard sparesControlPlane, sparesRequests, dns.isEmpty, pods.isUntouched else { return true }
    guard case .faults(let faults) = cause else { return false }
    return faults.allSatisfy {
      $0.target.kind == .host && [.powerOff, .shutdown, .cut].contains($0.effect)
    }
  }
}
