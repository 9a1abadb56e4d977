import Basics
import Engine
import KubeAPI

/// The client's end of `kubectl exec -it`: it sends what is typed as inputs, and collects the output.
package struct PodShell: Sendable {
  package struct Ending: Sendable {
    package let text: String
    package var isFailure: Bool = true
    /// Whether the user left a shell, so that nothing remains to be read.
    var isLogout: Bool = false
  }

  package let pod: String
  package let container: String
  package private(set) var scrollback: Scrollback = Scrollback()
  package private(set) var ending: Ending?
  /// The request's ID, until it is answered.
  package private(set) var opening: UInt64?
  var size: TerminalInput?
  private var sentSize: TerminalInput?
  private let id: UInt64
  private let isShell: Bool
  private var continuity: Continuity = Continuity()
  private var cursor: Int = 0
  private var queue: ArraySlice<UInt8> = []
  private var sentAt: Tick
  /// When the echo or output that is on its way should have arrived.
  private var quietAt: Tick

  static let queueLimit: Int = 256 << 10
  private static let pieceLimit: Int = 32 << 10
  private static let unreadLimit: Int = 64 << 10
  /// The most virtual time that one input is given.
  private static let patience: TimeSpan = .seconds(60)
  private static let settleTime: TimeSpan = .milliseconds(20)

  init?(_ exec: APIRequest, on timeline: inout Timeline) {
    guard case .exec(var options) = exec.body else { return nil }
    (id, pod, container) = (timeline.nextTerminal, exec.name, options.container)
    isShell = options.command.count == 1 && options.command[0].hasSuffix("sh")
    (sentAt, quietAt) = (timeline.now, timeline.now + Self.patience)
    (options.terminal, options.isTTY, options.hasInput) = (id, true, true)
    var request = exec
    request.body = .exec(options)
    guard let number = try? timeline.apply(.request(request)) else { return nil }
    opening = number
    _ = continuity.isBroken(in: timeline)
  }

  /// Whether it needs virtual time to show the result of what was typed.
  func isWaiting(at now: Tick) -> Bool {
    ending == nil && now < min(quietAt, sentAt + Self.patience)
  }

  /// Returns false if some of the bytes did not fit. Ctrl-C discards what is waiting.
  mutating func type(_ bytes: [UInt8]) -> Bool {
    if bytes == [3] { queue = [] }
    let room = Self.queueLimit - queue.count
    queue += bytes.prefix(room)
    return bytes.count <= room
  }

  /// Returns whether it is still open.
  @discardableResult
  mutating func endIfRewound(_ timeline: Timeline) -> Bool {
    if ending == nil, continuity.isBroken(in: timeline) {
      ending = Ending(text: "The shell has ended: time was rewound or the branch changed")
    }
    return ending == nil
  }

  mutating func pump(_ timeline: inout Timeline) {
    guard endIfRewound(timeline), hasStarted(&timeline) else { return }
    let update = timeline.terminal(id, after: cursor)
    cursor = update.cursor
    for chunk in update.chunks { scrollback.write(chunk.bytes) }
    if update.isBusy || !update.chunks.isEmpty || !queue.isEmpty {
      quietAt = timeline.now + Self.settleTime
    }
    guard let end = update.end else { return sendQueue(unread: update.unread, &timeline) }
    close(&timeline)
    switch end {
    case .dropped(let reason): ending = Ending(text: "The shell has ended: " + reason)
    case .exited(let code):
      ending = Ending(
        text: code == 0 ? "The command has ended" : "command terminated with exit code \(code)",
        isFailure: code != 0, isLogout: isShell && code != 137 && code != 143)
    }
  }

  mutating func close(_ timeline: inout Timeline) {
    if endIfRewound(timeline), opening == nil { send(.close, &timeline) }
  }

  private mutating func hasStarted(_ timeline: inout Timeline) -> Bool {
    guard let opening else { return true }
    switch timeline.takeAnswer(opening) {
    case .status(let status)?: ending = Ending(text: "error: " + status.message)
    case nil where timeline.now >= quietAt: ending = Ending(text: "error: no response")
    case nil: break
    default: (self.opening, quietAt) = (nil, timeline.now + .seconds(1))
    }
    return self.opening == nil
  }

  private mutating func sendQueue(unread: Int, _ timeline: inout Timeline) {
    if let size, size != sentSize, sentSize == nil || !queue.isEmpty {
      send(size, &timeline)
      sentSize = size
    }
    guard let first = queue.first, unread < Self.unreadLimit || first == 3 else { return }
    let piece = Array(queue.prefix(Self.pieceLimit))
    queue.removeFirst(piece.count)
    send(.bytes(piece), &timeline)
    (sentAt, quietAt) = (timeline.now, timeline.now + Self.settleTime)
  }

  private func send(_ input: TerminalInput, _ timeline: inout Timeline) {
    _ = try? timeline.apply(.terminal(id, input))
  }
}
