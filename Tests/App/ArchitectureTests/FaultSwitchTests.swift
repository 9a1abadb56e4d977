import Testing

/// A switch over a fault's effect or target has no `default`, so a new fault does not compile until
/// each of them has been told what it means.
struct FaultSwitchTests {
  private let files: [SourceFile]
  /// The cases of `Fault.Effect` and `Fault.Target`.
  private let cases: Set<Substring>

  init() throws {
    files = try SourceFile.all()
    let declarations = files.filter { ["Fault.swift", "FaultEffects.swift"].contains($0.name) }
    cases = Set(declarations.flatMap(\.lines).compactMap { $0.prefixMatch(of: /\s+case (\w+)/)?.1 })
  }

  private func defaultsOverFaults(in file: SourceFile) -> [String] {
    file.lines.indices.filter { isCatchAll(file.lines[$0]) && endsSwitchOverFaults($0, in: file) }
      .map(file.place(of:))
  }

  private func isCatchAll(_ line: String) -> Bool {
    let code = line.utf8.dropFirst(line.indentation)
    return ["default:", "case _:", "case (_, _):"].contains { code.starts(with: $0.utf8) }
  }

  private func endsSwitchOverFaults(_ index: Int, in file: SourceFile) -> Bool {
    let depth = file.lines[index].indentation
    let above = file.lines[..<index].reversed().lazy.filter { $0.indentation <= depth }
    let isHead = { (line: String) in !line.isComment && line.contains("switch ") }
    guard let head = above.first(where: isHead), head.contains(/(?i)effect|target|fault|self \{/)
    else { return false }
    let labels = Array(above.prefix { !isHead($0) }).filter { $0.contains("case ") }
    return !labels.isEmpty && labels.allSatisfy(namesFault)
  }

  private func namesFault(_ label: String) -> Bool {
    label.prefix { $0 != ":" }.matches(of: /[\s(]\.(\w+)/).contains { cases.contains($0.1) }
  }

  @Test func noSwitchOverFaultsHasADefault() {
    #expect(files.flatMap(defaultsOverFaults(in:)) == [], "list the remaining cases")
  }

  @Test func aDefaultIsFound() {
    let text = """
      switch (fault.target, fault.effect) {
      case (.link, _), (_, .cut): true
      default: false
      }
      switch probe.target {
      case .path: true
      default: false
      }
      """
    #expect(defaultsOverFaults(in: SourceFile(path: "A.swift", text: text)) == ["A.swift:3"])
  }
}
