import Basics
import Branching
import Engine
import StoryPlayback

/// Who has the clock in one turn. The first of these that wants it gets it.
enum ClockHolder: Sendable {
  case boot
  /// While a file is downloaded, only outside clients get time.
  case download
  case command
  case seek
  // The others need a running clock.
  case beats, scene, drillReplay, pace
}

extension ClusterSession {
  /// Nil while the session is paused, and nothing waits for an answer.
  var clockHolder: ClockHolder? {
    if isBooting { return .boot }
    if isDownloading, !clock.isSearching { return .download }
    if isAnswering, hasScreen || seek == nil { return .command }
    if seek != nil { return .seek }
    guard isRunning else { return nil }
    if isAtBeat { return .beats }
    return switch activity.rules.driver {
    case .scene: .scene
    case .drillReplay where story.isGuided: .drillReplay
    case .drillReplay, .user: .pace
    }
  }
}
