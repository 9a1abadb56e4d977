import ContainerModel
import Engine

/// `diff FILE FILE`, in its default format.
struct Diff: NodeProgram {
  mutating func step(_ io: inout ProgramIO, in world: inout World) {
    guard let arguments = io.options("q|brief") else { return }
    guard arguments.operands.count == 2, !arguments.operands.contains("-") else {
      return io.refuse()
    }
    var texts: [[String]] = []
    for name in arguments.operands {
      let (files, path) = (world[filesOf: io.host], io.resolve(name))
      if files.isDirectory(path) { return io.refuse("diff of folders") }
      guard let text = files[path] else {
        return io.fail("diff: \(name): No such file or directory", code: 2)
      }
      if files.isUnknown(path) { return io.refuse("the contents of \(name)") }
      texts.append(text.lines)
    }
    if arguments.has("q"), texts[0] != texts[1] {
      io.print("Files \(arguments.operands.joined(separator: " and ")) differ")
      return io.exit(1)
    }
    guard texts.allSatisfy({ $0.count <= 2000 }) else {
      return io.refuse("diff of more than 2000 lines")
    }
    var (removed, inserted) = (Set<Int>(), Set<Int>())
    for change in texts[1].difference(from: texts[0]) {
      if case .remove(let line, _, _) = change { removed.insert(line) }
      if case .insert(let line, _, _) = change { inserted.insert(line) }
    }
    func numbers(_ lines: Range<Int>) -> String {
      lines.count > 1 ? "\(lines.lowerBound + 1),\(lines.upperBound)" : String(lines.upperBound)
    }
    var (left, right) = (0, 0)
    while left < texts[0].count || right < texts[1].count {
      let old = left..<((left...).first { !removed.contains($0) } ?? left)
      let new = right..<((right...).first { !inserted.contains($0) } ?? right)
      (left, right) = (old.upperBound + 1, new.upperBound + 1)
      guard !old.isEmpty || !new.isEmpty else { continue }
      io.print(numbers(old) + (old.isEmpty ? "a" : new.isEmpty ? "d" : "c") + numbers(new))
      for line in old { io.print("< " + texts[0][line]) }
      if !old.isEmpty, !new.isEmpty { io.print("---") }
      for line in new { io.print("> " + texts[1][line]) }
    }
    io.exit(texts[0] == texts[1] ? 0 : 1)
  }
}
