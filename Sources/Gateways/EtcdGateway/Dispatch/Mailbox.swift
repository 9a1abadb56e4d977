import GatewayCore
import Synchronization

/// A message from the network threads to the main loop.
enum Post: Sendable {
  case call(UnaryCall)
  case openStream(UInt64, WatchStream)
  case watch(stream: UInt64, WatchCommand)
  case closeStream(UInt64)
}

/// The queue from the network threads to the main loop.
public final class Mailbox: Sendable {
  private struct Contents {
    var posts: [Post] = []
    var isClosed: Bool = false
    var lastStream: UInt64 = 0
  }

  private let contents: Mutex<Contents> = Mutex(Contents())
  public let wakeup: Wakeup
  private static let capacity: Int = 100_000
  /// How many unread responses a watch stream may have before it ends with an error.
  let watchBacklog: Int

  public init(wakeup: Wakeup = Wakeup(), watchBacklog: Int = 100_000) {
    self.wakeup = wakeup
    self.watchBacklog = watchBacklog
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
    if count == 1 { wakeup.signal() }
    return count != nil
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
}
