import ArgumentParser
import Basics
import Lessons
import Manifests

/// `orrery drill [ID|FILE]`
struct DrillCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "drill", abstract: "Repair a cluster that was broken in secret.")

  @Argument(help: "An ID from --list, or a file of drills.") var drill: String?
  @Option(help: "The seed, which picks the drill, its names and its victim.") var seed: UInt64?
  @Flag(help: "Play the model repair without a screen.") var check: Bool = false

  func run() throws {
    do {
      var pool: [DrillSource] = try DrillLibrary().drills
      if let drill {
        pool = pool.filter { $0.id == drill }
        if pool.isEmpty {
          pool = try DrillLibrary(bytes: ManifestReader.bytes(path: drill), file: drill).drills
        }
      }
      let result = try DrillCheck(Drill(pool.shuffled(seed: seed ?? 1)[0], seed: seed ?? 1))
      for line in result.lines { print(line.escapingControls) }
      if !result.passed { throw ExitCode(result.brokeInvariant ? 3 : 1) }
    } catch let problem as ManifestProblem {
      Failure.badInput(problem.description)
    }
  }
}
