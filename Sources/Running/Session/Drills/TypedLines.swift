/// Recovers the commands from the keys that were sent to a shell, for a debrief.
struct TypedLines {
  private var line: [UInt8] = []

  /// Returns the lines that these keys complete.
  mutating func add(_ keys: [UInt8]) -> [String] {
    var lines: [String] = []
    for key in keys {
      switch key {
      case 10, 13:
        // Only the shell knows what Tab or an arrow key made of the line.
        let text =
          line.contains { $0 < 32 }
          ? "a command in a shell" : "# " + String(decoding: line.prefix(200), as: UTF8.self)
        if !line.isEmpty { lines.append(text) }
        line = []
      case 3: line = []
      case 127 where line.last.map { (32..<127).contains($0) } ?? true: _ = line.popLast()
      default: line.append(key == 127 ? 8 : key)
      }
    }
    return lines
  }
}
