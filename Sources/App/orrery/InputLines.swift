import Platform

/// Standard input, line by line.
struct InputLines {
  private(set) var isOpen: Bool = true
  private var pending: [UInt8] = []

  /// Waits up to `milliseconds` for standard input, and returns the complete lines.
  mutating func take(waiting milliseconds: Int32) -> [String] {
    guard isOpen else {
      if milliseconds > 0 { usleep(UInt32(milliseconds) * 1000) }
      return []
    }
    var entry = pollfd(fd: 0, events: Int16(POLLIN), revents: 0)
    guard poll(&entry, 1, milliseconds) > 0 else { return [] }
    var buffer = [UInt8](repeating: 0, count: 4096)
    let count = read(0, &buffer, buffer.count)
    if count <= 0 {
      isOpen = false
      return []
    }
    pending += buffer.prefix(count)
    var lines: [String] = []
    while let end = pending.firstIndex(of: 10) {
      lines.append(String(decoding: pending[..<end], as: UTF8.self))
      pending.removeSubrange(...end)
    }
    return lines
  }
}
