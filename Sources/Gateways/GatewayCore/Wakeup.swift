import Dispatch

/// How network threads wake the main loop when they have queued work for it.
public final class Wakeup: Sendable {
  private let semaphore: DispatchSemaphore = DispatchSemaphore(value: 0)
  private let action: @Sendable () -> Void

  /// - Parameter action: wakes a loop that sleeps elsewhere than in `wait`. Any thread may call it.
  public init(action: @escaping @Sendable () -> Void = {}) { self.action = action }

  public func signal() {
    semaphore.signal()
    action()
  }

  /// Sleeps until `signal` is called or the time has passed.
  public func wait(microseconds: Int) {
    _ = semaphore.wait(timeout: .now() + .microseconds(microseconds))
  }
}
