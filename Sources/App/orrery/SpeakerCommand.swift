import Application
import ArgumentParser
import Dashboard
import FileAccess
import Ncurses
import Platform
import Session
import TerminalCore

/// `orrery speaker`
struct SpeakerCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "speaker", abstract: "Show the speaker's notes and clock beside a lecture.",
    discussion: """
      Run it in a second terminal. It follows the lecture, or a lesson that was started with \
      --present, under the same account.
      """)

  @Option(help: "The colour theme.") var theme: String?
  @Flag(help: "Use only ASCII characters.") var ascii: Bool = false

  private static let millisecondsBetweenLooks: Int = 200

  func run() throws {
    var dashboard = try DashboardCommand.parse([])
    dashboard.display.theme = theme
    dashboard.display.ascii = ascii
    let user = UserFiles(configurationPath: nil)
    let themeName = dashboard.options(user, nil).dashboard.themeName
    let terminal = dashboard.terminal(user)
    do throws(TerminalError) { try terminal.open() } catch { Failure.badInput("\(error)") }
    let window = SpeakersWindow(
      themeName: themeName, themes: user.themes, depth: terminal.depth, isAscii: terminal.ascii)
    var key: Key?
    while ![.char("q"), .ctrl("c"), .hangup].contains(key) {
      if key == .ctrl("z") { terminal.suspend() }
      let (width, height) = terminal.size
      let now = Date().timeIntervalSince1970
      terminal.present(window.draw(SpeakersCue(in: .state), now: now, width: width, height: height))
      key = terminal.nextEvent(timeoutMilliseconds: Self.millisecondsBetweenLooks)
    }
    terminal.close()
    Terminal.reraisePendingSignal()
  }
}
