import Foundation
import TestSupport
import Testing

/// The built `orrery`, run as a process.
struct OrreryCommand {
  let exitCode: Int32
  let output: String
  let errors: String
  let cpuSeconds: Double

  var errorLines: [Substring] { errors.split(separator: "\n") }

  /// Runs the program to completion with `input` on standard input.
  init(
    _ arguments: [String], input: Data = Data(), environment: [String: String] = [:],
    after shellCommand: String? = nil
  ) throws {
    let shell = shellCommand.map { ["-c", $0 + "; exec \"$0\" \"$@\"", Repository.binary.path] }
    let process = try ChildProcess(
      shell == nil ? Repository.binary : URL(fileURLWithPath: "/bin/sh"), (shell ?? []) + arguments,
      input: input, environment: environment)
    exitCode = process.wait()
    output = process.output
    errors = process.errors
    cpuSeconds = process.cpuSeconds ?? 0
  }
}

/// The path of a shipped example file. The scenario tests use the same files.
func dataFile(_ name: String) -> String {
  Repository.path("Sources/Examples/" + name)
}
