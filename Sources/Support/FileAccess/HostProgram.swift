import Platform

/// Runs a program of this machine for its output. A sealed process runs none.
public struct HostProgram: ~Copyable {
  /// The pipe that has its standard output.
  public let output: Int32
  private let process: pid_t

  /// - Parameter isQuiet: it gets neither the keyboard nor standard error, nor any other open
  ///   file or socket of this process.
  public init(_ words: [String], isQuiet: Bool) throws(FileProblem) {
    try HostFiles.requireHost(for: words[0])
    var ends: [Int32] = [0, 0]
    guard pipe(&ends) == 0 else { throw FileProblem(words[0]) }
    #if canImport(Glibc)
      var actions = posix_spawn_file_actions_t()
      var attributes = posix_spawnattr_t()
    #else
      var actions: posix_spawn_file_actions_t?
      var attributes: posix_spawnattr_t?
    #endif
    posix_spawn_file_actions_init(&actions)
    posix_spawn_file_actions_adddup2(&actions, ends[1], STDOUT_FILENO)
    for end in ends { posix_spawn_file_actions_addclose(&actions, end) }
    for stream in isQuiet ? [STDIN_FILENO, STDERR_FILENO] : [] {
      posix_spawn_file_actions_addopen(&actions, stream, "/dev/null", O_RDWR, 0)
    }
    #if canImport(Glibc)
      if isQuiet { Self.closeOtherDescriptors(in: &actions) }
      let flags = POSIX_SPAWN_SETSIGMASK
    #else
      let flags = POSIX_SPAWN_SETSIGMASK | (isQuiet ? POSIX_SPAWN_CLOEXEC_DEFAULT : 0)
    #endif
    // Dispatch's threads block most signals, and a child would keep that mask.
    var noSignals = sigset_t()
    sigemptyset(&noSignals)
    posix_spawnattr_init(&attributes)
    posix_spawnattr_setsigmask(&attributes, &noSignals)
    posix_spawnattr_setflags(&attributes, Int16(flags))
    let arguments = words.map { strdup($0) }
    let variables = ProcessInfo.processInfo.environment.map { strdup("\($0.key)=\($0.value)") }
    var process: pid_t = 0
    let code = posix_spawnp(
      &process, words[0], &actions, &attributes, arguments + [nil], variables + [nil])
    posix_spawnattr_destroy(&attributes)
    posix_spawn_file_actions_destroy(&actions)
    for text in arguments + variables { free(text) }
    close(ends[1])
    guard code == 0 else {
      close(ends[0])
      throw FileProblem(words[0], code: code)
    }
    (output, self.process) = (ends[0], process)
  }

  #if canImport(Glibc)
    private typealias CloseFrom =
      @convention(c) (UnsafeMutableRawPointer, Int32) -> Int32

    /// The gateways' sockets are not close-on-exec, so a child would keep their ports open. Swift
    /// does not import glibc's function for this, which is declared only with `_GNU_SOURCE`.
    private static func closeOtherDescriptors(in actions: inout posix_spawn_file_actions_t) {
      guard let symbol = dlsym(nil, "posix_spawn_file_actions_addclosefrom_np") else { return }
      let closeFrom = unsafeBitCast(symbol, to: CloseFrom.self)
      withUnsafeMutablePointer(to: &actions) {
        _ = closeFrom(UnsafeMutableRawPointer($0), STDERR_FILENO + 1)
      }
    }
  #endif

  /// The output that has arrived, which may be none after the wait. Nil once the output has ended.
  public func read(waitingMilliseconds wait: Int32) -> [UInt8]? {
    var entry = pollfd(fd: output, events: Int16(POLLIN), revents: 0)
    guard poll(&entry, 1, wait) > 0 else { return [] }
    var chunk = [UInt8](repeating: 0, count: 1 << 16)
    let count = Platform.read(output, &chunk, chunk.count)
    if count < 0, errno == EINTR { return [] }
    return count > 0 ? Array(chunk[..<count]) : nil
  }

  /// Waits for its end, and returns its exit code; nil if a signal has ended it.
  public consuming func finish(stopping: Bool) -> Int32? {
    if stopping { kill(process, SIGKILL) }
    close(output)
    var status: Int32 = 0
    while waitpid(process, &status, 0) < 0, errno == EINTR {}
    return status & 0x7f == 0 ? status >> 8 : nil
  }
}
