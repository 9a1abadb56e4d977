import ArgumentParser
import Platform

/// The flag of the commands that use every core.
struct ThreadOptions: ParsableArguments {
  @Option(help: "How many threads to use; the output is the same. Default: one for each core.")
  var threads: Int?

  var count: Int { threads ?? Parallel.coreCount }

  mutating func validate() throws {
    guard let threads, !(1...1024).contains(threads) else { return }
    throw ValidationError("--threads \(threads): expected a number from 1 to 1024")
  }
}
