import Testing

/// Nothing outside `Engine` writes a property of `World`.
struct WorldAccessTests {
  /// The places of `World`'s properties that another module can write.
  private func writableProperties(in file: SourceFile) -> [String] {
    let opening = /(public |package )?(?:struct|extension) World[ :]/
    let property = /\s{2}(?:@\w+ )*((?:[\w()]+ )*)var\s/
    var found: [String] = []
    var isInWorld = false
    var areMembersExported = false
    for (index, line) in file.lines.enumerated() where !line.isEmpty {
      if line.indentation == 0, line.hasSuffix("{") {
        let match = line.prefixMatch(of: opening)
        isInWorld = match != nil
        areMembersExported = match?.1 != nil && line.contains("extension ")
      }
      guard isInWorld, let modifiers = line.prefixMatch(of: property)?.1.split(separator: " ")
      else { continue }
      let isExported =
        areMembersExported || modifiers.contains("public") || modifiers.contains("package")
      let isGuarded = modifiers.contains { Self.guards.contains($0) }
      if isExported, !isGuarded, hasSetter(at: index, in: file) {
        found.append(file.place(of: index))
      }
    }
    return found
  }

  private static let guards: Set<Substring> = [
    "internal(set)", "fileprivate(set)", "private(set)", "fileprivate", "private",
  ]

  private func hasSetter(at index: Int, in file: SourceFile) -> Bool {
    let declaration = file.lines[index]
    let isStored = declaration.prefix { $0 != "{" }.contains("=") || !declaration.contains("{")
    guard !isStored else { return true }
    let accessor = /\s{4}(?:set|_modify|unsafeMutableAddress|willSet|didSet)(?:\(\w+\))? \{/
    return file.lines[(index + 1)...].prefix { $0.isEmpty || $0.indentation > 2 }
      .contains { $0.starts(with: accessor) }
  }

  @Test func noPropertyHasASetterOutsideTheEngine() throws {
    let found = try SourceFile.all().flatMap(writableProperties(in:))
    #expect(found == [], "give World a method that says what the caller means")
  }

  @Test func aWiderSetterIsFound() {
    let text = """
      public struct World: Sendable {
        public package(set) var now = Tick.zero
        @Shared package var turns: Turns = Turns()
        public var network: Network
        package internal(set) var calls: [PodCall] = []
        var rolling = Digest()
        public var isEmpty: Bool { hosts.count == 0 }
      }
      extension World {
        package var founding: Founding? {
          get { machineChanges.founding }
          set { machineChanges.founding = newValue }
        }
      }
      public struct Host {
        public var name: String
      }
      """
    let found = writableProperties(in: SourceFile(path: "A.swift", text: text))
    #expect(found == ["A.swift:2", "A.swift:3", "A.swift:4", "A.swift:10"])
  }
}
