import Basics
import Branching
import ContainerModel
import Engine
import FileAccess
import SessionInterface

// What the dashboard's terminal asks of the workstation.
extension ClusterSession {
  mutating func start(inTerminal line: String, after lastExitCode: Int32) {
    guard !isBooting else { return sayBooting() }
    letLastChangeAct()
    let settings = timeline.loginSettings
    var command = TypedCommand(line, settings, isInTerminal: true)
    // The last line may have needed no shell.
    if line.contains("$?"), lastExitCode != settings.status {
      let script = "(exit \(lastExitCode)); " + command.text
      command = TypedCommand(script, settings, isInTerminal: true)
    }
    let started = jobs.count
    if let words = command.plainWords, words.first == "ssh", !settings.names.contains("ssh") {
      logIn(with: Array(words.dropFirst()), typedAs: line)
    } else {
      start(command, typedAs: line)
    }
    // It holds the prompt, so even at a pause it gets the time to run into its timeout.
    if jobs.count > started, !SSHRun.mayWait(command.text) { commands.setScripted(true) }
  }

  private mutating func logIn(with arguments: [String], typedAs line: String) {
    do throws(SSHCommand.Problem) {
      start(try SSHCommand(arguments: arguments), line: line)
    } catch {
      emit(.commandRefused(line: line, reason: error.message))
    }
  }

  /// The paths that begin with a word. That of a folder ends in a slash.
  func names(beginning prefix: String, on machine: String, in folder: String) -> [String] {
    let parent = prefix.lastIndex(of: "/").map { String(prefix[...$0]) } ?? ""
    let showsDotFiles = prefix.dropFirst(parent.count).first == "."
    let names = names(in: parent, on: machine, seenFrom: UserMachine.path(of: folder, in: "/"))
    return names.filter { showsDotFiles || $0.first != "." }.map { parent + $0 }
      .filter { $0.hasPrefix(prefix) }
  }

  private func names(in parent: String, on machine: String, seenFrom folder: String) -> [String] {
    let path = UserMachine.path(of: parent, in: folder)
    func own(_ files: NodeFiles) -> [String] {
      files.names(in: path).map {
        $0 + (files.isDirectory(NodeFiles.resolve($0, in: path)) ? "/" : "")
      }
    }
    guard machine == NodeLogin.workstation else {
      return timeline.world.host(named: machine).map { own(timeline.world[filesOf: $0.id]) } ?? []
    }
    return Set(own(workstationFiles) + (user?.names(in: path) ?? [])).sorted()
  }
}

extension TypedCommand {
  /// Nil unless it is one call, with nothing to expand, redirect or read.
  fileprivate var plainWords: [String]? {
    guard line.isSimple, let call = line.calls.first, call.input == nil, call.assignments.count == 0
    else { return nil }
    return call.words.compactMap(\.self)
  }
}

extension UserMachine {
  /// Those of the real files that the workstation shows in one of its folders.
  fileprivate func names(in path: String) -> [String] {
    (realPath(of: path).map(Paths.names(in:)) ?? []).compactMap { name in
      let status = realPath(of: NodeFiles.resolve(name, in: path)).flatMap(FileStatus.init)
      return status.map { name + ($0.isFolder ? "/" : "") }
    }
  }
}
