import Etcd
import KubeAPI
import MVCC

/// What a record keeps of the way that its messages have taken.
extension World {
  /// A member answers a write within so many entries of applying it.
  private static let mostEntriesSinceWrite: UInt64 = 64

  /// Nil if the process has no connection.
  package func apiServer(calledBy id: ProcessID) -> ProcessID? {
    let connection = processes[id].role == .user ? latestUserConnection : processes[id].connection
    return connection == 0 ? nil : api.connections[Int(connection)]?.server
  }

  /// The note of a write that a member has just answered, with its place in the log.
  func locating(_ note: Note, answeredBy id: ProcessID?) -> Note {
    guard note.kind == .write, let id, let subject = note.subject, note.circumstances != nil else {
      return note
    }
    let member = etcd.members[processes[id].index]
    guard let leader = memberIndex(member.leader) else { return note }
    let key = Key(Self.storageKey(of: subject))
    var located = note
    let newest = member.appliedIndex
    for index in stride(from: newest, to: newest - min(newest, Self.mostEntriesSinceWrite), by: -1)
    {
      guard let entry = member.entries(index...index)[0], entry.write?.key == key else { continue }
      located.circumstances?.storage = Circumstances.Storage(
        member: id, leader: etcdProcess(leader), index: index, term: entry.term)
      break
    }
    return located
  }
}
