import Branching
import Lessons
import StoryPlayback

/// All that a session says beside the cluster itself.
///
/// The main loop asks the session for a new one after each command and each turn, and gives it to the
/// dashboard. A frame is drawn again when it differs from that of the last frame. So whatever is added
/// here, or to one of its parts, can be drawn without being listed anywhere else. Nothing belongs here
/// that runs with real time.
package struct SessionStatus: Sendable, Equatable {
  package let clock: ClockStatus
  package let opening: OpeningStatus
  package let story: StoryStatus
  package let history: HistoryStatus
  package let commands: CommandsStatus
  /// Nil while no shell is on the screen.
  package let shell: ShellStatus?
  package let activity: ActivityStatus
  package let progress: LessonProgress
  /// Nil unless a port is open for real clients.
  package let clients: [ExternalClient]?

  package init(
    clock: ClockStatus, opening: OpeningStatus, story: StoryStatus, history: HistoryStatus,
    commands: CommandsStatus, shell: ShellStatus?, activity: ActivityStatus,
    progress: LessonProgress, clients: [ExternalClient]?
  ) {
    self.clock = clock
    self.opening = opening
    self.story = story
    self.history = history
    self.commands = commands
    self.shell = shell
    self.activity = activity
    self.progress = progress
    self.clients = clients
  }

  /// Whether time is paused or slower than real time, so that single messages can be followed.
  package var isSlow: Bool {
    !clock.isRunning || story.guided != nil || clock.speed.step < Speed.real.step
  }

  package var isShellOpen: Bool { shell != nil && shell?.ending == nil }
}
