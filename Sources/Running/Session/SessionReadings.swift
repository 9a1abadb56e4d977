import Basics
import Branching
import Engine
import Inspection
import Lessons

/// What a front end reads of the session's parts.
extension ClusterSession {
  public var isRunning: Bool { clock.isRunning }
  package var speed: Speed { clock.speed }
  package var meter: SpeedMeter { clock.meter }
  package var seek: Seek? { clock.seek }
  package var isComparing: Bool { clock.isComparing }

  public var isBooting: Bool { opening.isBooting }
  package var setup: Setup? { opening.setup }
  package var setupEnd: Tick? { opening.setupEnd }
  package var openedAt: Tick? { opening.openedAt }
  package var appliedAt: Tick? { opening.appliedAt }
  package var guide: Guide? { opening.guide }

  package var track: TimeTrack { history.track }
  package var bookmarks: [Bookmark] { history.bookmarks }
  package var bookmarksHere: [Bookmark] { history.bookmarks(along: timeline) }

  public var gateway: (any ClientGateway)? { outsiders.gateway }
  package var clients: [ExternalClient] { outsiders.clients }

  package var hasScreen: Bool { frontEnd.hasScreen }
  package var sharesItsCore: Bool { frontEnd.sharesItsCore }
}
