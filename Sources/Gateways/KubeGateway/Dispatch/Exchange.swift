import Basics
import KubeAPI
import NIOCore
import Synchronization

/// A request to the main loop, with the stream that carries its replies.
final class Exchange: Sendable {
  enum Question: Sendable {
    case request(APIRequest)
    /// Asks whether this request would be rejected with a client error.
    case precheck(APIRequest)
    /// Opens the terminal of an exec or attach. The replies go to the link.
    case terminal(APIRequest, TerminalLink)
    /// May the caller do this?
    case access(AccessAttributes)
  }

  enum Reply: Sendable {
    case response(APIResponse, now: Timestamp)
    case access(refusal: APIStatus?, version: String)
    case events([WatchEvent], now: Timestamp)
    case watchEnded(APIStatus?)
  }

  typealias Replies = AsyncStream<Reply>

  let question: Question
  let caller: Caller
  let connection: ClientConnection
  private let replies: Replies.Continuation
  private let isFinished: Atomic<Bool> = Atomic(false)
  private let timers: Mutex<[Scheduled<Void>]> = Mutex([])

  init(
    _ question: Question, from caller: Caller, on connection: ClientConnection,
    replies: Replies.Continuation
  ) {
    self.question = question
    self.caller = caller
    self.connection = connection
    self.replies = replies
    replies.onTermination = { [self] _ in
      isFinished.store(true, ordering: .relaxed)
      for timer in timers.withLock({ exchange(&$0, with: []) }) { timer.cancel() }
    }
    connection.attach(replies)
  }

  var isOpen: Bool { !isFinished.load(ordering: .relaxed) }

  /// A reader that has fallen too far behind gets what is queued and then the end of its watch. It
  /// can resume from the last revision that it saw.
  func send(_ reply: Reply) {
    if case .dropped = replies.yield(reply) { replies.finish() }
  }

  func finish(_ reply: Reply) {
    replies.yield(reply)
    replies.finish()
  }

  /// Finishes after this much real time, unless that has happened by then.
  func finish(_ reply: Reply, after delay: Basics.Span) {
    let timer: Scheduled<Void> = connection.channel.eventLoop.scheduleTask(
      in: .microseconds(delay.microseconds)
    ) { [weak self] in
      if let self { finish(reply) }
    }
    timers.withLock { $0.append(timer) }
  }
}
