import KubeAPI

// Commands that list, create and remove files.
extension Shell {
  mutating func fileCommand(_ name: String, _ words: [String]) -> Int32? {
    guard ["touch", "mkdir", "rm", "ls", "stat", "cp", "mv", "dd", "fallocate"].contains(name)
    else {
      return nil
    }
    let arguments: Arguments = Arguments(
      words, valued: ["mkdir": "m", "fallocate": "l", "stat": "c", "touch": "d t r"][name] ?? "")
    var operands: [String] = arguments.operands
    guard operands.count <= Limits.files else { return nil }
    if name == "dd" { return dd(operands) }
    if name == "ls", operands.isEmpty { operands = ["."] }
    let target: String? = name == "cp" || name == "mv" ? operands.popLast() : nil
    guard !operands.isEmpty else { return fail("\(name): missing operand") }
    var worst: Int32 = 0
    for operand in operands {
      container.steps += 1
      let status: Int32? =
        switch name {
        case "touch": open(operand, appends: true, context: "touch: \(operand)") == nil ? 1 : 0
        case "mkdir": makeDirectory(operand, withParents: arguments.has("p", "parents"))
        case "rm": remove(operand, arguments)
        case "ls", "stat": list(operand, arguments)
        case "fallocate": fill(operand, bytes: Arguments.bytes(arguments["l"] ?? ""), for: name)
        default: copy(operand, to: target ?? "", arguments)
        }
      guard let status else { return nil }
      worst = max(worst, status)
    }
    return worst
  }

  private mutating func cannot(_ program: String, _ verb: String, _ name: String, _ problem: String)
    -> Int32
  {
    fail("\(program): \(isBusyBox ? "can't" : "cannot") \(verb) '\(name)': \(problem)")
  }

  private mutating func makeDirectory(_ name: String, withParents: Bool) -> Int32 {
    let path: String = resolve(name)
    let entry: FileEntry = files[path]
    if withParents, entry == .directory || entry == .unknown { return 0 }
    let exists: Bool = entry == .directory || entry.file != nil
    if let problem: String = exists
      ? "File exists" : files.writeProblem(path, needsParent: !withParents)
    {
      return cannot("mkdir", "create directory", name, problem)
    }
    files[path] = .directory
    return 0
  }

  private mutating func remove(_ name: String, _ arguments: Arguments) -> Int32 {
    let path: String = resolve(name)
    var problem: String? = files.writeProblem(path)
    switch files[path] {
    case .missing where arguments.has("f", "force"): return 0
    case .missing: problem = FileSystem.notFound
    case .directory where arguments.program == "rm" && !arguments.has("r", "R", "recursive"):
      problem = "Is a directory"
    default: break
    }
    if let problem { return cannot(arguments.program, "remove", name, problem) }
    files[path] = .missing
    return 0
  }

  private mutating func list(_ name: String, _ arguments: Arguments) -> Int32 {
    let path: String = resolve(name)
    let entry: FileEntry = files[path]
    if entry == .missing {
      guard !isBusyBox else { return fail("\(arguments.program): \(name): \(FileSystem.notFound)") }
      return cannot(arguments.program, "access", name, FileSystem.notFound) + 1
    }
    if entry == .unknown {
      assume("whether \(name) exists")
    } else if entry == .directory, !arguments.has("d") {
      print(
        String(
          lines: files.children(of: path).filter { $0.first != "." || arguments.has("a", "A") }))
      if !files.isComplete(path) { writeUnknown("other files in \(name)", to: process.streams[1]) }
    } else {
      print(name + "\n")
    }
    if arguments.program == "stat" || !arguments.hasOnly("aAdn") {
      writeUnknown("file modes, owners and times", to: process.streams[1])
    }
    return 0
  }

  private mutating func copy(_ source: String, to target: String, _ arguments: Arguments) -> Int32?
  {
    let from: String = resolve(source)
    let entry: FileEntry = files[from]
    guard entry != .missing else {
      return cannot(arguments.program, "stat", source, FileSystem.notFound)
    }
    guard entry.file != nil || entry == .directory && files.isComplete(from) else { return nil }
    let isInto: Bool = files[resolve(target)] == .directory || target.last == "/"
    let to: String = resolve(isInto ? target + "/" + source.baseName : target)
    if let problem: String = files.writeProblem(to) {
      return cannot(arguments.program, "create", to, problem)
    }
    guard !to.isWithin(from) else {
      return cannot(arguments.program, "create", to, "Invalid argument")
    }
    var pending: [String] = [""]
    while let suffix: String = pending.popLast() {
      container.steps += 1
      let copied: FileEntry = files[from + suffix]
      files[to + suffix] = copied
      if copied == .directory {
        pending += files.children(of: from + suffix).map { suffix + "/" + $0 }
      }
    }
    return arguments.program == "mv" ? remove(source, arguments) : 0
  }

  private mutating func dd(_ operands: [String]) -> Int32? {
    var settings: StringMap = StringMap()
    for (key, value) in operands.compactMap({ $0.cut(at: "=") }) { settings[key] = value }
    guard settings["if"]?.hasPrefix("/dev/") == true, let name: String = settings["of"] else {
      return nil
    }
    guard let count: String = settings["count"] else { return name == "/dev/null" ? spin() : nil }
    return fill(name, bytes: Arguments.bytes(settings["bs"] ?? "512", times: count), for: "dd")
  }

  /// Creates a file of which only the size is kept.
  private mutating func fill(_ name: String, bytes: Int64?, for program: String) -> Int32? {
    guard let bytes else { return nil }
    let stream: Stream? = open(name, appends: false, context: "\(program): can't open '\(name)'")
    if case .file(let path)? = stream { files[path] = .file(File(nil, size: bytes)) }
    return stream == nil ? 1 : 0
  }
}
