import Basics

/// An object before and after a change.
public struct ObjectChange: Sendable {
  /// Nil if the object is new.
  public let before: APIObject?
  /// Nil if the object is gone.
  public let after: APIObject?
  /// The newest state.
  public let object: APIObject

  public init(from before: APIObject?, to after: APIObject) {
    self.before = before
    self.after = after
    object = after
  }

  public init(removing last: APIObject) {
    before = last
    after = nil
    object = last
  }
}

/// What woke a component.
public struct Sighting: Sendable {
  public enum Source: Sendable {
    case watch
    /// The informer has had to list again, and found the object different.
    case relist
    /// The object was there when the component started.
    case start
  }

  public let change: ObjectChange
  public let source: Source

  public init(_ change: ObjectChange, from source: Source = .watch) {
    self.change = change
    self.source = source
  }
}

/// What a component had in hand when it acted. It goes into the record of the decision, and travels
/// with the request into the record of the write. No behaviour depends on it.
public final class Motive: Sendable {
  public let controller: String
  /// The object that was being reconciled, as the cache had it. Only a small cluster keeps it.
  public let reconciled: APIObject?
  /// The changes that queued the work, oldest first, without the controller's own writes.
  public let sightings: [Sighting]
  /// Nil for a write that no decision accounts for, such as a status.
  public let decision: Note.ControllerAction?
  public let basis: Basis?

  public init(
    _ controller: String, reconciling reconciled: APIObject? = nil, saw sightings: [Sighting] = [],
    decision: Note.ControllerAction? = nil, basis: Basis? = nil
  ) {
    self.controller = controller
    self.reconciled = reconciled
    self.sightings = sightings
    self.decision = decision
    self.basis = basis
  }
}

/// All that it takes to tell a record later, whatever has become of its objects by then.
public final class Circumstances: Sendable {
  public let motive: Motive?
  /// What a write did. A large cluster leaves it to etcd's history.
  public let change: ObjectChange?
  /// The objects that the record mentions, and their owners, as etcd held them. Nil in a large cluster.
  public let objects: [APIObject]?
  /// When the turn began in which the record was made; nil without turns.
  public let turn: Tick?
  /// Whether a command of the user's was still waiting for an answer.
  public let isCommandUnderWay: Bool
  /// Only for the record of an etcd member.
  public let etcd: EtcdState?
  /// For the failure of a component that was running: what it needs, and did not have.
  public let lacked: Dependency?

  public enum Dependency: Sendable {
    /// The one API server that its kubeconfig names.
    case apiServer
    /// An etcd member that its API server can reach.
    case etcdMember
    /// A leader for that member.
    case etcdLeader
    /// One of the members that its API server uses in turn, although others work.
    case oneOfEtcdMembers
    case loadBalancer
  }

  public struct EtcdState: Sendable {
    /// The members that thought they led.
    public let leaders: [String]
    public let voters: Int
    /// For how long the record's member had been running.
    public let uptime: Span
    /// By how many entries its log was shorter than that of the leader with the highest term.
    public let entriesBehind: Int

    public init(leaders: [String], voters: Int, uptime: Span, entriesBehind: Int) {
      self.leaders = leaders
      self.voters = voters
      self.uptime = uptime
      self.entriesBehind = entriesBehind
    }
  }

  public init(
    motive: Motive? = nil, change: ObjectChange? = nil, objects: [APIObject]? = nil,
    turn: Tick? = nil, isCommandUnderWay: Bool = false, etcd: EtcdState? = nil,
    lacked: Dependency? = nil
  ) {
    self.motive = motive
    self.change = change
    self.objects = objects
    self.turn = turn
    self.isCommandUnderWay = isCommandUnderWay
    self.etcd = etcd
    self.lacked = lacked
  }
}
