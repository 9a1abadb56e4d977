import ArgumentParser
import Basics
import FileAccess
import KubeAPI
import Session

/// `orrery runs`
struct RunsCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "runs", abstract: "List the saved runs, which `orrery --resume NAME` opens.")

  @Option(help: ArgumentHelp("Delete this run.", valueName: "name")) var delete: String?

  func run() {
    if let delete {
      do throws(FileProblem) { try SavedRun.open(delete, in: .state).root.remove() } catch {
        Failure.badInput("--delete \(error)")
      }
      return print("deleted \(delete)".escapingControls)
    }
    let runs = SavedRun.all(in: .state)
    guard !runs.isEmpty else { return print(SessionStart.noRuns) }
    let rows = [["NAME", "SAVED", "LENGTH", "WHAT WAS DONE"]] + runs.map(\.summary)
    for line in TextTable.lines(rows.map { $0.map(\.escapingControls) }, gap: 2) { print(line) }
  }
}
