import Lessons
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Session

/// A key that the configuration binds keeps working, or Orrery says at the start that it cannot.
struct OwnKeyTests {
  private func desk(keys: String) throws -> Desk {
    let bytes = Array("keys: {\(keys)}".utf8)
    let table = try Configuration.read(bytes, file: "config.yaml", themes: []).keys
    return Desk(picture: (110, 30)) { $0.dashboard.keys = table }
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: ["ctrl-n", "?"]) func itWorksInALesson(
    key: String
  ) throws {
    var desk = try desk(keys: "palette: \"\(key)\"")
    desk.command("lesson tour")
    #expect(!desk.text.contains("reserved") && !desk.text.contains("\(key) Words"), "\(desk.text)")
    desk.press(key)
    #expect(desk.text.contains("What do you want to do"), "\(desk.text)")
  }

  private static let modes: [String: @Sendable (inout Desk) throws -> Void] = [
    "question": { $0.command("lesson L01") },
    "task": {
      $0.command("lesson L27")
      $0.loop.edit { $0.state.modes.terminal.isFocused = false }
    },
    "role": { $0.press("O s") },
    "quiz": {
      $0.command("create deployment shop --image=nginx")
      $0.press("esc Q")
    },
    "drill": { desk in
      let drills = try DrillLibrary().drills.filter { $0.id == "network-1" }
      let player = try DrillPlayer(drills, seed: 5, examSeconds: nil)
      desk.loop.edit { $0.updateSession { $0.play(player) } }
      desk.press("ctrl-]")
    },
    // While a shell has the focus, keys are its text, as in any terminal.
    "shell": {
      $0.command("exec -it deploy/web -- sh")
      $0.loop.edit { $0.state.modes.terminal.isFocused = false }
    },
  ]

  @Test(.enabled(if: Repository.playsLongTests), arguments: modes.keys.sorted())
  func everyFreeKeyWorksOrIsReported(mode: String) throws {
    var start = Desk(picture: (110, 30))
    try Self.modes[mode]?(&start)
    start.settle()
    try #require(!start.state.modes.stack(in: start.state.layerContext).isEmpty, "\(start.text)")
    let characters = (UInt8(ascii: "!")...UInt8(ascii: "~")).map { String(Unicode.Scalar($0)) }
    let names = characters + "abefgknoprtuvwxy".map { "ctrl-\($0)" } + (1...12).map { "f\($0)" }
    let taken = Set(start.state.keys.entries.flatMap(\.keys))
    let free = names.filter { Key(name: $0).map { !taken.contains($0) } == true }
    #expect(free.count > 20)
    for name in free {
      let text = "keys: {theme: '\(name.replacing("'", with: "''"))'}"
      let table = try Configuration.read(Array(text.utf8), file: "config.yaml", themes: []).keys
      var desk = start
      desk.loop.edit { $0.state.keys = table }
      desk.frame()
      if desk.state.notice?.text.contains("binds \(name), which is reserved") == true { continue }
      desk.press(name)
      #expect(desk.state.themeName != start.state.themeName, "\(name) is lost")
    }
  }

  @Test(.enabled(if: Repository.playsLongTests)) func theNotesOpenWithoutTheirKey() throws {
    var desk = try desk(keys: "palette: ctrl-n")
    desk.command("lesson tour")
    #expect(!desk.text.contains("^N Notes"), "\(desk.text)")
    desk.command("lesson notes")
    #expect(desk.text.contains("Speaker's notes"), "\(desk.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aLessonNamesItsReservedKeysOnce() throws {
    var desk = try desk(keys: "palette: [ctrl-r, b], page-down: [page-down, ctrl-f]")
    desk.command("lesson tour")
    #expect(
      desk.text.contains("binds ctrl-r and b, which are reserved in a lesson"), "\(desk.text)")
    desk.command("lesson 2")
    #expect(!desk.text.contains("reserved"), "\(desk.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aDrillNamesItsReservedKeys() throws {
    var desk = try desk(keys: "palette: ctrl-n, quit: x")
    let drills = try DrillLibrary().drills.filter { $0.id == "network-1" }
    let player = try DrillPlayer(drills, seed: 5, examSeconds: nil)
    desk.loop.edit { $0.updateSession { $0.play(player) } }
    desk.frame()
    #expect(desk.text.contains("binds ctrl-n, which is reserved in a drill"), "\(desk.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func theQuizNamesItsReservedKeys() throws {
    var desk = try desk(keys: "palette: b")
    desk.command("create deployment shop --image=nginx")
    desk.press("esc Q")
    #expect(desk.text.contains("binds b, which is reserved in a quiz"), "\(desk.text)")
  }
}
