import Basics
import Engine
import Explain
import Inspection
import KubeAPI
import TerminalCore

/// A piece of text with a role, which the theme maps to colours when it is drawn.
package struct TextRun: Sendable, Hashable {
  package var text: String
  package var role: Role

  package init(_ text: String, _ role: Role = .text) {
    self.text = text
    self.role = role
  }
}

/// A line of a popup, optionally with a fault target for `f` and a link for Enter.
package struct SheetLine: Sendable, Hashable {
  package var runs: [TextRun]
  package var target: Fault.Target?
  /// What Enter opens.
  package var opens: SheetLink?
  /// Whether plain mode prints it on the same line as the one before.
  package var continuesParagraph: Bool = false
  /// What it asserts about the moment at which its sheet was opened.
  package var claims: [Claim] = []

  package init(_ runs: [TextRun], target: Fault.Target? = nil, opens: SheetLink? = nil) {
    self.runs = runs
    self.target = target
    self.opens = opens
  }

  /// Whether the cursor can stop on this line.
  package var isSelectable: Bool { target != nil || opens != nil }

  package init(_ text: String, _ role: Role = .text) { self.init([TextRun(text, role)]) }

  package static func heading(_ text: String) -> SheetLine { SheetLine(text, .title) }

  /// A `Label   value` line. Labels are padded so that the values align.
  package static func field(_ label: String, _ value: String, _ role: Role = .text) -> SheetLine {
    SheetLine([TextRun("  " + padded(label + " ", 14), .dim), TextRun(value, role)])
  }

  /// Splits multi-line text into indented, dimmed lines.
  package static func block(_ text: String) -> [SheetLine] {
    text.split(separator: "\n", omittingEmptySubsequences: false)
      .map { SheetLine("  " + $0, .dim) }
  }
}

/// The destination that Enter opens from a line of a sheet.
package enum SheetLink: Sendable, Hashable {
  /// The diff between two revisions of an object. Revision 0 means before it was created.
  case diff(ObjectReference, from: Int64, to: Int64)
  case row(RowID)
  /// A step in a chain of causes. `butFor` replays the simulation without that step.
  case step(WhySubject, TraceID)
  case butFor(WhySubject, TraceID)
  /// Lines for the command line.
  case commands([String])
}
