import Basics
import KubeAPI

// Commands that wait, or that run other commands.
extension Shell {
  private static let shells: [String] = ["sh", "ash", "bash", "dash"]

  mutating func wrapper(_ name: String, _ rest: [String]) -> Int32? {
    switch name {
    case "true": break
    case "false": return 1
    case "test": return test(rest)
    case "[": return rest.last == "]" ? test(rest.dropLast()) : fail("sh: missing ]", status: 2)
    case "sleep":
      guard let span: Span = Arguments.duration(rest.first) else {
        return fail("sleep: invalid number '\(rest.first ?? "")'")
      }
      push(.sleep(until: span < .longestInput ? now + max(span, Limits.shortestSleep) : nil))
    case "timeout":
      guard let span: Span = Arguments.duration(rest.first) else { return nil }
      spawn(.invoke(Array(rest.dropFirst())), deadline: now + max(span, Limits.shortestSleep))
    case "env":
      let settings: [String] = Array(rest.prefix { $0.contains("=") })
      guard settings.count < rest.count else { return printer("printenv", []) }
      guard rest[settings.count].first != "-" else { return nil }
      for (name, value) in settings.compactMap({ $0.cut(at: "=") }) {
        push(.restoreVariables([(name, process.variables[name])]))
        assign(name, value, isExported: true)
      }
      push(.invoke(Array(rest[settings.count...])))
    case "busybox", "nohup", "time":
      guard rest.first?.first != "-" else { return nil }
      push(.invoke(rest))
    case "which":
      guard let program: String = rest.last, !container.lacks(program, files, in: "/") else {
        return 1
      }
      print("/bin/\(program)\n")
    case _ where Self.shells.contains(name): return shell(name, rest)
    default: return nil
    }
    return 0
  }

  private mutating func shell(_ name: String, _ words: [String]) -> Int32 {
    var rest: ArraySlice<String> = words[...]
    var flags: String = ""
    while let word: String = rest.first, word.first == "-" {
      rest.removeFirst()
      guard !word.hasPrefix("--") else { continue }
      flags += word
      if word.last == "o", rest.popFirst() == "errexit" { flags += "e" }
    }
    guard let first: String = rest.first else {
      push(.filter(Arguments(["sh"]), status: 0))
      return 0
    }
    if flags.contains("c") {
      startShell(name, first, rest.count > 1 ? Array(rest.dropFirst()) : [name], flags)
    } else if let script: String = files[resolve(first)].file?.text {
      startShell(name, script, Array(rest), flags)
    } else if files[resolve(first)] == .missing {
      return fail("\(name): can't open '\(first)': \(FileSystem.notFound)", status: 2)
    } else {
      runUnknown(first)
    }
    return 0
  }

  /// Runs a file that was mounted or written, if it is a shell script.
  mutating func runFile(_ script: String, _ words: [String]) {
    let shebang: [String] =
      script.hasPrefix("#!")
      ? script.prefix { $0 != "\n" }.split(separator: " ").map(\.baseName) : ["sh"]
    guard let name: String = shebang.first(where: Self.shells.contains) else {
      return runUnknown(words[0])
    }
    startShell(name, script, words, shebang.filter { $0.first == "-" }.joined())
  }

  private mutating func startShell(
    _ name: String, _ script: String, _ arguments: [String], _ flags: String
  ) {
    func configure(_ shell: inout ShellProcess) {
      for local in shell.locals { shell.variables[local] = nil }
      shell.locals = []
      shell.arguments = arguments
      shell.isBash = name == "bash"
      shell.exitsOnError = flags.contains("e")
    }
    let frame: Frame = .invoke(["eval", script])
    guard process.frames.isEmpty else { return spawn(frame, configure) }
    // The last command replaces its process, so a container's shell is process 1.
    configure(&process)
    push(frame)
  }

  /// Skips a well-known utility. Unlike an unknown program, it cannot be the container's server.
  mutating func skip(_ name: String, _ rest: [String]) -> Int32? {
    let utilities: Utilities = ImageLibrary.shared.utilities
    if utilities.harmless.contains(name) { return 0 }
    if utilities.installers.contains(name) {
      container.hasInstalledPackages = true
      remark("package installation")
    } else if utilities.writers.contains(name) || name == "sed" && Arguments([name] + rest).has("i")
    {
      if isUserCommand { assume(name) } else { remark(name) }
      forgetFiles()
    } else if utilities.readers.contains(name) {
      assume(name)
      writeUnknown(name, to: process.streams[1])
    } else {
      return nil
    }
    return 0
  }

  /// Marks the file listing as incomplete, after running a program that may have created any file.
  private mutating func forgetFiles() {
    switch session?.kind {
    case .main?, .hook?: files.markIncomplete()
    default: break
    }
  }

  /// Assumes that an unknown program succeeds. It may also be the container's server.
  mutating func runUnknown(_ subject: String) {
    assume(subject)
    writeUnknown(subject, to: process.streams[1])
    forgetFiles()
    process.status = 0
    guard session?.kind == .main else { return }
    container.hasUnknownProgram = true
    if let span: Span = container.setup.expectedRunTime {
      push(.sleep(until: now + span))
    } else if process.frames.isEmpty, process.id == ContainerInstance.mainProcess {
      serve(Server(usage: Server.defaultUsage))
    } else {
      push(.sleep(until: now + .seconds(1)))
    }
  }
}
