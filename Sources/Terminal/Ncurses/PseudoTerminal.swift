import CNcurses

/// A pseudo terminal that tests use to drive a `Terminal` or a child process.
public struct PseudoTerminal: Sendable {
  /// The end that a test reads the screen from and types into.
  public let master: Int32
  /// The end that the program uses as its terminal, or -1 if a child process owns it.
  public let slave: Int32
  /// The child's process ID, or -1.
  public let child: Int32

  /// Opens both ends in this process. Returns nil if that fails.
  public init?(width: Int, height: Int) {
    var (master, slave): (Int32, Int32) = (-1, -1)
    guard orrery_pty_open(Int32(width), Int32(height), &master, &slave) else { return nil }
    self.master = master
    self.slave = slave
    child = -1
  }

  /// Runs a program on a new pseudo terminal; nil when it cannot be started.
  public init?(running arguments: [String], width: Int, height: Int) {
    var master: Int32 = -1
    let owned = arguments.map { Array($0.utf8CString) }
    var pointers: [UnsafePointer<CChar>?] = []
    // Copy the arguments to C strings that stay valid during the spawn call.
    let copies = owned.map { bytes in
      let copy = UnsafeMutablePointer<CChar>.allocate(capacity: bytes.count)
      copy.initialize(from: bytes, count: bytes.count)
      return copy
    }
    defer { for copy in copies { copy.deallocate() } }
    pointers = copies.map { UnsafePointer($0) } + [nil]
    child = orrery_pty_spawn(Int32(width), Int32(height), pointers, &master)
    guard child > 0 else { return nil }
    self.master = master
    slave = -1
  }

  /// The bytes received within the timeout, or nil if the other end has closed.
  public func read(timeoutMilliseconds: Int) -> [UInt8]? {
    var bytes = [CChar](repeating: 0, count: 65536)
    let count = orrery_pty_read(master, &bytes, bytes.count, Int32(clamping: timeoutMilliseconds))
    return count < 0 ? nil : bytes.prefix(count).map { UInt8(bitPattern: $0) }
  }

  /// Types `text`.
  public func type(_ text: String) {
    var text = text
    text.withUTF8 { bytes in
      bytes.withMemoryRebound(to: CChar.self) {
        _ = orrery_pty_write(master, $0.baseAddress, $0.count)
      }
    }
  }

  /// Writes to the program's end, for example a marker that shows how far a test has read the
  /// output.
  public func writeOutput(_ text: String) {
    var text = text
    text.withUTF8 { bytes in
      bytes.withMemoryRebound(to: CChar.self) {
        _ = orrery_pty_write(slave, $0.baseAddress, $0.count)
      }
    }
  }

  /// Resizes the terminal, which sends SIGWINCH to the program.
  public func resize(width: Int, height: Int) {
    _ = orrery_pty_resize(master, Int32(width), Int32(height))
  }

  /// The process group in the foreground, or -1.
  public var foregroundGroup: Int32 { orrery_pty_foreground(master) }

  /// Waits for the child. Returns its exit status, or 128 plus the signal number.
  public func wait() -> Int { Int(orrery_pty_wait(child)) }

  /// Hangs up: the program sees its terminal go away.
  public func closeMaster() { orrery_close(master) }

  /// Closes both ends.
  public func close() {
    orrery_close(master)
    if slave >= 0 { orrery_close(slave) }
  }
}
