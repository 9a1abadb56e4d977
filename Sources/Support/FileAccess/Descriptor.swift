import Platform

/// An open file, closed when the last reference goes.
final class Descriptor: Sendable {
  let number: Int32
  /// The name that errors use.
  let path: String

  /// Takes the result of `open` or `dup`.
  init(_ number: Int32, path: String) throws(FileProblem) {
    guard number >= 0 else { throw FileProblem(path) }
    self.number = number
    self.path = path
  }

  deinit { close(number) }

  func read(upTo limit: Int) throws(FileProblem) -> [UInt8] {
    var bytes: [UInt8] = []
    var chunk: [UInt8] = [UInt8](repeating: 0, count: 1 << 16)
    while bytes.count < limit {
      let wanted: Int = min(chunk.count, limit - bytes.count)
      let count: Int = Platform.read(number, &chunk, wanted)
      if count == 0 { break }
      if count > 0 {
        bytes += chunk[..<count]
      } else if errno != EINTR {
        throw FileProblem(path)
      }
    }
    return bytes
  }

  func write(_ bytes: [UInt8]) throws(FileProblem) {
    var done: Int = 0
    while done < bytes.count {
      let count: Int = bytes[done...].withUnsafeBytes {
        Platform.write(number, $0.baseAddress, $0.count)
      }
      if count > 0 {
        done += count
      } else if count == 0 || errno != EINTR {
        throw FileProblem(path)
      }
    }
  }
}
