import Basics
import Engine
import FileAccess
import Foundation
import Manifests
import Session
import SessionInterface
import TestSupport

/// A session on a small cluster, started in a folder of its own.
package struct Workbench {
  package var session: ClusterSession
  package let top: TemporaryFolder
  private var now: UInt64 = 1

  private static let small: ClusterSession = .booted(ClusterSpec(masters: 1, workers: 1))

  /// - Parameter files: by path below the starting folder.
  package init(_ files: [String: String] = [:]) throws {
    top = try TemporaryFolder()
    session = Self.small
    session.set(.machine(UserMachine(folder: path("."), state: PrivateFolder(path("../state")))))
    try FileManager.default.createDirectory(atPath: path("."), withIntermediateDirectories: true)
    for (name, text) in files { try write(Array(text.utf8), to: name) }
  }

  /// Starts a new session with the same state folder.
  package mutating func restart(in folder: String = ".") {
    session = Self.small
    session.set(.machine(UserMachine(folder: path(folder), state: PrivateFolder(path("../state")))))
  }

  package func path(_ name: String) -> String {
    top.url.appendingPathComponent("start/" + name).standardized.path
  }

  package func write(_ bytes: [UInt8], to name: String) throws {
    try OutputFile.createFolder(Paths.folder(of: path(name)))
    try Data(bytes).write(to: URL(fileURLWithPath: path(name)))
  }

  package func bytes(_ name: String) -> [UInt8]? { try? InputFile.read(path(name)) }

  package subscript(name: String) -> String? {
    bytes(name).map { String(decoding: $0, as: UTF8.self) }
  }

  /// The contents of the files at any depth below a folder, by name. Links are left out.
  package func contents(of folder: String) -> [String: [UInt8]] {
    let names = FileManager.default.subpaths(atPath: path(folder)) ?? []
    return names.reduce(into: [:]) { found, name in
      guard FileStatus.linkOwner(path(folder + "/" + name)) == nil else { return }
      found[name] = bytes(folder + "/" + name)
    }
  }

  package mutating func settle() {
    for _ in 0..<10_000 {
      now += 10_000
      session.advance(now: now) { true }
      if !session.isBusy || session.isDownloading { return }
    }
  }

  /// Runs a line at `:`, and returns what it printed.
  @discardableResult
  package mutating func run(_ line: String) -> String { run(line) { _ in } }

  /// - Parameter meanwhile: called once the line has started.
  package mutating func run(_ line: String, meanwhile: (Workbench) throws -> Void) rethrows
    -> String
  {
    session.perform(.closeShell)
    session.perform(.run(line))
    for _ in 0..<3 { session.pass(.zero) }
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
  package mutating func type(_ line: String) -> String {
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

extension ClusterSession {
  /// Steps the clock until the foreground command has ended, for two minutes at most.
  package mutating func passTimeForCommand() {
    let end = timeline.now + .minutes(2)
    while command?.isWaiting == true, timeline.now < end { perform(.step(.milliseconds(100))) }
  }

  /// A paused session that has booted, and applied the manifests.
  package static func booted(_ spec: ClusterSpec, manifests: [ManifestDocument] = [])
    -> ClusterSession
  {
    var options = ClusterSession.Options()
    options.spec = spec
    options.manifests = manifests
    options.isPaused = true
    var session = ClusterSession(options)
    session.set(.machine(nil))
    session.settle()
    return session
  }

  /// Gives it turns for as long as it has work.
  package mutating func settle() {
    while isBusy { advance(now: 1) { true } }
  }

  /// Returns the events that the command has led to.
  @discardableResult
  package mutating func play(_ command: SessionCommand) -> [SessionEvent] {
    perform(command)
    settle()
    return takeEvents()
  }
}
