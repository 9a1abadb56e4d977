import Screens
import SessionInterface
import Story
import TerminalCore

/// What a mode, an overlay or a command asks of the dashboard.
enum LayerAction {
  case say(String, Role = .info)
  case clearNotice
  case send(SessionCommand)
  case effect(Effect)
  case apply(Intent)
  /// Offers a key anew, to the layers that the earlier actions have left.
  case press(Key)
  /// Gives the key to the next layer as well.
  case passOn

  /// Opens the command line, and types this text.
  case ask(String)
  /// Opens the bottom line with this text on it.
  case prompt(PromptKind, String)
  /// Runs the lines that the user has entered, in order.
  case enter([String])
  /// Filters the list or searches the sheet, whichever the bottom line is open for.
  case narrow(String)
  /// Adds a line to the history.
  case remember(String)
  case closeTerminal

  case open(any Overlay)
  case openMenu(Menu.Topic)
  case openDetails(RowID)
  case openList(ListSettings)
  case closeTopOverlay
  case closeMenus
  case closeOverlays
  case hideCommandLog
  case startWhatIf(WhatIfState)
  case stopWhatIf

  case setTheme(String)
  case setLayout(OverviewLayout)
  case focus(Pane)
  /// Moves the focus there too.
  case select(Pane, index: Int)
  case selectNode(String)
  case readRows
  /// Applies a scene's keys to its view, without their commands and notices.
  case arrange([Intent])
  case pointAtFocus
  case slowMotion(SlowMotion.Subject, keeping: ((SlowMotion.Hop) -> Bool)? = nil)

  static var sayBooting: LayerAction { .say(SessionEvent.bootingNotice) }

  static func confirm(_ question: Question) -> LayerAction { .open(QuestionBox(question)) }

  var passesOn: Bool { if case .passOn = self { true } else { false } }
}
