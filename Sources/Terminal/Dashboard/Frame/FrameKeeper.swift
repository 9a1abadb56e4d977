import Basics
import Branching
import Engine
import Inspection
import Screens
import SessionInterface
import Story
import StoryPlayback
import TerminalCore

/// Keeps the last frame, and says when it is stale.
///
/// Any change to the loop's state drops the frame, except those that the loop makes in
/// `keepingFrame`. Time is one of them, so a frame is also stale once its `Premises` have changed.
package struct FrameKeeper {
  package typealias Size = (width: Int, height: Int)

  private enum Kept {
    /// It is shown again with a new status, and with the step's mark moved on.
    ///
    /// - Parameter hasArrived: whether it has the whole way of its step.
    case whole(ScreenFrame, Premises, hasArrived: Bool)
    /// All but the command line. Typing draws only that line again, so that no key waits for the
    /// simulation, even with a hundred learners on one machine.
    case underPrompt(ScreenFrame)
  }

  private var kept: Kept?

  package init() {}

  package mutating func drop() { kept = nil }

  // MARK: While time passes

  /// - Parameter premises: those from before the frame was drawn, since drawing may read rows again.
  package mutating func keep(_ frame: ScreenFrame, of state: AppState, on premises: Premises) {
    kept = .whole(frame, premises, hasArrived: !state.isMarkTravelling)
  }

  /// Brings the frame up to date, and returns it. Returns nil if it is stale.
  ///
  /// - Parameter spare: the loop's reference to the buffer. Drawing while it is held would copy it.
  package mutating func updatedFrame(
    of state: AppState, on premises: Premises, theme: Theme, spare: inout CellBuffer?
  ) -> ScreenFrame? {
    guard case .whole(var frame, premises, let hasArrived)? = kept.take() else { return nil }
    let progress = state.stepProgress
    let isMarkOnItsLeg =
      frame.movingMarks?.period.contains(progress) ?? (hasArrived == (progress == 1000))
    guard isMarkOnItsLeg else { return nil }
    spare = nil
    if let marks = frame.movingMarks { marks.draw(at: progress, in: &frame.buffer, theme: theme) }
    Header(state: state, layers: state.layerContext, isBrief: !frame.geometry.story.isEmpty)
      .update(in: &frame, theme: theme)
    spare = frame.buffer
    kept = .whole(frame, premises, hasArrived: hasArrived)
    return frame
  }

  // MARK: While the user types

  /// Whether the command line is open, and typing into it leaves the rest of the screen as it is.
  package static func keepsPromptApart(in state: AppState, size: Size) -> Bool {
    guard state.prompt != nil, state.modes.prompt.kind == .command else { return false }
    let minimum = ScreenLayout.minimum
    let fits = size.width >= minimum.width && size.height >= minimum.height
    let isFramed = state.isBig || state.isOnCall
    let hasMessage = state.notice != nil || state.modes.typingGuard.cause != nil
    let hasOthers = state.showsTerminal || state.status.clients != nil
    return fits && !isFramed && !hasMessage && !hasOthers
  }

  package mutating func keep(underPrompt frame: ScreenFrame) { kept = .underPrompt(frame) }

  /// The frame without its command line. Nil unless the keys change only that line.
  package func frame(under keys: [Key], in state: AppState, size: @autoclosure () -> Size)
    -> ScreenFrame?
  {
    guard !keys.isEmpty, case .underPrompt(let frame)? = kept else { return nil }
    let areCharacters = keys.allSatisfy { key in
      if case .character(let scalar, []) = key { scalar >= " " } else { false }
    }
    guard areCharacters, size() == state.screenSize else { return nil }
    return Self.keepsPromptApart(in: state, size: state.screenSize) ? frame : nil
  }
}

extension FrameKeeper {
  /// All that a frame is a function of, while only time passes.
  package struct Premises: Equatable {
    private let size: [Int]
    private let status: SessionStatus
    /// Nil only with a planted bug.
    private let world: WorldReading?

    /// Nil if the frame cannot be kept.
    package init?(of state: AppState, size: Size) {
      guard state.drawsOnlySnapshot, !state.hasAnythingOpen, !state.followsPodsWait else {
        return nil
      }
      self.size = [size.width, size.height]
      world = state.timeline.world.isPlanted(.keptFrameIgnoresWorld) ? nil : WorldReading(state)
      status = state.status
    }
  }

  /// Stands for the view of the cluster, and for what the dashboard has made of it.
  private struct WorldReading: Equatable {
    private let edition: UInt64
    private let second: UInt64
    private let isInPast: Bool
    /// Nil unless the snapshot lags behind what the picture reads from the world itself.
    private let events: UInt64?

    init(_ state: AppState) {
      let timeline = state.timeline
      edition = state.edition
      second = timeline.now.second
      isInPast = timeline.isInPast
      events = state.snapshot.lacksOnlyHousekeeping(of: timeline) ? nil : timeline.world.events
    }
  }
}

extension AppState {
  /// Whether the open view takes all that changes with time from the snapshot. The others read
  /// timers and messages from the world.
  var drawsOnlySnapshot: Bool {
    [.overview, .nodes, .pods].contains(screen) && status.activity.lesson == nil
      && !status.opening.isBooting
  }

  /// The details beside a list say what the selected pod waits for, which they read from the world.
  fileprivate var followsPodsWait: Bool {
    guard screen == .pods, case .pod(let uid)? = selectedRow, let pod = observation.pods[uid] else {
      return false
    }
    return !pod.isReady && !pod.isTerminating
  }

  /// Whether anything lies over the view, or frames it.
  fileprivate var hasAnythingOpen: Bool {
    let hasMode = !modes.stack(in: layerContext).isEmpty || status.activity.isDrill
    let hasCommand = commandLog.isVisible || !status.commands.all.allSatisfy(\.isFinished)
    let isSmall = screenSize.width < leastWidth || screenSize.height < ScreenLayout.minimum.height
    return hasMode || hasCommand || !overlays.isEmpty || isBig || isSmall || isWhatIfRunning
      || status.clock.isSeeking || isZoomed && isMarkTravelling
  }
}
