import Testing

/// With Swift 6.3, an optimised program crashes when it binds a task-local value of a function type.
/// The tests' build would not show that.
struct TaskLocalTests {
  private func functions(in file: SourceFile) -> [String] {
    file.places(of: /@TaskLocal.*->/, hint: "@TaskLocal")
  }

  @Test func noTaskLocalValueIsAFunction() throws {
    #expect(try SourceFile.all().flatMap(functions(in:)) == [], "wrap it in a type")
  }

  @Test func aFunctionIsFound() {
    let text = """
      @TaskLocal static var isOn: Bool = false
      @TaskLocal static var isOff: (@Sendable () -> Bool)?
      """
    #expect(functions(in: SourceFile(path: "A.swift", text: text)) == ["A.swift:2"])
  }
}
