import GatewayCore
import KubeAPI
import Synchronization

/// What the network threads and the main loop share. The limit on connections bounds the queue.
final class Inbox: Sendable {
  enum Post: Sendable {
    case exchange(Exchange)
    case closed(ClientConnection)
  }

  /// The resources that the cluster serves, for routing.
  let registry: Mutex<ResourceRegistry?> = Mutex(nil)
  private let posts: Mutex<ArraySlice<Post>> = Mutex([])
  private let wakeup: Wakeup

  init(_ wakeup: Wakeup) { self.wakeup = wakeup }

  func post(_ post: Post) {
    let isFirst: Bool = posts.withLock {
      $0.append(post)
      return $0.count == 1
    }
    if isFirst { wakeup.signal() }
  }

  func wake() { wakeup.signal() }

  /// Handles posts for a few milliseconds at most, so that the dashboard keeps drawing. Returns
  /// whether there were any.
  func drain(_ handle: (Post) -> Void) -> Bool {
    guard var post: Post = take() else { return false }
    let deadline: ContinuousClock.Instant = .now + .milliseconds(5)
    while true {
      handle(post)
      if .now >= deadline { break }
      guard let next: Post = take() else { return true }
      post = next
    }
    wakeup.signal()
    return true
  }

  private func take() -> Post? {
    posts.withLock { posts in
      defer { if posts.isEmpty { posts = [] } }
      return posts.popFirst()
    }
  }
}
