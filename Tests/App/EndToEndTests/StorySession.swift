import Foundation
import Ncurses
import Synchronization
import TerminalCore
import TestSupport

/// Runs the program on its own pseudo terminal and feeds its output to a terminal emulator.
final class StorySession {
  let folder: TemporaryFolder
  private let pty: PseudoTerminal
  private var screen: VTScreen
  private var isGone = false
  private var isHungUp = false
  private(set) var bytesRead = 0
  /// The program's process group, if it runs as a shell job.
  private var job: Int32?
  private var isShell = false

  init?(_ story: Story) throws {
    let folder = try TemporaryFolder()
    self.folder = folder
    for file in story.files {
      let url = folder.url.appendingPathComponent(file.name)
      try FileManager.default.createDirectory(
        at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
      try Data(file.text.utf8).write(to: url)
    }
    // Most stories read the tables at a steady speed. One that names a layout gets the defaults.
    let config = folder.read("orrery/config.yaml")
    if !config.contains("overview:") {
      try FileManager.default.createDirectory(
        at: folder.url.appending(path: "orrery"), withIntermediateDirectories: true)
      let speed = config.contains("speed:") ? "" : "speed: 1\n"
      _ = try folder.write("orrery/config.yaml", Data((config + "overview: tables\n" + speed).utf8))
    }
    for link in story.links {
      try FileManager.default.createSymbolicLink(
        atPath: folder.url.appendingPathComponent(link.name).path, withDestinationPath: link.target)
    }
    var environment = [
      "TERM": "xterm-256color", "COLORTERM": "truecolor", "LANG": "C.UTF-8",
      "XDG_CONFIG_HOME": folder.url.path, "XDG_STATE_HOME": folder.url.path + "/state",
    ]
    for (key, value) in story.environment { environment[key] = value }
    let settings = environment.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value)" }
    let path = folder.url.path
    let arguments = story.arguments.map { $0.replacingOccurrences(of: "$DIR", with: path) }
    let command = [Repository.binary.path] + arguments
    let started = try Self.shell(story, command, folder.url)
    guard
      let pty = PseudoTerminal(
        running: ["/usr/bin/env", "-u", "NO_COLOR"] + settings + started, width: story.width,
        height: story.height)
    else { return nil }
    self.pty = pty
    screen = VTScreen(width: story.width, height: story.height)
    guard story.shell != nil else { return }
    isShell = true
    _ = wait(seconds: 10) { $0.text.contains("shell>") }
    type(command.map { "'\($0)'" }.joined(separator: " ") + "\r")
    _ = wait(seconds: 10) { $0.hasJob }
  }

  /// The command to launch: an interactive bash if the story uses a shell, otherwise `command`.
  private static func shell(_ story: Story, _ command: [String], _ folder: URL) throws -> [String] {
    guard let first = story.shell else { return command }
    // Turn off the shell's bracketed paste mode, or the test would attribute it to the program.
    let setup = "PS1='shell> '; HISTFILE=; bind 'set enable-bracketed-paste off'; \(first)\n"
    let file = folder.appendingPathComponent("shell.rc")
    try Data(setup.utf8).write(to: file)
    return ["/bin/bash", "--noprofile", "--rcfile", file.path, "-i"]
  }

  var text: String { screen.buffer.plainText() }
  var lines: [String] {
    text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
  }
  var modes: Set<Int> { screen.modes }
  var commands: [String] { screen.commands }

  /// Reads output for the given time. Returns false once the program has closed the terminal.
  @discardableResult
  func read(milliseconds: Int) -> Bool {
    guard !isGone else { return false }
    guard let bytes = pty.read(timeoutMilliseconds: milliseconds) else {
      isGone = true
      return false
    }
    bytesRead += bytes.count
    screen.feed(bytes)
    return true
  }

  func type(_ text: String) { pty.type(text) }

  func resize(_ width: Int, _ height: Int) {
    read(milliseconds: 0)
    screen = VTScreen(width: width, height: height)
    pty.resize(width: width, height: height)
  }

  /// Reads output until the condition holds. Returns false on timeout.
  func wait(seconds: Double = 40, until holds: (StorySession) -> Bool) -> Bool {
    let end = Date().addingTimeInterval(seconds)
    while Date() < end {
      if holds(self) { return true }
      if !read(milliseconds: 50) { return holds(self) }
    }
    return holds(self)
  }

  /// Waits until the program has redrawn after the last key, or has had time to.
  func settle() {
    let before = bytesRead
    let end = Date().addingTimeInterval(1.5)
    while bytesRead == before, Date() < end, read(milliseconds: 50) {}
    read(milliseconds: 50)
  }

  /// Signals the program, or its process group if it runs as a shell job.
  func signal(_ number: Int32) {
    _ = hasJob
    kill(job.map { -$0 } ?? pty.child, number)
  }

  /// Whether a shell job is in the foreground. Records its process group in `job`.
  private var hasJob: Bool {
    let group = pty.foregroundGroup
    guard group > 0, group != pty.child else { return false }
    job = group
    return true
  }

  /// Closes the terminal while the program is running.
  func hangUp() {
    read(milliseconds: 0)
    pty.closeMaster()
    isGone = true
    isHungUp = true
  }

  /// Waits for the program to exit without reaping it, so that its exit code can be read later.
  func waitForEnd(seconds: Double) -> Bool {
    let end = Date().addingTimeInterval(seconds)
    while Date() < end {
      var info = siginfo_t()
      let status = waitid(P_PID, id_t(pty.child), &info, WEXITED | WNOHANG | WNOWAIT)
      if status != 0 || info.si_signo == SIGCHLD { return true }
      if isGone { Thread.sleep(forTimeInterval: 0.02) } else { read(milliseconds: 20) }
    }
    return false
  }

  /// The screen position of the first occurrence of the text.
  func place(of wanted: String) -> Point? {
    for (y, line) in lines.enumerated() {
      if let range = line.range(of: wanted) {
        return Point(x: TextWidth.of(String(line[..<range.lowerBound])), y: y)
      }
    }
    return nil
  }

  /// Closes the terminal and returns the program's exit code, or 128 plus the signal that killed
  /// it.
  func finish(isDone: Bool) -> Int {
    if isShell {
      settle()
      type(isDone ? "" : "\u{3}")
      _ = wait(seconds: 20) { !$0.hasJob }
      read(milliseconds: 100)
      type("exit\r")
      _ = wait(seconds: 10) { $0.isGone }
    } else if !isDone {
      settle()
      type("\u{3}")
      _ = wait(seconds: 10) { $0.isGone }
    } else {
      _ = wait(seconds: 20) { $0.isGone }
    }
    if !waitForEnd(seconds: isDone ? 20 : 2) { kill(pty.child, SIGKILL) }
    let code = pty.wait()
    if !isHungUp { pty.close() }
    return code
  }
}
