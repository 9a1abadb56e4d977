import Branching
import TerminalCore

/// A piece of styled text; virtual time is `TimeSpan` here.
typealias Span = TerminalCore.Span
/// The engine's timeline, as opposed to the `Timeline` widget.
public typealias WorldTimeline = Branching.Timeline
