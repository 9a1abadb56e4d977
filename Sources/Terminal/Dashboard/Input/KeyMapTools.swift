import Screens
import TerminalCore

extension KeyMap {
  /// Bindings for fault menus, load, bookmarks, themes, search and other tools.
  static let tools: [KeyMapEntry] = [
    KeyMapEntry(
      "fault-menu", "Fault menu", .cluster, [.char("F")], [.main, .popup], priority: 9, .faultMenu),
    KeyMapEntry(
      "faults", "Active faults", .cluster, [.char("A")], [.main, .popup], priority: 4, .broken),
    KeyMapEntry(
      "guided-pace", "Guided pace on or off", .time, [.char("a")], [.main, .popup],
      priority: 5, .guidedPace),
    KeyMapEntry(
      "open-slow-motion", "This step in slow motion", .time, [.char("V")], [.main], .slowMotion),
    KeyMapEntry("why-cluster", "What is wrong?", .cluster, [.char("C")], [.main], .whyCluster),
    KeyMapEntry("what-if", "What if? Try every failure", .cluster, [.char("W")], [.main], .whatIf),
    KeyMapEntry("quiz", "Quiz: who acts next?", .cluster, [.char("Q")], [.main], .quiz),
    KeyMapEntry("role", "Take over, or hand back", .cluster, [.char("O")], [.main], .role),
    KeyMapEntry("node-menu", "Add or remove a node", .cluster, [.char("J")], [.main], .nodeMenu),
    KeyMapEntry(
      "scale-up", "Scale up: one pod more", .cluster, [.char(")")], [.main], .scale(by: 1)),
    KeyMapEntry(
      "scale-down", "Scale down: one pod less", .cluster, [.char("(")], [.main], .scale(by: -1)),
    KeyMapEntry("load-up", "More load", .cluster, [.char("u")], [.main], .turnLoad(isUp: true)),
    KeyMapEntry("load-down", "Less load", .cluster, [.char("U")], [.main], .turnLoad(isUp: false)),
    KeyMapEntry("mark", "Bookmark this moment", .time, [.char("m")], [.main], .mark),
    KeyMapEntry("marks", "Bookmarks", .time, [.char("'")], [.main], .marks),
    KeyMapEntry(
      "branches", "Branches", .time, [.char("B")], [.main], priority: 4, .branches),
    KeyMapEntry("themes", "Choose a theme", .view, [.char("T")], [.main], .themes),
    KeyMapEntry("big", "Big mode", .view, [.char("Z")], [.main], .big),
    KeyMapEntry(
      "filter", "Filter a list, search a text", .view, [.char("/")], [.main, .popup], priority: 3,
      .filter),
    KeyMapEntry(
      "palette", "Search actions", .program, [.ctrl("k")], [.main, .popup], priority: 6,
      .palette),
    KeyMapEntry(
      "command-log", "Command log", .program, [.char("L")], [.main, .popup], .commandLog),
    KeyMapEntry("shell", "Your shell: kubectl, ssh", .program, [.char("!")], [.main], .shell),
    KeyMapEntry("lessons", "Lessons", .program, [.char("P")], [.main], .lesson("")),
    KeyMapEntry("tour", "Take the tour", .program, [.char("I")], [.main], .lesson("tour")),
    KeyMapEntry("words", "Words on this screen", .program, [.char("K")], [.main, .popup], .words),
    KeyMapEntry("copy", "Copy the selection", .program, [.char("y")], [.main, .popup], .copy),
  ]
}
