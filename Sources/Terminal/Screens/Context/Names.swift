import TerminalCore

/// A piece of styled text; virtual time is `TimeSpan` here.
package typealias Span = TerminalCore.Span
