import Basics
import MVCC
import Raft

/// One etcd member: Raft, a write-ahead log, the store, watches and leases, all driven by `step`.
///
/// The member does no I/O. It receives `EtcdEvent`s and emits `EtcdEffect`s. Its owner delivers
/// messages, keeps the disk, and sends `tick` when the latest timer fires. To restart it after a
/// crash, the owner calls `crash()` and then sends `start` with the disk's contents.
public struct EtcdMember: Sendable {
  /// Boxed, so that a member is two words to copy.
  @Shared public private(set) var config: EtcdConfig
  /// The running process; nil before `start` and after a crash.
  ///
  /// Boxed, so that reads and steps do not copy its hundreds of words.
  var running: Shared<EtcdServer>?

  public init(config: EtcdConfig) { self.config = config }

  public var id: UInt64 { config.id }
  public var isRunning: Bool { running != nil }

  /// Kills the process. All state that is not on disk is lost.
  public mutating func crash() { running = nil }

  /// Takes one event. All but `start` are ignored while the process is not running.
  public mutating func step(
    _ event: EtcdEvent, now: Tick, into effects: inout [EtcdEffect]
  ) {
    if case .start(let disk) = event {
      precondition(running == nil, "member \(id) is started twice")
      // A torn tail is truncated, but corruption in the middle of the log is fatal (storage/wal,
      // ReadAll).
      if disk.corruptRecord != nil {
        effects.append(.exit("failed to read WAL, cannot be repaired: walpb: crc mismatch"))
        return
      }
      do throws(RaftError) {
        running = Shared(
          wrappedValue: try EtcdServer(config: config, disk: disk, now: now))
        running?.wrappedValue.boot(now, &effects)
      } catch {
        effects.append(.exit(error.description))
      }
      return
    }
    running?.wrappedValue.step(event, now, &effects)
    if running?.wrappedValue.hasEnded ?? false { running = nil }
  }

  /// Handles one event, sharing new revisions with the other members through `recent`.
  public mutating func step(
    _ event: EtcdEvent, now: Tick, sharing recent: inout RecentRevisions,
    into effects: inout [EtcdEffect]
  ) {
    guard running != nil else { return step(event, now: now, into: &effects) }
    running?.wrappedValue.state.store.exchange(&recent)
    step(event, now: now, into: &effects)
    running?.wrappedValue.state.store.exchange(&recent)
  }

  /// Replaces this member's applied state with another's. Only for tests that plant a bug.
  public mutating func takeStore(of other: EtcdMember) {
    if let store = other.running?.wrappedValue.state.store {
      running?.wrappedValue.state.store = store
    }
  }

  /// Saves memory by sharing the equal parts of the store and the Raft log with another member. The
  /// contents do not change.
  public mutating func share(with other: EtcdMember) {
    guard running != nil, let theirs = other.running else { return }
    theirs.withPointer {
      running?.wrappedValue.state.store.share(with: $0.pointee.state.store)
      running?.wrappedValue.node.storage.share(with: $0.pointee.node.storage)
    }
  }

  /// Saves memory by replacing applied put requests in the Raft log with the revisions they
  /// created.
  ///
  /// - Parameter index: the last entry that every running member has applied.
  public mutating func settle(through index: UInt64) {
    running?.wrappedValue.settle(through: index)
  }

  /// Frees the capacity of empty buffers. Call it before making a long-lived copy.
  public mutating func releaseCapacity() { running?.wrappedValue.releaseCapacity() }

  /// Injects a fault: corrupts one value on this member, in memory and on disk. Returns its key.
  public mutating func corruptValue() -> Key? { running?.wrappedValue.corruptValue() }

  /// Traps if the member's state is inconsistent. Scans the whole store, so it is for tests only.
  public func checkInvariants() { running?.wrappedValue.checkInvariants() }
}

extension EtcdMember: Digestible {
  public func digest(into digest: inout Digest) {
    digest.combine(config.id)
    digest.combine(running != nil)
    running?.wrappedValue.digest(into: &digest)
  }
}
