import Basics
import Branching
import Engine
import Inspection
import Lessons
import Scenarios
import SessionInterface
import StoryPlayback

/// What the session's own files, the main loop and the class read of its parts.
extension ClusterSession {
  public var isRunning: Bool { clock.isRunning }
  package var speed: Speed { clock.speed }
  package var seek: Seek? { clock.seek }
  package var isLookingAhead: Bool { story.isLooking }
  package var isComparing: Bool { clock.isComparing }

  public var isBooting: Bool { opening.isBooting }
  package var setup: Setup? { opening.setup }
  package var openedAt: Tick? { opening.openedAt }
  package var appliedAt: Tick? { opening.appliedAt }
  package var guide: Guide? { opening.guide }

  package var bookmarks: [Bookmark] { history.bookmarks }
  package var bookmarksHere: [Bookmark] { history.bookmarks(along: timeline) }

  package var jobs: Jobs { commands.jobs }
  package var command: CommandRun? { commands.jobs.foreground }
  package var stream: CommandRun? { commands.jobs.stream }
  package var lastLine: String { commands.lastLine }
  /// The namespace for commands that do not specify one.
  package var defaultNamespace: String { commands.kubectlContext.defaultNamespace }
  package var filesOfCommands: [GivenFile] {
    commands.typedLines.flatMap { $0.reading?.files ?? [] }
  }
  package var wordsOfLocalCommands: [[String]] { commands.localCommands.map(\.command.words) }

  package var podShell: PodShell? { shells.own }

  /// Nil in a class, where a learner reaches nothing outside the simulation.
  package var user: UserMachine? { files.user }
  package var isDownloading: Bool { files.isDownloading }
  package var download: DownloadProgress? { files.download }

  public var lessonProgress: LessonProgress { savedWork.progress }
  package var isLessonCluster: Bool { savedWork.isLessonCluster }

  public var gateway: (any ClientGateway)? { outsiders.gateway }
  package var clients: [ExternalClient] { outsiders.clients }

  package var hasScreen: Bool { frontEnd.hasScreen }
  package var sharesItsCore: Bool { frontEnd.sharesItsCore }
}
