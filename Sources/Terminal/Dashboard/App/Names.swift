import Basics
import Engine
import TerminalCore

/// Type aliases that resolve name clashes between the imported modules.

/// A piece of styled text; virtual time is `TimeSpan` here.
typealias Span = TerminalCore.Span
/// A length of virtual time.
typealias TimeSpan = Basics.Span
/// The engine's timeline, as opposed to the `Timeline` widget.
public typealias WorldTimeline = Engine.Timeline
