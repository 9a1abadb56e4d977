import Basics
import KubeAPI
import PersistentCollections

// Command lookup, and the commands that act on the shell itself.
extension Shell {
  mutating func invoke(_ words: [String]) {
    guard let path: String = words.first else { return }
    let name: String = path.baseName
    let rest: [String] = Array(words.dropFirst())
    if let status: Int32 = builtin(path, rest) {
      process.status = status
    } else if container.lacks(path, files, in: process.directory) {
      process.status = fail("sh: \(path): not found", status: 127)
    } else if path.contains("/"), let script: String = files[resolve(path)].file?.text {
      runFile(script, words)
    } else if let program: ImageProgram = image?.program, program.isRun(by: words) {
      process.status = launch(program, rest)
    } else if let status: Int32 = utility(name, words) {
      process.status = status
    } else {
      runUnknown(path)
    }
  }

  /// Nil if the program, or this use of it, is not simulated.
  private mutating func utility(_ name: String, _ words: [String]) -> Int32? {
    let rest: [String] = Array(words.dropFirst())
    if let status: Int32 = wrapper(name, rest) { return status }
    if let status: Int32 = printer(name, rest) { return status }
    if let status: Int32 = fileCommand(name, words) { return status }
    if let status: Int32 = textCommand(name, words) { return status }
    if let status: Int32 = serverCommand(name, words) { return status }
    if let status: Int32 = networkCommand(name, words) { return status }
    return skip(name, rest)
  }

  private mutating func builtin(_ name: String, _ rest: [String]) -> Int32? {
    let number: Int? = rest.first.flatMap { Int($0) }
    switch name {
    case ":", "umask", "ulimit": break
    case "exit", "return":
      if name == "exit" || !unwind(to: { if case .endCall = $0 { true } else { false } }) {
        process.frames = []
      }
      return number.map { Int32($0 & 255) } ?? process.status
    case "break", "continue": leaveLoops(number ?? 1, continues: name == "continue")
    case "exec":
      guard !rest.isEmpty else { break }
      process.frames = [.invoke(rest)]
      process.traps = StringMap()
    case "eval": push(script: rest.joined(separator: " "))
    case ".", "source":
      guard let script: String = contents(of: rest.first ?? "", for: "sh") else { return 1 }
      push(script: script)
    case "export", "local", "readonly":
      for word in rest {
        let (variable, value) = word.cut(at: "=") ?? (word, process.variables[word] ?? "")
        assign(variable, value, isExported: name == "export")
      }
    case "unset":
      for variable in rest { process.variables[variable] = nil }
      process.locals.removeAll(where: rest.contains)
    case "let":
      guard let (variable, value) = rest.first?.cut(at: "="), variable.isVariableName else {
        assume("this use of let")
        break
      }
      assign(variable, String(evaluate(value)))
    case "set": set(rest)
    case "shift":
      process.arguments =
        [process.arguments[0]] + process.arguments.dropFirst().dropFirst(max(0, number ?? 1))
    case "cd":
      let path: String = resolve(rest.first ?? "~")
      guard files[path] != .missing else {
        return fail("sh: cd: can't cd to \(path): \(FileSystem.notFound)", status: 2)
      }
      process.directory = path
    case "trap":
      for signal in rest.dropFirst().map(Self.signal) where ["TERM", "EXIT"].contains(signal) {
        process.traps[signal] = rest[0] == "-" ? nil : rest[0]
      }
    case "wait":
      let jobs: [Int] = container.processes.values.filter { $0.parent == process.id }.map(\.id)
      // Without operands, `wait` returns 0. Waiting last for the nonexistent process 0 gives that
      // status.
      let awaited: [Int] = rest.isEmpty ? jobs + [0] : rest.compactMap { Int($0) }
      push(.join(awaited, deadline: nil, isInterruptible: true))
    case "kill": return kill(rest)
    case "read": push(.filter(Arguments([name] + rest, valued: "p t"), status: 1))
    case "[[": return test(rest, matchesPatterns: true)
    case "command" where rest.first != "-v": push(.invoke(rest))
    case "command", "type": return wrapper("which", rest)
    case "alias", "getopts", "hash", "jobs", "shopt", "declare": assume(name)
    default: return nil
    }
    return 0
  }

  private mutating func leaveLoops(_ count: Int, continues: Bool) {
    func isLoop(_ frame: Frame) -> Bool {
      switch frame {
      case .loop, .each: true
      default: false
      }
    }
    var left: Int = count
    while left > 0, unwind(to: isLoop) {
      left -= 1
      if left > 0 || !continues { process.frames.removeLast() }
    }
  }

  private mutating func set(_ words: [String]) {
    for (index, word) in words.enumerated() {
      if word == "--" {
        process.arguments = [process.arguments[0]] + words[(index + 1)...]
        return
      }
      let flag: String = word == "errexit" && index > 0 ? words[index - 1] + "e" : word
      if flag.first == "-" || flag.first == "+", flag.contains("e") {
        process.exitsOnError = flag.first == "-"
      }
    }
  }

  private static func signal(_ word: String) -> String {
    let name: String = String(word.uppercased().trimmingPrefix("SIG"))
    return ["0": "EXIT", "9": "KILL", "15": "TERM"][name] ?? name
  }

  private mutating func kill(_ words: [String]) -> Int32 {
    var rest: ArraySlice<String> = words[...]
    var signal: String = "TERM"
    if let option: String = rest.first, option.first == "-" {
      rest.removeFirst()
      signal = Self.signal(option == "-s" ? rest.popFirst() ?? "" : String(option.dropFirst()))
    }
    for word in rest {
      guard let id: Int = Int(word), container.processes.contains(id) else {
        return fail("sh: can't kill pid \(word): No such process")
      }
      guard signal == "TERM" || signal == "KILL" else { continue }
      // The target may be this very process.
      container.processes[process.id] = process
      container.signal(id, isKill: signal == "KILL", at: now)
      guard let survivor: ShellProcess = container.processes[process.id] else {
        process.frames = []
        return 143
      }
      process = survivor
    }
    return 0
  }
}
