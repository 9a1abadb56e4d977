/// Unbuffered standard output and standard error.
public enum StandardStream: Int32, Sendable {
  case output = 1
  case error = 2

  /// Returns false, with `errno` set, if the text could not be written in full.
  @discardableResult
  public func print(_ text: String) -> Bool {
    var rest: ArraySlice<UInt8> = ArraySlice(text.utf8)
    while !rest.isEmpty {
      let count: Int = rest.withUnsafeBytes { write(rawValue, $0.baseAddress, $0.count) }
      guard count > 0 || (count < 0 && errno == EINTR) else { return false }
      rest = rest.dropFirst(max(0, count))
    }
    return true
  }
}
