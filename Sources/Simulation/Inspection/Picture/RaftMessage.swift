import Basics
import Engine
import Etcd
import Raft
import SimulationKernel

/// A Raft message on its way from one etcd member to another.
package struct RaftMessage: Sendable {
  package enum Kind: Sendable, Comparable { case election, replication, routine }

  package let kind: Kind
  /// Indices of members.
  package let from: Int
  package let to: Int
  /// What it says, from the longest form to the shortest.
  package let forms: [String]
  /// Whether it gives the sender's vote, or promises it.
  package let isVote: Bool
  let sentAt: Tick
  let due: Tick

  /// The distance travelled, in thousandths.
  package func progress(at now: Tick) -> Int {
    guard due > sentAt, now >= sentAt else { return 500 }
    return min(Int((now - sentAt).microseconds * 1000 / (due - sentAt).microseconds), 1000)
  }

  fileprivate static func words(_ message: Raft.Message) -> (kind: Kind, forms: [String]) {
    let last = message.index + UInt64(message.entries.count)
    return switch message.type {
    case .preVote: (.election, ["would you vote for me?", "would you vote?", "pre-vote?"])
    case .preVoteResp where message.reject: (.election, ["no, I would not", "no"])
    case .preVoteResp: (.election, ["yes, I would", "yes"])
    case .vote: (.election, ["vote for me in term \(message.term)?", "vote for me?", "vote?"])
    case .voteResp where message.reject: (.election, ["not my vote", "no"])
    case .voteResp: (.election, ["you have my vote", "my vote", "yes"])
    case .timeoutNow, .transferLeader: (.election, ["hand over the leadership", "hand over"])
    case .prop: (.replication, ["please add this write", "a write"])
    case .app where message.entries.isEmpty:
      (.replication, ["\(message.commit) is committed", "commit \(message.commit)"])
    case .app where message.entries.count == 1:
      (.replication, ["store entry \(last)", "store \(last)"])
    case .app:
      (.replication, ["store entries \(message.index + 1) to \(last)", "store to \(last)"])
    case .appResp where message.reject: (.replication, ["my log does not match", "no match"])
    case .appResp: (.replication, ["I have up to \(last)", "have \(last)"])
    case .snap: (.replication, ["take this snapshot", "snapshot"])
    case .heartbeat: (.routine, ["heartbeat"])
    case .heartbeatResp: (.routine, ["still here"])
    case .readIndex: (.routine, ["what is committed?", "read?"])
    case .readIndexResp: (.routine, ["you may read"])
    default: (.routine, [message.type.description])
    }
  }
}

extension World {
  func raftMessages(through horizon: Tick) -> [RaftMessage] {
    var found: [RaftMessage] = []
    wheel.walk { due, _, delivery in
      guard due <= horizon else { return false }
      guard case .message(let message) = delivery.payload, case .peer(let peer) = message.content,
        case .raft(let raft) = peer.content, let from = memberIndex(peer.from)
      else { return true }
      let recipient = processes[ProcessID(delivery.target)]
      guard delivery.isFor(recipient.incarnation) else { return true }
      let (kind, forms) = RaftMessage.words(raft)
      found.append(
        RaftMessage(
          kind: kind, from: from, to: recipient.index, forms: forms,
          isVote: (raft.type == .voteResp || raft.type == .preVoteResp) && !raft.reject,
          sentAt: message.sentAt == .zero ? now : message.sentAt, due: due))
      return found.count < 2000
    }
    return found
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
