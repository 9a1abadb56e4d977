import Basics
import Engine
import FileAccess
import Platform
import Session
import SessionInterface

extension Benchmark {
  /// Saves and resumes 1,000 commands, with and without 1,000 undos among them.
  static let undos1000: Benchmark = Benchmark(name: "undos-1000") {
    let stopwatch = Stopwatch()
    let plain = SavedRunCost(commands: 1000, undoes: false)
    let undone = SavedRunCost(commands: 1000, undoes: true)
    return figures(
      "undos-1000", stopwatch,
      [
        ("bytes", .integer(Int64(undone.bytes))),
        ("bytesRatio", .number(decimal(Double(undone.bytes) / Double(plain.bytes)))),
        ("moreOpenFiles", .integer(Int64(undone.openFiles - plain.openFiles))),
        ("slowestSaveForAKeyMs", .number(decimal(undone.slowestSaveForKey / 1000))),
        ("slowestSaveMs", .number(decimal(undone.slowestSave / 1000))),
        ("resumeRatio", .number(decimal(undone.resumeTime / plain.resumeTime))),
      ])
  }
}

/// With undos, each command is given, undone and given again, so both runs end with the same work.
private struct SavedRunCost {
  let bytes: Int
  let openFiles: Int
  let resumeTime: Double
  /// In microseconds: what comes between a key and its frame, and what follows the frame.
  let slowestSaveForKey: Double
  let slowestSave: Double

  init(commands: Int, undoes: Bool) {
    let state = PrivateFolder(
      FileManager.default.temporaryDirectory.path + "/orrery-bench-" + UUID().uuidString)
    defer { state.remove() }
    var options = ClusterSession.Options()
    options.spec = ClusterSpec(masters: 1, workers: 1)
    options.isPaused = true
    var session = ClusterSession(options)
    var files = SessionFiles()
    files.run = RunPart(in: state)
    var saveTimes: [(forKey: Double, later: Double)] = []
    func timeSaving(isInHurry: Bool) -> Double {
      files.setHurry(isInHurry)
      return Stopwatch.time { _ = files.update(session) }
    }
    func perform(_ command: SessionCommand) {
      session.perform(command)
      repeat { session.advance(now: 0) { true } } while session.isBusy
      _ = session.takeEvents()
      saveTimes.append((timeSaving(isInHurry: true), timeSaving(isInHurry: false)))
    }
    perform(.pause)
    for number in 1...commands {
      let command = SessionCommand.run("create configmap c\(number)")
      for step in undoes ? [command, .undo, command] : [command] { perform(step) }
    }
    slowestSaveForKey = saveTimes.map(\.forKey).max() ?? 0
    slowestSave = saveTimes.map(\.later).max() ?? 0
    openFiles = Paths.names(in: "/dev/fd").count
    _ = files.finish(session)
    bytes = state.size
    resumeTime = Stopwatch.time {
      let resumed = try? SavedRun.all(in: state).first.map { try EarlierWork($0).session(options) }
      precondition(resumed?.timeline.inputs.count == session.timeline.inputs.count, "work is lost")
    }
  }
}
