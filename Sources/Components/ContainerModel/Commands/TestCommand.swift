// `test`, `[` and `[[`.
extension Shell {
  mutating func test(_ words: [String], matchesPatterns: Bool = false) -> Int32 {
    for alternative in words.split(separator: "-o") {
      var holds: Bool = true
      for term in alternative.split(separator: "-a") where holds {
        let isNegated: Bool = term.count > 1 && term.first == "!"
        guard let value: Bool = primary(Array(term.dropFirst(isNegated ? 1 : 0)), matchesPatterns)
        else { return fail("sh: test: \(term.joined(separator: " ")): bad expression", status: 2) }
        holds = value != isNegated
      }
      if holds { return 0 }
    }
    return 1
  }

  /// Nil for a malformed expression.
  private mutating func primary(_ words: [String], _ matchesPatterns: Bool) -> Bool? {
    switch (words.count, words.count == 3 ? words[1] : words[0]) {
    case (1, _): return !words[0].isEmpty
    case (2, "-z"): return words[1].isEmpty
    case (2, "-n"): return !words[1].isEmpty
    case (2, "-e"), (2, "-f"), (2, "-d"), (2, "-s"), (2, "-r"), (2, "-w"), (2, "-x"):
      return !words[1].isEmpty && testFile(resolve(words[1]), words[0])
    case (2, "="), (2, "=="), (2, "!="): return nil
    case (3, "="), (3, "=="), (3, "!="):
      let isEqual: Bool =
        words[0] == words[2]
        || matchesPatterns && Pattern(glob: words[2])?.matches(words[0]) == true
      return isEqual == (words[1] != "!=")
    case (3, "-eq"), (3, "-ne"), (3, "-lt"), (3, "-le"), (3, "-gt"), (3, "-ge"):
      guard let a: Int = Int(words[0]), let b: Int = Int(words[2]) else { return nil }
      return (try? Arithmetic.apply(words[1], a, b)) == 1
    default:
      assume("test " + words.joined(separator: " "))
      return true
    }
  }

  private mutating func testFile(_ path: String, _ flag: String) -> Bool {
    if flag == "-w", files.writeProblem(path) != nil { return false }
    switch files[path] {
    case .missing: return false
    case .directory: return flag != "-f"
    case .file(let file): return flag != "-d" && (flag != "-s" || file.text != "")
    case .unknown:
      assume("whether \(path) exists")
      return true
    }
  }
}
