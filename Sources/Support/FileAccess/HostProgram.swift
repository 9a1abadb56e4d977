import Platform

/// Runs a program of this machine for its output. A sealed process runs none.
public struct HostProgram: ~Copyable {
  /// The pipe that has its standard output.
  public let output: Int32
  private let process: pid_t

  /// - Parameter isQuiet: it gets neither the keyboard nor standard error.
  public init(_ words: [String], isQuiet: Bool) throws(FileProblem) {
    try HostFiles.requireHost(for: words[0])
    var ends: [Int32] = [0, 0]
    guard pipe(&ends) == 0 else { throw FileProblem(words[0]) }
    #if canImport(Glibc)
      var actions = posix_spawn_file_actions_t()
    #else
      var actions: posix_spawn_file_actions_t?
    #endif
    posix_spawn_file_actions_init(&actions)
    posix_spawn_file_actions_adddup2(&actions, ends[1], STDOUT_FILENO)
    for end in ends { posix_spawn_file_actions_addclose(&actions, end) }
    for stream in isQuiet ? [STDIN_FILENO, STDERR_FILENO] : [] {
      posix_spawn_file_actions_addopen(&actions, stream, "/dev/null", O_RDWR, 0)
    }
    let arguments = words.map { strdup($0) }
    let variables = ProcessInfo.processInfo.environment.map { strdup("\($0.key)=\($0.value)") }
    var process: pid_t = 0
    let code = posix_spawnp(&process, words[0], &actions, nil, arguments + [nil], variables + [nil])
    posix_spawn_file_actions_destroy(&actions)
    for text in arguments + variables { free(text) }
    close(ends[1])
    guard code == 0 else {
      close(ends[0])
      throw FileProblem(words[0], code: code)
    }
    (output, self.process) = (ends[0], process)
  }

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
