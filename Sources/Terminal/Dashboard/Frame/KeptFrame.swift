import Basics
import Engine
import Inspection
import Screens
import Session
import Story
import TerminalCore

/// A frame that is shown again for as long as nothing but the clock has changed.
struct KeptFrame {
  /// All that time can change below the header, in a frame that can be kept. Whoever handles a key,
  /// or changes the state in any other way, drops the frame.
  struct Inputs: Equatable {
    private let edition: UInt64
    private let size: [Int]
    private let second: UInt64
    /// Nil unless the snapshot lags behind what the picture reads from the world itself.
    private let events: UInt64?
    private let notice: AppState.Notice?
    private let isRunning: Bool
    private let caption: Statement?
    private let alongside: Int
    private let lastStep: TraceID?
    private let next: [String]
    private let countdown: Countdown?
    private let chart: Chart?
    private let hasEnded: Bool
    private let isReadingStep: Bool
    private let suggestion: Statement?
    /// Nil if the frame cannot be kept.
    init?(of state: AppState, width: Int, height: Int) {
      guard state.drawsOnlySnapshot, !state.hasAnythingOpen else { return nil }
      let timeline = state.timeline
      let pace = state.guidedPace
      let words = state.next
      edition = state.edition
      size = [width, height]
      second = timeline.now.second
      events = state.snapshot.lacksOnlyHousekeeping(of: timeline) ? nil : timeline.world.events
      notice = state.notice
      isRunning = state.isRunning
      caption = state.caption
      alongside = pace?.stillTrueAlongside(in: timeline.world).count ?? 0
      lastStep = state.lastRow?.step.id
      next = words.sentences
      countdown = words.countdown(at: state.observation.now)
      chart = StoryEnding(state: state).chart
      hasEnded = state.session.ending != nil
      isReadingStep = state.session.isReadingStep
      suggestion = state.isSuggesting ? state.hint : nil
    }
  }

  let inputs: Inputs
  private(set) var frame: ScreenFrame
  /// Whether it has the whole way of its step.
  let hasArrived: Bool

  /// Whether the step's mark is still on the leg that it was drawn on.
  func canShow(progress: Int) -> Bool {
    frame.movingMarks?.period.contains(progress) ?? (hasArrived == (progress == 1000))
  }

  /// Moves the step's mark, and draws the header again, which has the clock.
  mutating func update(to state: AppState, theme: Theme) {
    if let marks = frame.movingMarks {
      marks.draw(at: state.stepProgress, in: &frame.buffer, theme: theme)
    }
    let row = frame.buffer.bounds.row(0)
    let statements = frame.statements
    frame.buffer.fill(row, theme.base)
    Header(state: state, layers: state.layerContext, isBrief: !frame.geometry.story.isEmpty)
      .render(into: &frame, in: row, theme: theme)
    frame.statements = statements
  }
}

extension AppState {
  /// Whether the open view takes all that changes with time from the snapshot. The others read
  /// timers and messages from the world.
  var drawsOnlySnapshot: Bool {
    [.overview, .nodes, .pods].contains(screen) && session.lesson == nil && !isBooting
  }

  /// Whether anything lies over the view, or frames it.
  fileprivate var hasAnythingOpen: Bool {
    let hasMode = !modes.stack(in: layerContext).isEmpty || session.drill != nil
    let hasCommand = commandLog.isVisible || !session.jobs.all.allSatisfy(\.isFinished)
    let isSmall = screenSize.width < leastWidth || screenSize.height < ScreenLayout.minimum.height
    return hasMode || hasCommand || !overlays.isEmpty || isBig || isSmall || isWhatIfRunning
      || seek != nil || isZoomed && isMarkTravelling
  }
}
