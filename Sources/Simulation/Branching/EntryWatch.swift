import Basics
import Engine
import Etcd
import KubeAPI
import MVCC
import Raft

/// Follows one write through Raft: to the leader, into its log, to the followers, and to the commit.
struct EntryWatch: Sendable {
  typealias Event = RequestReplay.Event

  private var entry: (index: UInt64, term: UInt64)?
  private var followers: [ProcessID] = []
  private(set) var isCommitted: Bool = false

  var isAppended: Bool { entry != nil }

  /// Nil if the member leads, or knows no leader.
  static func forwarding(by member: Process, in world: World) -> Event? {
    guard let leader = world.memberIndex(world.etcd.members[member.index].leader),
      leader != member.index
    else { return nil }
    return .forwarded(to: world.etcdProcess(leader))
  }

  /// A follower's first answer that covers the entry.
  mutating func acknowledgment(in message: PeerMessage, to target: Process, in world: World)
    -> (event: Event, follower: ProcessID)?
  {
    guard let entry, case .raft(let raft) = message.content, raft.type == .appResp, !raft.reject,
      raft.index >= entry.index, let member = world.memberIndex(message.from),
      world.etcd.members[target.index].entryTerm(at: entry.index) == entry.term,
      !followers.contains(world.etcdProcess(member))
    else { return nil }
    followers.append(world.etcdProcess(member))
    return (.acknowledged(index: entry.index), world.etcdProcess(member))
  }

  /// What a delivery has done to the write in a member's log.
  ///
  /// - Parameter lastIndex: where the log ended before the delivery.
  mutating func changes(
    at process: Process, after lastIndex: UInt64, in world: World,
    isOwn: (InternalRequest.Operation) -> Bool
  ) -> [Event] {
    guard !isCommitted else { return [] }
    var events: [Event] = []
    let member = world.etcd.members[process.index]
    if entry == nil, member.role == .leader, member.lastIndex > lastIndex {
      let added = member.entries(lastIndex + 1...member.lastIndex).compactMap(\.self)
      if let own = added.first(where: { $0.operation.map(isOwn) == true }) {
        entry = (own.index, own.term)
        events.append(.appended(index: own.index, term: own.term))
      }
    }
    guard let entry, member.committedIndex >= entry.index,
      member.entryTerm(at: entry.index) == entry.term
    else { return events }
    isCommitted = true
    return events + [.committed(index: entry.index, voters: world.etcdVoters)]
  }
}
