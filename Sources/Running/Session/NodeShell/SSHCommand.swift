import Basics
import ContainerModel
import KubeAPI

/// The arguments of `ssh [-t] [root@]NODE [COMMAND]`.
package struct SSHCommand: Sendable {
  package struct Problem: Error {
    package let message: String
  }

  package private(set) var user: String = "root"
  package private(set) var host: String
  /// Empty for a shell.
  package var command: String
  /// `-t` or `-T`.
  package private(set) var wantsTTY: Bool?
  /// False with `-n`.
  package private(set) var readsInput: Bool = true

  /// For the user's own login on the workstation: their files, and what precedes the command.
  var machine: UserMachine?
  var delivery: FileDelivery?
  var notes: [FileNote] = []
  var isReading: Bool = false

  init(host: String, command: String) { (self.host, self.command) = (host, command) }

  /// Whether an `-o` setting changes nothing here: no login asks a question or hangs.
  private static func isHarmless(_ setting: String) -> Bool {
    ["BatchMode=", "ConnectTimeout=", "StrictHostKeyChecking="].contains(where: setting.hasPrefix)
  }

  /// From words that a shell has split. As in ssh, the command's are joined with spaces.
  package init(arguments: [String]) throws(Problem) {
    self.init(host: "", command: "")
    var rest = arguments[...]
    var target: String?
    // Options may stand before and after the machine's name.
    while let option = rest.first, option.hasPrefix("-") || target == nil {
      rest.removeFirst()
      if option == "--", target != nil { break }
      switch option {
      case _ where !option.hasPrefix("-"): target = option
      case "-q", "--": break
      case "-o" where Self.isHarmless(rest.first ?? ""): rest.removeFirst()
      case "-t", "-tt": wantsTTY = true
      case "-T": wantsTTY = false
      case "-n": readsInput = false
      default:
        throw Problem(message: "ssh: \(option) is not simulated; the options are -t, -T, -n and -q")
      }
    }
    guard let target else {
      throw Problem(message: "usage: ssh [root@]NODE [COMMAND]")
    }
    let sign = target.lastIndex(of: "@")
    if let sign { user = String(target[..<sign]) }
    host = sign.map { String(target[$0...].dropFirst()) } ?? target
    command = rest.joined(separator: " ")
  }

  /// From the dashboard's command line; nil for another program's. The text after the node is left
  /// to the node's shell, unless all of it is in quotes.
  init?(line: String) throws(Problem) {
    var rest = line.drop { $0.isWhitespace || $0 == "$" }
    func takeWord() -> String? {
      let word = rest.prefix { !$0.isWhitespace }
      rest = rest[word.endIndex...].drop(while: \.isWhitespace)
      return word.isEmpty ? nil : String(word)
    }
    guard takeWord() == "ssh" else { return nil }
    var arguments: [String] = []
    while arguments.last.map({ $0.hasPrefix("-") || $0.contains("=") }) ?? true,
      let word = takeWord()
    {
      arguments.append(word)
    }
    while rest.hasPrefix("-"), arguments.last != "--", let word = takeWord() {
      arguments.append(word)
    }
    try self.init(arguments: arguments)
    let words = ShellWords.split(String(rest))
    let isQuoted = ["'", "\""].contains(rest.first) && rest.last { !$0.isWhitespace } == rest.first
    guard isQuoted, words.count == 1 else {
      command = String(rest)
      return
    }
    // In double quotes, a shell keeps most backslashes.
    let calls = ShellLine(": " + rest).calls
    command = (calls.count == 1 ? calls[0].words.last : nil).flatMap { $0 } ?? words[0]
  }

  /// Whether an `ssh` line has a part for the workstation's shell: one of its variables, a
  /// here-document in place of the command, or a pipe or a list after a quoted command.
  static func needsShell(_ line: String, _ settings: LoginSettings) -> Bool {
    let words = line.drop { $0.isWhitespace || $0 == "$" }
      .split(omittingEmptySubsequences: false, whereSeparator: \.isWhitespace).dropFirst()
      .drop { $0.isEmpty || $0.first == "-" || $0.contains("=") }
    let rest = words.dropFirst().joined(separator: " ").drop(while: \.isWhitespace)
    let usesVariable = settings.variables.entries.contains {
      LoginSettings.initial.variables[$0.key] == nil
        && (line.contains("$" + $0.key) || line.contains("${" + $0.key))
    }
    let parsed = ShellLine(line)
    return usesVariable || rest.hasPrefix("<")
      || ["'", "\""].contains(rest.first) && !rest.contains("$(")
        && (parsed.calls.count > 1 || parsed.isRedirected || parsed.calls.first?.input != nil)
      || rest.first == "'" && parsed.calls.count > 1
  }
}
