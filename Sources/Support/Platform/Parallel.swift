import Synchronization

/// Runs independent jobs on several threads, and hands over their results in order.
public enum Parallel {
  public static var coreCount: Int { max(1, ProcessInfo.processInfo.activeProcessorCount) }

  /// Calls `job` for each index below `count`, and `deliver` on the calling thread with each result
  /// in the order of the indices. Once `deliver` throws, no further job starts.
  public static func map<Value: Sendable, Problem>(
    count: Int, threads: Int, _ job: @escaping @Sendable (Int) -> Value,
    deliver: (Value) throws(Problem) -> Void
  ) throws(Problem) {
    let wanted = min(threads, count)
    let queue = JobQueue<Value>(count: count, window: 64 * max(1, wanted))
    let started = (0..<(wanted > 1 ? wanted : 0)).count { _ in detach { queue.work(job) } }
    defer { queue.close(workers: started) }
    for index in 0..<count { try deliver(started > 0 ? queue.take(index) : job(index)) }
  }

  /// Runs `body` on a new thread. Returns false if the system refuses one.
  ///
  /// The simulation needs a stack as large as the main thread's, which Dispatch does not promise.
  @discardableResult
  public static func detach(_ body: @escaping @Sendable () -> Void) -> Bool {
    var attributes = pthread_attr_t()
    pthread_attr_init(&attributes)
    defer { pthread_attr_destroy(&attributes) }
    pthread_attr_setstacksize(&attributes, 16 << 20)
    pthread_attr_setdetachstate(&attributes, Int32(PTHREAD_CREATE_DETACHED))
    // The new thread inherits this mask, so signals keep interrupting the main thread's waits.
    var (blocked, before) = (sigset_t(), sigset_t())
    sigfillset(&blocked)
    for fault in [SIGILL, SIGTRAP, SIGSEGV, SIGBUS, SIGFPE, SIGABRT] { sigdelset(&blocked, fault) }
    pthread_sigmask(SIG_BLOCK, &blocked, &before)
    defer { pthread_sigmask(SIG_SETMASK, &before, nil) }
    #if canImport(Glibc)
      var thread = pthread_t()
    #else
      var thread: pthread_t?
    #endif
    let entry = Unmanaged.passRetained(ThreadEntry(body))
    let status = pthread_create(
      &thread, &attributes,
      { pointer in
        // The pointer is optional on Linux only.
        let entry: UnsafeMutableRawPointer? = pointer
        if let entry { Unmanaged<ThreadEntry>.fromOpaque(entry).takeRetainedValue().body() }
        return nil
      }, entry.toOpaque())
    if status != 0 { entry.release() }
    return status == 0
  }
}

private final class ThreadEntry: Sendable {
  let body: @Sendable () -> Void

  init(_ body: @escaping @Sendable () -> Void) { self.body = body }
}

private final class JobQueue<Value: Sendable>: Sendable {
  private struct State {
    var waiting: Range<Int>
    var results: [Int: Value] = [:]
  }

  private let state: Mutex<State>
  /// Limits the results that can pile up behind one slow job.
  private let room: DispatchSemaphore = DispatchSemaphore(value: 0)
  private let finished: DispatchSemaphore = DispatchSemaphore(value: 0)

  init(count: Int, window: Int) {
    state = Mutex(State(waiting: 0..<count))
    for _ in 0..<window { room.signal() }
  }

  func work(_ job: (Int) -> Value) {
    while true {
      room.wait()
      guard let index = state.withLock({ $0.waiting.popFirst() }) else { return }
      let result = job(index)
      state.withLock { $0.results[index] = .some(result) }
      finished.signal()
    }
  }

  func take(_ index: Int) -> Value {
    while true {
      if let result = state.withLock({ $0.results.removeValue(forKey: index) }) {
        room.signal()
        return result
      }
      finished.wait()
    }
  }

  func close(workers: Int) {
    state.withLock { $0.waiting = 0..<0 }
    for _ in 0..<workers { room.signal() }
  }
}
