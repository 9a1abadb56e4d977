import Lessons
import TerminalCore
import Testing

@testable import Dashboard
@testable import Session

/// A key that the configuration binds keeps working, or Orrery says at the start that it cannot.
struct OwnKeyTests {
  private func desk(keys: String) throws -> Desk {
    let bytes = Array("keys: {\(keys)}".utf8)
    let table = try Configuration.read(bytes, file: "config.yaml", themes: []).keys
    return Desk(picture: (110, 30)) { $0.keys = table }
  }

  @Test(arguments: ["ctrl-n", "?"]) func itWorksInALesson(key: String) throws {
    var desk = try desk(keys: "palette: \"\(key)\"")
    desk.command("lesson tour")
    #expect(!desk.text.contains("reserved") && !desk.text.contains("\(key) Words"), "\(desk.text)")
    desk.press(key)
    #expect(desk.text.contains("What do you want to do"), "\(desk.text)")
  }

  @Test func theNotesOpenWithoutTheirKey() throws {
    var desk = try desk(keys: "palette: ctrl-n")
    desk.command("lesson tour")
    #expect(!desk.text.contains("^N Notes"), "\(desk.text)")
    desk.command("lesson notes")
    #expect(desk.text.contains("Speaker's notes"), "\(desk.text)")
  }

  @Test func aLessonNamesItsReservedKeysOnce() throws {
    var desk = try desk(keys: "palette: [ctrl-r, b], page-down: [page-down, ctrl-f]")
    desk.command("lesson tour")
    #expect(
      desk.text.contains("binds ctrl-r and b, which are reserved in a lesson"), "\(desk.text)")
    desk.command("lesson 2")
    #expect(!desk.text.contains("reserved"), "\(desk.text)")
  }

  @Test func aDrillNamesItsReservedKeys() throws {
    var desk = try desk(keys: "palette: ctrl-n, quit: x")
    let drills = try DrillLibrary().drills.filter { $0.id == "network-1" }
    let player = try DrillPlayer(drills, seed: 5, examSeconds: nil)
    desk.loop.edit { $0.updateSession { $0.play(player) } }
    desk.frame()
    #expect(desk.text.contains("binds ctrl-n, which is reserved in a drill"), "\(desk.text)")
  }

  @Test func theQuizNamesItsReservedKeys() throws {
    var desk = try desk(keys: "palette: b")
    desk.command("create deployment shop --image=nginx")
    desk.press("esc Q")
    #expect(desk.text.contains("binds b, which is reserved in a quiz"), "\(desk.text)")
  }
}
