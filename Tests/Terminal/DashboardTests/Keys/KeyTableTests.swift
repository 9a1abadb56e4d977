import Engine
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Screens
@testable import Session

/// Every key and command that the help names does something, or says why it does not.
struct KeyTableTests {
  /// Whether a user would notice that anything has happened.
  private func isNoticed(at desk: Desk, _ change: (inout App) -> Void) -> Bool {
    var before = desk.state
    before.notice = nil
    var app = desk.loop.app
    app.state = before
    change(&app)
    let after = app.state
    let hasActed =
      after.notice != nil || !after.effects.isEmpty || after.prompt != nil || after.isBusy
      || after.modes.typingGuard.cause != nil || after.overlays.count != before.overlays.count
      || after.screen != before.screen
    func picture(_ state: AppState) -> CellBuffer {
      MainScreen.render(state, width: desk.width, height: desk.height, theme: desk.loop.theme)
        .buffer
    }
    return hasActed || picture(after) != picture(before)
  }

  /// At the end of a list one of these has nowhere to go, so the other must.
  private static let opposites: [String: String] = [
    "up": "down", "left": "right", "page-up": "page-down", "top": "bottom",
  ]

  /// The keys that lead to each place: the views, and a sheet of each kind.
  private static let places: [String] = [
    "1", "1 v", "2", "3", "4", "5", "6", "7", "8", "9", "0", "4 enter", "4 d", "?", "? ?", "L", "W",
    "K", "w",
  ]

