import Basics
import Engine
import Etcd
import KubeAPI
import MVCC
import Raft

/// What the etcd view draws: each member with the end of its log, and the messages between them.
package struct RaftPicture: Sendable {
  package struct Entry: Sendable {
    let content: EtcdMember.LogEntry
    /// Whether this member knows that the entry is committed. For a stopped one, whether any does.
    package fileprivate(set) var isCommitted: Bool
    package var term: UInt64 { content.term }
  }

  package struct Member: Sendable {
    package let name: String
    package let host: Int
    /// Nil while the member is stopped.
    package let view: EtcdView?
    /// The end of its log by index. A stopped member's log is read from its disk.
    package fileprivate(set) var log: [UInt64: Entry] = [:]
    package fileprivate(set) var lastIndex: UInt64 = 0
    /// `SLOW DISK` or `DISK FULL`.
    package fileprivate(set) var diskTrouble: String?
    /// The votes that have reached a candidate, or that a leader has got, including its own.
    package fileprivate(set) var votes: Int = 0
  }

  package private(set) var members: [Member] = []
  package let messages: [RaftMessage]
  private var followed: Int?
  /// The indices of the newest entries. Empty if no member has any.
  package let indices: Range<UInt64>

  init(_ world: World, entries count: Int) {
    let count = UInt64(max(count, 1))
    messages = world.raftMessages(through: world.now + .seconds(2))
    members = world.etcdMemberNames.enumerated().map { index, name in
      let view = world.etcdView(at: index)
      var member = Member(
        name: name, host: world.processes[world.etcdProcess(index)].host, view: view)
      member.lastIndex = view?.lastIndex ?? 0
      if world.etcd.disks[index].delay > .zero { member.diskTrouble = "SLOW DISK" }
      if world.etcd.disks[index].isFull { member.diskTrouble = "DISK FULL" }
      if view == nil { member.readLog(fromDisk: index, of: world, count: Int(count)) }
      return member
    }
    followed = members.compactMap(\.view).first { $0.leader != 0 }.flatMap { view in
      world.etcdMemberNames.firstIndex(of: world.etcdMemberName(view.leader))
    }
    let last = members.map(\.lastIndex).max() ?? 0
    indices = (last > count ? last - count + 1 : 1)..<last + 1
    for index in members.indices {
      guard let view = members[index].view else { continue }
      if view.role == .candidate || view.role == .leader {
        members[index].votes = votes(for: index, view, in: world)
      }
      guard !indices.isEmpty else { continue }
      for case let entry? in world.etcdEntries(member: index, ClosedRange(indices)) {
        members[index].log[entry.index] = Entry(
          content: entry, isCommitted: entry.index <= view.committed)
      }
    }
    // The commit index on a disk lags behind what its member knew when it stopped.
    let committed = members.flatMap(\.log).filter(\.value.isCommitted)
    for stopped in members.indices where members[stopped].view == nil {
      for (index, entry) in committed where members[stopped].log[index]?.term == entry.term {
        members[stopped].log[index]?.isCommitted = true
      }
    }
  }

  private func votes(for index: Int, _ candidate: EtcdView, in world: World) -> Int {
    members.indices.count { other in
      guard let voter = members[other].view else { return false }
      guard voter.term == candidate.term,
        voter.vote == candidate.id
      else { return false }
      // A voter answers once its vote is on disk.
      return other == index || candidate.role == .leader
        || !voter.isWriting && !messages.contains { $0.from == other && $0.to == index }
          && !world.network.fault(from: members[other].host, to: members[index].host).isCut
    }
  }

  /// The member that an election is about: the newest leader or candidate, or the one that the others
  /// still follow.
  package var protagonist: Int? {
    let ranks: [RaftRole: Int] = [.leader: 3, .candidate: 2, .preCandidate: 1]
    func standing(_ index: Int) -> (UInt64, Int) {
      (members[index].view?.term ?? 0, members[index].view.flatMap { ranks[$0.role] } ?? 0)
    }
    let newest = members.indices.filter { standing($0).1 > 1 }.max { standing($0) < standing($1) }
    return newest ?? members.indices.first { standing($0).1 == 1 } ?? followed
  }

  /// The oldest entry that no member knows to be committed, or else the newest.
  package var notableIndex: UInt64? {
    indices.first { index in
      let copies = members.compactMap { $0.log[index] }
      return !copies.isEmpty && !copies.contains(where: \.isCommitted)
    } ?? indices.last
  }

  /// What an entry does and how far it has come; nil if no member has it.
  package func account(of index: UInt64, majority: Majority, in registry: ResourceRegistry)
    -> (action: String, fate: String, isCommitted: Bool)?
  {
    guard let entry = members.compactMap({ $0.log[index] }).max(by: { $0.term < $1.term }) else {
      return nil
    }
    let holders = members.filter { $0.log[index]?.term == entry.term }
    let isCommitted = holders.contains { $0.log[index]?.isCommitted == true }
    let fate =
      if isCommitted {
        "Committed."
      } else if holders.count == 1, !majority.isReached(by: 1) {
        "Only \(holders[0].name) has it" + (holders[0].view == nil ? ", so it may be lost." : ".")
      } else if majority.isReached(by: holders.count) {
        "On \(holders.count) of \(members.count). The leader awaits their answers."
      } else {
        "On \(holders.count) of \(members.count), not committed yet."
      }
    return (Self.action(of: entry, in: registry)[0], fate, isCommitted)
  }

  /// Nil for an entry that stores no value.
  package static func key(putBy logged: Entry) -> String? {
    guard let (key, isDeletion) = logged.content.write, !isDeletion else { return nil }
    return key.text
  }

  /// What an entry does, from the longest form to the shortest.
  package static func action(of logged: Entry, in registry: ResourceRegistry) -> [String] {
    let entry = logged.content
    if entry.isEmpty {
      return [
        "the leader's empty entry that opens term \(entry.term)", "term \(entry.term) begins",
      ]
    }
    guard let (key, isDeletion) = entry.write else {
      let words = entry.text.split(separator: " ").prefix { $0.allSatisfy(\.isLetter) }
      return [entry.text, words.joined(separator: " ")]
    }
    guard let object = registry.reference(storedAs: key.text) else {
      let verb = isDeletion ? "delete" : "put"
      return ["\(verb) \(key.text)", verb + " a key"]
    }
    let (verb, kind) = (isDeletion ? "delete" : "write", object.kind.kind)
    return ["\(verb) the \(kind) \(object.key.name)", "\(verb) the \(kind)", kind]
  }
}

