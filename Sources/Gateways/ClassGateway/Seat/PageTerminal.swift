import Application
import Dashboard
import Platform
import TerminalCore

/// A seat's socket, as the terminal of its dashboard.
final class PageTerminal: DashboardTerminal {
  enum Request {
    case input(PageInput)
    case order(SeatOrder)
  }

  private(set) var size: (width: Int, height: Int) = (120, 36)
  /// The colours of cells that have none of their own.
  var base: Style = .plain
  var isVisible: Bool = false
  /// The longest wait for a key, in milliseconds, and the shortest.
  var patience: Int?
  var rest: Int = 0
  /// The real microseconds from waking to a frame, on average. It grows when seats wait for a core.
  private(set) var turnTime: UInt64 = 0
  private var wokeAt: UInt64 = Seat.now()
  var ignoresKeys: Bool = false
  /// Whether a key has come since this was last cleared.
  var wasUsed: Bool = false
  /// What has arrived apart from keys. Later keys wait until these are taken.
  private var requests: [Request] = []
  private var keys: [Key] = []
  private var unread: [UInt8] = []
  private var chunk: [UInt8] = [UInt8](repeating: 0, count: 64 << 10)
  private var encoder: FrameEncoder = FrameEncoder()

  func nextEvent(timeoutMilliseconds timeout: Int) -> Key? {
    if keys.isEmpty, requests.isEmpty {
      let wait = timeout < 0 ? patience ?? -1 : min(timeout, patience ?? timeout)
      receive(within: wait < 0 ? wait : max(wait, rest))
      (rest, wokeAt) = (0, Seat.now())
    }
    return keys.isEmpty ? nil : keys.removeFirst()
  }

  var nextFrame: FrameDemand {
    guard isVisible else { return .unseen }
    return requests.isEmpty ? .wanted : .later
  }

  /// Whether anything has arrived that the seat has not taken yet.
  func hasInput(within milliseconds: Int = 0) -> Bool {
    guard keys.isEmpty, requests.isEmpty, unread.isEmpty else { return true }
    var entry = pollfd(fd: 0, events: Int16(POLLIN), revents: 0)
    return poll(&entry, 1, Int32(clamping: milliseconds)) > 0
  }

  /// Waits for one packet. The process ends with the server.
  func receive(within milliseconds: Int) {
    var wait = Int32(clamping: milliseconds)
    while true {
      if let packet = try? Packet.take(from: &unread) { return take(packet) }
      var entry = pollfd(fd: 0, events: Int16(POLLIN), revents: 0)
      guard poll(&entry, 1, wait) > 0 else { return }
      let count = read(0, &chunk, chunk.count)
      guard count > 0 else { _exit(0) }
      unread += chunk[..<count]
      wait = 100
    }
  }

  private func take(_ packet: Packet) {
    if packet.kind == .order, let order = SeatOrder(json: packet.body) {
      return requests.append(.order(order))
    }
    guard let input = PageInput(json: packet.body) else { return }
    let cell = Point(
      x: min(max(input.x ?? 0, 0), Limits.screen.width - 1),
      y: min(max(input.y ?? 0, 0), size.height - 1))
    var new: [Key]
    switch input.type {
    case .key where ignoresKeys || !isVisible: return requests.append(.input(input.asDropped))
    case .key: new = input.keys
    case .paste: new = [.pasted(Array((input.text ?? "").utf8))]
    case .click: new = [.press, .release].map { .mouse(MouseEvent($0, at: cell)) }
    case .menu: new = [.mouse(MouseEvent(.press, .right, at: cell))]
    case .wheelUp: new = [.mouse(MouseEvent(.wheelUp, .none, at: cell))]
    case .wheelDown: new = [.mouse(MouseEvent(.wheelDown, .none, at: cell))]
    default: return requests.append(.input(input))
    }
    if ignoresKeys || !isVisible { new = [] }
    keys += new
    wasUsed = true
  }

  func takeRequests() -> [Request] {
    defer { requests = [] }
    return requests
  }

  /// The next frame is sent in full.
  func show(width: Int?, height: Int?) {
    isVisible = width != nil
    guard let width, let height else { return }
    size = (min(max(width, 1), Limits.screen.width), min(max(height, 1), Limits.screen.height))
    encoder = FrameEncoder()
    redraw()
  }

  func dropKeys() { keys = [] }

  /// Makes the loop draw without waiting.
  func redraw() { keys.append(.resize(width: size.width, height: size.height)) }

  func present(_ buffer: CellBuffer, cursor: Point?) {
    turnTime = (turnTime * 3 + min(Seat.now() - wokeAt, 50_000)) / 4
    guard isVisible, let frame = encoder.encode(buffer, cursor: cursor, base: base) else { return }
    send(Packet(.page, frame.json(as: "frame")))
  }

  func send(_ output: PageOutput) { send(Packet(.page, output.json)) }

  func send(_ packet: Packet) {
    var rest = packet.bytes[...]
    while !rest.isEmpty {
      let count = rest.withUnsafeBytes { write(0, $0.baseAddress, $0.count) }
      guard count > 0 || errno == EINTR else { _exit(0) }
      rest = rest.dropFirst(max(count, 0))
    }
  }

  func copy(_ text: String) { send(.copy(text: text)) }

  func suspend() {}

  func run(_ words: [String], meanwhile: () -> Int) -> Int32? { nil }
}
