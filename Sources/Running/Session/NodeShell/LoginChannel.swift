import Platform

/// One end of the Unix socket between `ssh` in the user's shell and the dashboard. It never blocks.
package final class LoginChannel {
  /// A message is its kind, a length of four bytes, and that many bytes.
  package enum Kind: UInt8 {
    /// From `ssh`. A login has its `Mode` and ssh's arguments, separated by NUL bytes.
    case login, input, endOfInput, resize, edited, editFailed
    /// From the dashboard. A draft has a name, a NUL byte and a text.
    case output, errorOutput, draft, exit
  }

  /// What `ssh` is connected to.
  package enum Mode: String {
    case terminal, terminalInput, pipe
  }

  package let descriptor: Int32
  package private(set) var isOpen: Bool = true
  private var inbox: [UInt8] = []
  private var outbox: ArraySlice<UInt8> = []

  /// The largest file that the editor takes fits, with its name.
  private static let limit: Int = 17 << 20

  init(_ descriptor: Int32) {
    self.descriptor = descriptor
    _ = fcntl(descriptor, F_SETFL, O_NONBLOCK)
    _ = fcntl(descriptor, F_SETFD, FD_CLOEXEC)
  }

  /// Connects to the server that owns the folder.
  package convenience init?(folder: String) {
    guard let descriptor = Self.open(in: folder, connect) else { return nil }
    self.init(descriptor)
  }

  deinit { close(descriptor) }

  /// A socket on which `call`, which is `bind` or `connect`, has succeeded.
  static func open(in folder: String, _ call: (Int32, UnsafePointer<sockaddr>?, socklen_t) -> Int32)
    -> Int32?
  {
    var address = sockaddr_un()
    let path = Array((folder + "/socket").utf8)
    guard path.count < MemoryLayout.size(ofValue: address.sun_path) else { return nil }
    address.sun_family = sa_family_t(AF_UNIX)
    withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: path) }
    #if canImport(Glibc)
      let descriptor = socket(AF_UNIX, Int32(SOCK_STREAM.rawValue), 0)
    #else
      let descriptor = socket(AF_UNIX, SOCK_STREAM, 0)
    #endif
    let result = withUnsafeBytes(of: address) {
      call(descriptor, $0.baseAddress?.assumingMemoryBound(to: sockaddr.self), socklen_t($0.count))
    }
    if result != 0 { close(descriptor) }
    return result == 0 ? descriptor : nil
  }

  package var isFlushed: Bool { outbox.isEmpty }

  package func send(_ kind: Kind, _ bytes: some Collection<UInt8> = [UInt8]()) {
    guard outbox.count < Self.limit else { return isOpen = false }
    outbox.append(kind.rawValue)
    outbox += [24, 16, 8, 0].map { UInt8(truncatingIfNeeded: bytes.count >> $0) }
    outbox += bytes
  }

  package func flush() {
    while !outbox.isEmpty {
      let count = outbox.withUnsafeBytes { sendWithoutSignal(descriptor, $0) }
      guard count > 0 else {
        if errno != EAGAIN, errno != EINTR { outbox = [] }
        return
      }
      outbox.removeFirst(count)
    }
    outbox = []
  }

  /// Notices that the other end has gone, without reading what it sent.
  func checkForHangup() {
    var entry = pollfd(fd: descriptor, events: Int16(POLLIN), revents: 0)
    if poll(&entry, 1, 0) > 0, entry.revents & Int16(POLLHUP) != 0 { isOpen = false }
  }

  /// The next whole message, if one has arrived.
  package func receive() -> (kind: Kind, bytes: [UInt8])? {
    while isOpen {
      if inbox.count >= 5 {
        let end = 5 + inbox[1..<5].reduce(0) { $0 << 8 | Int($1) }
        guard let kind = Kind(rawValue: inbox[0]), end <= Self.limit else { break }
        if inbox.count >= end {
          defer { inbox.removeFirst(end) }
          return (kind, Array(inbox[5..<end]))
        }
      }
      var buffer = [UInt8](repeating: 0, count: 16 << 10)
      let count = read(descriptor, &buffer, buffer.count)
      if count < 0, errno == EAGAIN || errno == EINTR { return nil }
      guard count > 0 else { break }
      inbox += buffer[..<count]
    }
    isOpen = false
    return nil
  }
}

private func sendWithoutSignal(_ descriptor: Int32, _ bytes: UnsafeRawBufferPointer) -> Int {
  send(descriptor, bytes.baseAddress, bytes.count, Int32(MSG_NOSIGNAL))
}
