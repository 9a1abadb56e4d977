import Basics
import Engine
import FileAccess
import Foundation
import TestSupport

@testable import Session

/// A session on a small cluster, started in a folder of its own.
struct Workbench {
  var session: ClusterSession
  let top: TemporaryFolder
  private var now: UInt64 = 1

  private static let booted: ClusterSession = {
    var options = ClusterSession.Options()
    options.spec = ClusterSpec(masters: 1, workers: 1)
    options.isPaused = true
    var session = ClusterSession(options)
    while session.isBusy { session.advance(now: 1) { true } }
    return session
  }()

  /// - Parameter files: by path below the starting folder.
  init(_ files: [String: String] = [:]) throws {
    top = try TemporaryFolder()
    session = Self.booted
    session.user = UserMachine(folder: path("."), state: PrivateFolder(path("../state")))
    try FileManager.default.createDirectory(atPath: path("."), withIntermediateDirectories: true)
    for (name, text) in files { try write(Array(text.utf8), to: name) }
  }

  /// Starts a new session with the same state folder.
  mutating func restart(in folder: String = ".") {
    session = Self.booted
    session.user = UserMachine(folder: path(folder), state: PrivateFolder(path("../state")))
  }

  func path(_ name: String) -> String {
    top.url.appendingPathComponent("start/" + name).standardized.path
  }

  func write(_ bytes: [UInt8], to name: String) throws {
    try OutputFile.createFolder(Paths.folder(of: path(name)))
    try Data(bytes).write(to: URL(fileURLWithPath: path(name)))
  }

  func bytes(_ name: String) -> [UInt8]? { try? InputFile.read(path(name)) }

  subscript(name: String) -> String? { bytes(name).map { String(decoding: $0, as: UTF8.self) } }

  /// The contents of the files at any depth below a folder, by name. Links are left out.
  func contents(of folder: String) -> [String: [UInt8]] {
    let names = FileManager.default.subpaths(atPath: path(folder)) ?? []
    return names.reduce(into: [:]) { found, name in
      guard FileStatus.linkOwner(path(folder + "/" + name)) == nil else { return }
      found[name] = bytes(folder + "/" + name)
    }
  }

  mutating func settle() {
    for _ in 0..<10_000 {
      now += 10_000
      session.advance(now: now) { true }
      if !session.isBusy || session.isDownloading { return }
    }
  }

  /// Runs a line at `:`, and returns what it printed.
  @discardableResult
  mutating func run(_ line: String) -> String { run(line) { _ in } }

  /// - Parameter meanwhile: called once the line has started.
  mutating func run(_ line: String, meanwhile: (Workbench) throws -> Void) rethrows -> String {
    session.perform(.closeShell)
    session.perform(.run(line))
    for _ in 0..<3 { session.pump() }
    try meanwhile(self)
    settle()
    if session.command?.isWaiting == true {
      session.passTimeForCommand()
      settle()
    }
    return session.command?.text ?? ""
  }

  /// Types a line in the workstation's terminal, and returns what appeared.
  @discardableResult
  mutating func type(_ line: String) -> String {
    if session.podShell == nil || session.podShell?.ending != nil {
      session.perform(.run("bash"))
      settle()
    }
    let before = session.podShell?.scrollback.lineCount ?? 0
    session.perform(.typeInShell(Array(line.utf8) + [13]))
    settle()
    // A line that waits for the cluster follows the clock.
    for _ in 0..<120 where session.podShell?.mayWaitForCluster == true {
      if session.podShell?.isAtPrompt(in: session.timeline) == true { break }
      session.perform(.step(.seconds(1)))
      settle()
    }
    return (session.podShell?.scrollback.lines(after: before + 1) ?? []).joined(separator: "\n")
  }
}
