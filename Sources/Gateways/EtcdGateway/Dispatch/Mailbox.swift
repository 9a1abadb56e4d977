#if Doors
  import Dispatch
  import Synchronization

  /// What the network side asks of the main loop.
  enum Post: Sendable {
    case call(UnaryCall)
    case openStream(UInt64, WatchStream)
    case watch(stream: UInt64, WatchCommand)
    case closeStream(UInt64)
  }

  /// The queue from the network threads to the main loop, which sleeps on it while idle.
  public final class Mailbox: Sendable {
    private struct Contents {
      var posts: [Post] = []
      var isClosed: Bool = false
      var lastStream: UInt64 = 0
      var onPost: (@Sendable () -> Void)?
    }

    private let contents: Mutex<Contents> = Mutex(Contents())
    private let signal: DispatchSemaphore = DispatchSemaphore(value: 0)
    private static let capacity: Int = 100_000
    /// How many unread responses a watch stream may have before it ends with an error.
    let watchBacklog: Int

    public init(watchBacklog: Int = 100_000) { self.watchBacklog = watchBacklog }

    /// Calls `action`, on any thread, to wake a loop that sleeps elsewhere.
    public func onPost(_ action: @escaping @Sendable () -> Void) {
      contents.withLock { $0.onPost = action }
    }

    /// Returns false if the mailbox is full or closed.
    @discardableResult
    func post(_ post: Post) -> Bool {
      // A lost close would leak the stream's watches.
      let limit: Int = if case .closeStream = post { .max } else { Self.capacity }
      let count: Int? = contents.withLock { contents in
        guard !contents.isClosed, contents.posts.count < limit else { return nil }
        contents.posts.append(post)
        return contents.posts.count
      }
      if count == 1 { notify() }
      return count != nil
    }

    /// Tells the main loop that there is work, wherever it sleeps.
    package func notify() {
      wake()
      contents.withLock { $0.onPost }?()
    }

    func nextStream() -> UInt64 {
      contents.withLock {
        $0.lastStream += 1
        return $0.lastStream
      }
    }

    func take() -> [Post] {
      contents.withLock { contents in
        defer { contents.posts = [] }
        return contents.posts
      }
    }

    func close() { contents.withLock { $0.isClosed = true } }

    /// Sleeps until a post arrives, `wake` is called, or the time has passed.
    func wait(microseconds: Int) {
      _ = signal.wait(timeout: .now() + .microseconds(microseconds))
    }

    /// Ends a `wait`, from any thread.
    public func wake() { signal.signal() }
  }
#endif