extension RaftPicture.Member {
  /// Reads the write-ahead log backwards. A later record replaces the entries from its index on.
  fileprivate mutating func readLog(fromDisk disk: Int, of world: World, count: Int) {
    let records = world.etcd.disks[disk].durable
    var commit: UInt64 = 0
    var lowest = UInt64.max
    for position in (records.startIndex..<records.endIndex).reversed() {
      guard log.count < count else { return }
      let entry: Raft.Entry
      switch records[position] {
      case .entry(let stored): entry = stored
      case .committing(let stored, let behind):
        entry = stored
        commit = max(commit, stored.index - min(UInt64(behind), stored.index))
      case .hardState(let state):
        commit = max(commit, state.commit)
        continue
      case .snapshot(let snapshot, let isInstalled):
        lastIndex = max(lastIndex, snapshot.index)
        if isInstalled { return }
        continue
      case .metadata: continue
      }
      guard entry.index < lowest else { continue }
      lowest = entry.index
      lastIndex = max(lastIndex, entry.index)
      log[entry.index] = RaftPicture.Entry(
        content: EtcdMember.LogEntry(entry), isCommitted: entry.index <= commit)
    }
  }

}

extension ClusterView {
  package func raftPicture(entries: Int) -> RaftPicture { RaftPicture(world, entries: entries) }
}
