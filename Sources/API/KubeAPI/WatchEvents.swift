/// The events that a user's watch has received since it was last read.
public struct WatchEvents: Sendable {
  /// A watch with more unread events than this has been abandoned, and ends.
  private static let capacity: Int = 10_000

  public private(set) var events: [WatchEvent] = []
  public private(set) var isOver: Bool = false
  /// Why the watch ended or was refused; nil if the server simply timed it out.
  public private(set) var status: APIStatus?

  public init() {}

  public mutating func add(_ more: [WatchEvent]) {
    guard !isOver, events.count + more.count <= Self.capacity else {
      events = []
      isOver = true
      return
    }
    events += more
  }

  public mutating func end(_ status: APIStatus?) {
    guard !isOver else { return }
    isOver = true
    self.status = status
  }
}
