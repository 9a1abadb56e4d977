import Foundation
import Synchronization

/// A running program whose output goes to files. It is killed when the value is released.
///
/// Foundation's `Process.run()` reads past a buffer, and can crash, once about 1,360 descriptors are
/// open, as they are in the tests of bad clients. So this calls `posix_spawn` itself.
package final class ChildProcess: Sendable {
  private struct Exit {
    let code: Int32
    let cpuSeconds: Double
  }

  package let identifier: pid_t
  private let folder: TemporaryFolder
  private let exit: Mutex<Exit?> = Mutex(nil)

  /// The program gets a state folder of its own unless `environment` names one.
  package init(
    _ binary: URL, _ arguments: [String], input: Data = Data(), environment: [String: String] = [:]
  ) throws {
    folder = try TemporaryFolder()
    var variables = ProcessInfo.processInfo.environment
    variables["XDG_STATE_HOME"] = folder.url.path
    variables.merge(environment) { $1 }
    let streams = try [("stdin", input), ("stdout", Data()), ("stderr", Data())].map(folder.write)
    identifier = try Self.spawn(
      [binary.path] + arguments, variables.map { "\($0)=\($1)" }, streams: streams)
  }

  deinit {
    send(SIGKILL)
    wait()
  }

  package var output: String { folder.read("stdout") }
  package var errors: String { folder.read("stderr") }
  package var isRunning: Bool { reap(WNOHANG) == nil }
  /// As a shell reports it, with 128 plus the number for a signal. Nil while the program runs.
  package var exitCode: Int32? { reap(WNOHANG)?.code }
  /// The processor time that the finished program used, which does not depend on the machine's load.
  package var cpuSeconds: Double? { reap(WNOHANG)?.cpuSeconds }

  package func send(_ signal: Int32) { if isRunning { kill(identifier, signal) } }

  /// Blocks the thread until the program ends, and returns its exit code.
  @discardableResult
  package func wait() -> Int32 { reap(0)?.code ?? -1 }

  /// Waits without blocking a thread that a gateway's tasks may need. Nil if the time runs out.
  package func exitCode(within seconds: Double) async throws -> Int32? {
    let deadline = ContinuousClock.now + .seconds(seconds)
    while isRunning, .now < deadline { try await Task.sleep(for: .milliseconds(5)) }
    return exitCode
  }

  private func reap(_ options: Int32) -> Exit? {
    exit.withLock { exit in
      var status: Int32 = 0
      var usage = rusage()
      while exit == nil {
        let result = wait4(identifier, &status, options, &usage)
        if result < 0, errno == EINTR { continue }
        guard result == identifier else { break }
        let signal = status & 0x7F
        exit = Exit(
          code: signal == 0 ? status >> 8 & 0xFF : 128 + signal,
          cpuSeconds: [usage.ru_utime, usage.ru_stime]
            .reduce(0) { $0 + Double($1.tv_sec) + Double($1.tv_usec) / 1e6 })
      }
      return exit
    }
  }

  private static func spawn(_ command: [String], _ environment: [String], streams: [URL]) throws
    -> pid_t
  {
    #if os(Linux)
      var actions = posix_spawn_file_actions_t()
      var attributes = posix_spawnattr_t()
    #else
      var actions: posix_spawn_file_actions_t?
      var attributes: posix_spawnattr_t?
    #endif
    posix_spawn_file_actions_init(&actions)
    posix_spawnattr_init(&attributes)
    let strings = [command, environment].map { $0.map { strdup($0) } + [nil] }
    defer {
      posix_spawn_file_actions_destroy(&actions)
      posix_spawnattr_destroy(&attributes)
      for string in strings.joined() { free(string) }
    }
    for (descriptor, file) in streams.enumerated() {
      posix_spawn_file_actions_addopen(
        &actions, Int32(descriptor), file.path, descriptor == 0 ? O_RDONLY : O_WRONLY, 0)
    }
    // The child must not keep other tests' sockets open. Swift does not import this GNU extension.
    if let symbol = dlsym(dlopen(nil, RTLD_NOW), "posix_spawn_file_actions_addclosefrom_np") {
      typealias CloseFrom = @convention(c) (UnsafeMutableRawPointer, Int32) -> Int32
      _ = withUnsafeMutablePointer(to: &actions) {
        unsafeBitCast(symbol, to: CloseFrom.self)($0, 3)
      }
    }
    // The test runner's threads block signals, and a child would inherit that.
    var signals = sigset_t()
    sigemptyset(&signals)
    posix_spawnattr_setsigmask(&attributes, &signals)
    sigfillset(&signals)
    posix_spawnattr_setsigdefault(&attributes, &signals)
    posix_spawnattr_setflags(&attributes, Int16(POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF))
    var identifier: pid_t = 0
    let error = posix_spawn(&identifier, command[0], &actions, &attributes, strings[0], strings[1])
    guard error == 0 else { throw POSIXError(POSIXErrorCode(rawValue: error) ?? .EINVAL) }
    return identifier
  }
}
