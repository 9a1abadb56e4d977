import APIServer
import Basics
import Etcd

/// An API server's connections to the members in its `--etcd-servers`.
///
/// Requests take the connections in turn, as with the `round_robin` policy of etcd's client. All
/// watches share one stream, which stays on its connection until that fails.
struct EtcdPool: Sendable {
  struct Link: Sendable {
    enum State: Sendable {
      case open
      /// It has died unnoticed, so it still gets its share of the requests.
      case silent
      /// It is skipped until the member answers again.
      case closed
    }

    let member: ProcessID
    var state: State = .open
    /// The last arrival in each direction, which keeps the messages in order.
    var arrivals: (toEtcd: Tick, toServer: Tick) = (.zero, .zero)
    /// The requests that await an answer. A pool with one link need not track them.
    var pending: [UInt64] = []
  }

  var links: [Link]
  /// The position of the link that carries the watches.
  private(set) var watched: Int
  /// The position of the link whose turn is next.
  private var turn: Int
  /// When the server last gave up on a member that had kept its requests waiting.
  private(set) var stalledUntil: Tick?

  init(members: [ProcessID], startingAt first: Int) {
    precondition(!members.isEmpty, "an API server knows at least one member")
    links = members.map { Link(member: $0) }
    watched = first % members.count
    turn = watched
  }

  var hasChoice: Bool { links.count > 1 }

  func position(of member: ProcessID) -> Int? { links.firstIndex { $0.member == member } }

  /// The position of the link for a request; nil if none can take it.
  func choice(for request: EtcdRequest, isUsable: (Link) -> Bool) -> Int? {
    if request.isOnWatchStream, links[watched].state != .closed { return watched }
    let first = request.isOnWatchStream ? watched : turn
    for offset in links.indices {
      let position = (first + offset) % links.count
      if isUsable(links[position]) { return position }
    }
    return nil
  }

  mutating func assign(_ request: EtcdRequest, number: UInt64, to position: Int) {
    assert(links[position].state != .closed, "a closed link takes no request")
    if request.isOnWatchStream {
      watched = position
    } else {
      turn = (position + 1) % links.count
      links[position].pending.append(number)
    }
  }

  /// Returns what the server is to see of an event; nil if it is from a stream that it has left.
  mutating func receive(_ event: APIServer.Event, from member: ProcessID) -> APIServer.Event? {
    guard hasChoice, let position = position(of: member) else { return event }
    switch event {
    case .etcdResponse(let number, let response):
      if let index = links[position].pending.firstIndex(of: number) {
        links[position].pending.remove(at: index)
      } else if position == watched, case .failure(let error) = response, error == .noLeader {
        // The member refuses watches, so a new stream tries the next one.
        watched = (watched + 1) % links.count
        return .etcdDisconnected(EtcdLoss(.closed, requests: []))
      }
      return event
    case .etcdWatch, .etcdWatchCanceled: return position == watched ? event : nil
    default: return event
    }
  }

  /// Ends a connection. A pool with one link dials it again for each request.
  mutating func close(_ position: Int, _ reason: EtcdLoss.Reason, at now: Tick) -> EtcdLoss {
    guard hasChoice else {
      links[position].state = .open
      return EtcdLoss(reason)
    }
    let lost = links[position].pending
    links[position].pending = []
    links[position].state = .closed
    if reason != .closed { stalledUntil = now }
    return EtcdLoss(reason, requests: lost, endsWatches: position == watched)
  }

  func digest(into digest: inout Digest) {
    for link in links { digest.combine(link.state == .silent) }
    guard hasChoice else { return }
    for link in links { digest.combine(link.state == .closed) }
    digest.combine(watched)
    digest.combine(turn)
  }
}

extension EtcdRequest {
  fileprivate var isOnWatchStream: Bool {
    switch self {
    case .watchCreate, .watchCancel, .watchProgress: true
    default: false
    }
  }
}
