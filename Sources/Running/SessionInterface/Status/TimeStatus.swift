import KubeAPI
import Basics
import Branching
import Inspection

/// Whether virtual time passes, and how fast. It is a part of `SessionStatus`.
package struct ClockStatus: Sendable, Equatable {
  package let isRunning: Bool
  /// Whether the clock is on its way to a step, a record or a time. That ends by itself.
  package let isSeeking: Bool
  /// Whether the session has work to do without the user, also while the clock is paused.
  package let isBusy: Bool
  package let speed: Speed
  /// The speed that is really reached, in words, if that falls short or is unlimited.
  package let reachedSpeed: String?

  package init(isRunning: Bool, isSeeking: Bool, isBusy: Bool, speed: Speed, reachedSpeed: String?)
  {
    self.isRunning = isRunning
    self.isSeeking = isSeeking
    self.isBusy = isBusy
    self.speed = speed
    self.reachedSpeed = reachedSpeed
  }
}

/// How a session begins: the boot, the first manifests, and a scenario's steps. It is a part of
/// `SessionStatus`, and its stages only go forward.
package struct OpeningStatus: Sendable, Equatable {
  package enum Stage: Sendable {
    case booting, applying, settling, done

    /// A short progress message.
    package func progress(_ observation: Observation) -> String {
      switch self {
      case .booting:
        let ready = observation.nodes.readyCount
        return "booting: \(ready) of \(observation.nodes.count) nodes Ready"
      case .applying: return "applying the application"
      case .settling:
        let ready = observation.pods.readyCount
        return "settling: \(ready) of \(observation.pods.userCount) pods ready"
      case .done: return ""
      }
    }
  }

  package let stage: Stage
  /// Whether the stages run at full speed, so that the user can do nothing yet.
  package let isBooting: Bool
  /// The user's writes before this time are really the setup's.
  package let setupEnd: Tick?
  /// When the setup finished.
  package let openedAt: Tick?
  /// The step of the scenario that is offered, such as `2/5 heal everything (press x)`.
  package let scenarioStep: String?
  /// The first manifests' objects whose kinds the cluster did not know.
  package let unsent: [ObjectReference]

  package init(
    stage: Stage, isBooting: Bool, setupEnd: Tick?, openedAt: Tick?, scenarioStep: String?,
    unsent: [ObjectReference]
  ) {
    self.stage = stage
    self.isBooting = isBooting
    self.setupEnd = setupEnd
    self.openedAt = openedAt
    self.scenarioStep = scenarioStep
    self.unsent = unsent
  }
}

/// What the user can go back to. It is a part of `SessionStatus`.
package struct HistoryStatus: Sendable, Equatable {
  /// Sorted by time.
  package let bookmarks: [Bookmark]
  /// Those of the current branch, and of the past that it shares.
  package let bookmarksHere: [Bookmark]
  package let canUndo: Bool
  /// False if the timeline starts at a scene or a drill. It can then be neither recorded nor saved.
  package let startsAtPowerOn: Bool

  package init(
    bookmarks: [Bookmark], bookmarksHere: [Bookmark], canUndo: Bool, startsAtPowerOn: Bool
  ) {
    self.bookmarks = bookmarks
    self.bookmarksHere = bookmarksHere
    self.canUndo = canUndo
    self.startsAtPowerOn = startsAtPowerOn
  }
}

/// A moment to come back to. The command `mark` makes one, and `jumpInBranch` goes there.
package struct Bookmark: Sendable, Hashable {
  package let at: Tick
  package let name: String
  /// The branch it was made in.
  package let branch: BranchID
  /// How many changes had been made at the same virtual time, as they can be while paused.
  package let changesBefore: Int

  package init(at: Tick, name: String, branch: BranchID, changesBefore: Int) {
    self.at = at
    self.name = name
    self.branch = branch
    self.changesBefore = changesBefore
  }
}
