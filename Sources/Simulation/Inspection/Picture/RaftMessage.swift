import Basics
import Engine
import Raft

/// A Raft message on its way from one etcd member to another.
package struct RaftMessage: Sendable {
  package enum Kind: Sendable, Comparable { case election, replication, routine }

  package let kind: Kind
  /// Indices of members.
  package let from: Int
  package let to: Int
  /// What it says, from the longest form to the shortest.
  package let forms: [String]
  let sentAt: Tick
  let due: Tick

  /// The distance travelled, in thousandths.
  package func progress(at now: Tick) -> Int {
    guard due > sentAt, now >= sentAt else { return 500 }
    return min(Int((now - sentAt).microseconds * 1000 / (due - sentAt).microseconds), 1000)
  }

  /// Rewords the engine's summary of a message, such as `MsgApp term 2, entries 5..6`.
  fileprivate static func words(_ summary: String) -> (kind: Kind, forms: [String])? {
    let name = summary.prefix { $0 != " " }
    guard let type = MessageType.allCases.first(where: { $0.description == name }) else {
      return nil
    }
    let numbers = summary.split { !$0.isNumber }
    guard let term = numbers.first, let last = numbers.last else { return nil }
    let isRefusal = summary.hasSuffix("refused") || summary.hasSuffix("rejected")
    return switch type {
    case .preVote: (.election, ["would you vote for me?", "would you vote?", "pre-vote?"])
    case .preVoteResp where isRefusal: (.election, ["no, I would not", "no"])
    case .preVoteResp: (.election, ["yes, I would", "yes"])
    case .vote: (.election, ["vote for me in term \(term)?", "vote for me?", "vote?"])
    case .voteResp where isRefusal: (.election, ["not my vote", "no"])
    case .voteResp: (.election, ["you have my vote", "my vote", "yes"])
    case .timeoutNow, .transferLeader: (.election, ["hand over the leadership", "hand over"])
    case .prop: (.replication, ["please add this write", "a write"])
    case .app where numbers.count < 3:
      (.replication, ["\(last) is committed", "commit \(last)"])
    case .app where numbers[1] == last: (.replication, ["store entry \(last)", "store \(last)"])
    case .app: (.replication, ["store entries \(numbers[1]) to \(last)", "store to \(last)"])
    case .appResp where isRefusal: (.replication, ["my log does not match", "no match"])
    case .appResp: (.replication, ["I have up to \(last)", "have \(last)"])
    case .snap: (.replication, ["take this snapshot", "snapshot"])
    case .heartbeat: (.routine, ["heartbeat"])
    case .heartbeatResp: (.routine, ["still here"])
    case .readIndex: (.routine, ["what is committed?", "read?"])
    case .readIndexResp: (.routine, ["you may read"])
    default: (.routine, [type.description])
    }
  }
}

extension World {
  func raftMessages(through horizon: Tick) -> [RaftMessage] {
    messagesInFlight(limit: 2000, through: horizon).compactMap { item in
      guard let from = item.from, processes[from].role == .etcd,
        processes[item.process].role == .etcd, let (kind, forms) = RaftMessage.words(item.words)
      else { return nil }
      return RaftMessage(
        kind: kind, from: processes[from].index, to: processes[item.process].index, forms: forms,
        sentAt: item.sentAt ?? now, due: item.due)
    }
  }
}

extension ClusterView {
  /// The next message of an election or a write, and the time until it is halfway. It is found by
  /// running a copy of the world.
  package func nextRaftMessage() -> (message: RaftMessage, wait: Span)? {
    var copy = world
    while copy.now < now + .seconds(15), copy.events < world.events + 20_000 {
      let isMember = copy.nextDelivery.map { copy.processes[$0.process].role == .etcd } ?? false
      guard copy.step() else { return nil }
      guard isMember, copy.now > now,
        let message = copy.raftMessages(through: copy.now + .seconds(2)).first(where: {
          $0.kind != .routine && $0.sentAt > now
        })
      else { continue }
      let half = Span(microseconds: (message.due - message.sentAt).microseconds / 2)
      return (message, message.sentAt + half - now)
    }
    return nil
  }
}