  @Test(.enabled(if: Repository.playsLongTests), arguments: places)
  func noKeyOfTheHelpIsSilent(place: String) {
    var desk = Desk()
    desk.press(place)
    desk.settle()
    desk.loop.edit { $0.state.effects = [] }
    let entries = desk.state.keys.entries.filter { $0.intent != .confirm }
    let silent = entries.filter { entry in
      !entry.keys.prefix(1).allSatisfy { key in isNoticed(at: desk) { $0.handle(key) } }
    }
    let ids = silent.map(\.id)
    for entry in silent {
      let isThere =
        desk.state.overlays.isEmpty && [.view(desk.state.screen), .back].contains(entry.intent)
      let opposite = Self.opposites[entry.id] ?? Self.opposites.first { $0.value == entry.id }?.key
      let isAtEnd = opposite.map { !ids.contains($0) } == true
      #expect(isThere || isAtEnd, "\(entry.id) does nothing after \(place)")
    }
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aLessonsKeyThatDoesNotApplySaysSo() {
    var desk = Desk(picture: (80, 24))
    desk.command("lesson tour")
    desk.press("ctrl-g")
    #expect(desk.text.contains("not possible now: Show a hint"), "\(desk.text)")
  }

  // MARK: Logs and describe

  @Test(.enabled(if: Repository.playsLongTests), arguments: ["4", "4 enter"])
  func aPodHasLogsAndADescription(place: String) throws {
    var desk = Desk()
    desk.press(place)
    let pod = try #require(desk.state.reference(of: desk.state.selectedRow)).key.name
    desk.press("l")
    desk.settle()
    #expect(desk.session.command?.title == "kubectl logs \(pod) -n default")
    #expect(desk.text.contains("Ready to accept connections"), "\(desk.text)")
    desk.press("esc d")
    desk.settle()
    #expect(desk.text.contains(/Name: +cache-/), "\(desk.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aNodeHasItsKubeletsLogAndADescription() {
    var desk = Desk()
    desk.press("3 l")
    desk.settle()
    #expect(desk.text.contains("worker-1 kubelet:"), "\(desk.text)")
    desk.press("esc 1 d")
    desk.settle()
    #expect(desk.text.contains(/Name: +worker-1/), "\(desk.text)")
  }

  @Test func theKeysKeepTheirMeaningWhereTheyHadOne() {
    var desk = Desk(picture: (80, 24))
    desk.press("l")
    #expect(desk.state.selectedRow == .node("worker-2") && desk.session.command == nil)
    desk.press("9 d")
    #expect(desk.session.command == nil)
  }

  // MARK: Released names

  /// The action names, each with its keys.
  private static let releasedActions: KeyValuePairs<String, String> = [
    "application": "p", "arrange": "v", "back": "esc", "big": "Z", "bottom": "end G",
    "branches": "B", "faults": "A", "next-change": "]", "step-back": "[", "columns": "c",
    "command-log": "L", "copy": "y", "deliver": "d", "do-step": "x", "down": "down j", "drop": "D",
    "edit": "e", "fail": "f", "faster": "+ =", "fault-menu": "F", "filter": "/", "fold": "o",
    "forward": ">", "heal-all": "H", "help": "? f1", "history": "Y", "hold": "b",
    "leave-shell": "ctrl-]", "left": "left h", "lessons": "P", "load-down": "U", "load-up": "u",
    "mark": "m", "marks": "'", "next-event": ";", "next-step": "N", "next-pane": "tab",
    "next-reconcile": "R", "next-write": "n", "node-menu": "J", "open": "enter",
    "open-slow-motion": "V",
    "page-down": "page-down ctrl-d", "page-up": "page-up ctrl-u", "palette": "ctrl-k",
    "pod-shell": "i", "previous-pane": "shift-tab", "prompt": ":", "quit": "q ctrl-c", "quiz": "Q",
    "raft-message": "M", "reverse": "S", "rewind": "< ,", "right": "right l", "role": "O",
    "run": "space", "shell": "!", "guided-pace": "a", "slower": "-", "sort": "s",
    "suspend": "ctrl-z", "theme": "t", "themes": "T", "tick": ".", "top": "home g", "tour": "I",
    "up": "up k", "view-0": "0", "view-1": "1", "view-2": "2", "view-3": "3", "view-4": "4",
    "view-5": "5", "view-6": "6", "view-7": "7", "view-8": "8", "view-9": "9", "what-if": "W",
    "why": "w", "why-cluster": "C", "without": "r", "words": "K", "workstation": "$",
    "confirm": "y",
    "zoom": "z",
  ]

  private func table(binding name: String) throws -> KeyTable {
    try Configuration.read(Array("keys: {'\(name)': f9}".utf8), file: "config.yaml", themes: [])
      .keys
  }

  @Test func everyReleasedActionKeepsItsNameAndItsKeys() throws {
    for (name, keys) in Self.releasedActions {
      let rebound = try table(binding: name)
      let entry = try #require(rebound.entries.first { $0.keys == [.function(9)] }, "\(name)")
      for context in entry.contexts {
        #expect(rebound.intent(.function(9), in: context) == entry.intent, "\(name)")
        for word in keys.split(separator: " ") {
          let key = try #require(Key(name: String(word)), "\(word)")
          #expect(KeyTable().intent(key, in: context) == entry.intent, "\(name): \(word)")
        }
      }
    }
  }

  private static let releasedCommands: [String] = [
    "fail node/worker-2 cut", "heal all", "kill process/master-1/etcd", "ssh worker-1 hostname",
    "restart control-plane", "why", "why node/worker-2", "faults", "node add worker",
    "kubeadm join",
    "load web 400", "goto +5s", "speed 10", "theme nord", "big", "export screen.svg",
    "record mine.yaml", "save monday", "cast session.cast", "filter web", "mark here",
    "branch mine",
    "branches", "topology external", "log", "keys", "request", "lesson", "lessons",
    "lesson save mine.yaml", "help", "quit", "q", "q!", "deploy", "get pods", "etcdctl member list",
  ]

  @Test(.enabled(if: Repository.playsLongTests)) func everyReleasedCommandRuns() {
    let desk = Desk()
    for line in Self.releasedCommands {
      var app = desk.loop.app
      app.handle(Intent.submit(line))
      let state = app.state
      let isRefused = state.prompt != nil || [.warn, .error].contains(state.notice?.role)
      #expect(
        !isRefused && app.session.command?.exitCode ?? 0 == 0,
        "\(line): \(state.notice?.text ?? "")")
      #expect(
        state.themeName != desk.state.themeName || isNoticed(at: desk) { $0 = app }, "\(line)")
    }
  }
}
