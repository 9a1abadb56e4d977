import Basics
import Engine
import KubeAPI
import PersistentCollections

/// All pods of an observation, with the user's pods before the system pods. The table is updated
/// incrementally and read on demand, so it stays cheap in a large cluster.
///
/// Lookups by index, UID, key or node take O(log n). Copies share storage.
public struct PodTable: Sendable {
  public typealias Pod = Observation.Pod

  /// A pod before and after an update; nil on the side where it did not exist.
  public struct Change: Sendable {
    public let old: Pod?
    public let new: Pod?
  }

  /// An identity shared by tables that derive from one another.
  final class Lineage: Sendable {}

  /// A pod's key, sorted as in etcd: `a-b/x` comes before `a/x`.
  struct Place: Comparable, Sendable {
    let key: ObjectKey

    static func == (a: Place, b: Place) -> Bool { a.key == b.key }

    static func < (a: Place, b: Place) -> Bool {
      if a.key.isSystemComponent != b.key.isSystemComponent { return b.key.isSystemComponent }
      if a.key.namespace == b.key.namespace { return a.key.name < b.key.name }
      return a.key.namespace + "/" < b.key.namespace + "/"
    }
  }

  /// An index key: a node and a pod that is bound to it.
  struct Binding: Comparable, Sendable {
    let node: String
    /// Nil sorts before all of the node's pods.
    let place: Place?

    static func < (a: Binding, b: Binding) -> Bool {
      if a.node != b.node { return a.node < b.node }
      guard let other = b.place else { return false }
      guard let own = a.place else { return true }
      return own < other
    }
  }

  private var rows = PersistentMap<Place, Pod>()
  private var uids = PersistentMap<UID, Place>()
  private var bindings = PersistentMap<Binding, PodState>()
  /// How many pods are in which state.
  public private(set) var tally = PodTally()
  /// The same without the system pods.
  public private(set) var userTally: PodTally = PodTally()
  /// The changes from the last update, in key order.
  public private(set) var changes: [Change] = []
  private var lineage = Lineage()
  private var version: UInt64 = 0
  /// The wall-clock time of the observation, used to compute ages.
  var wall: Timestamp

  init(_ pods: [Pod], wall: Timestamp) {
    self.wall = wall
    for pod in pods { put(pod) }
  }

  public var userCount: Int { userTally.total }
  public var userPods: Slice<PodTable> { self[0..<userCount] }
  /// How many of the user's pods are ready.
  public var readyCount: Int { userTally.ready }

  /// Whether both tables hold the same pods, ignoring ages.
  public func holdsSame(as other: PodTable) -> Bool {
    lineage === other.lineage && version == other.version
  }

  /// Whether this table differs from `other` by exactly `changes`.
  public func follows(_ other: PodTable) -> Bool {
    lineage === other.lineage && version == other.version + 1
  }

  // MARK: Changing

  /// Inserts, replaces or (for nil) removes pods. `updates` must be in key order.
  ///
  /// - Returns: the changes. If `updates` is empty, so is the result, and `changes` keeps its
  ///   previous value.
  mutating func update(_ updates: [(key: ObjectKey, pod: Pod?)]) -> [Change] {
    guard !updates.isEmpty else { return [] }
    version += 1
    changes = []
    for (key, pod) in updates {
      let old = remove(Place(key: key))
      if let pod { put(pod) }
      if old != nil || pod != nil { changes.append(Change(old: old, new: pod)) }
    }
    return changes
  }

  private mutating func put(_ pod: Pod) {
    let place = Place(key: pod.key)
    rows.updateValue(pod, forKey: place)
    uids.updateValue(place, forKey: pod.uid)
    if !pod.node.isEmpty {
      bindings.updateValue(PodState(pod), forKey: Binding(node: pod.node, place: place))
    }
    if !pod.key.isSystemComponent { userTally.take(pod, sign: 1) }
    tally.take(pod, sign: 1)
  }

  private mutating func remove(_ place: Place) -> Pod? {
    guard let old = rows.removeValue(forKey: place) else { return nil }
    uids.removeValue(forKey: old.uid)
    if !old.node.isEmpty { bindings.removeValue(forKey: Binding(node: old.node, place: place)) }
    if !old.key.isSystemComponent { userTally.take(old, sign: -1) }
    tally.take(old, sign: -1)
    return old
  }

  // MARK: Asking

  /// The pod with its age at the time of this observation.
  private func aged(_ pod: Pod) -> Pod {
    var pod = pod
    pod.age = wall - (pod.created ?? wall)
    return pod
  }

  public subscript(uid: UID) -> Pod? { uids[uid].flatMap { rows[$0] }.map(aged) }

  public subscript(key: ObjectKey) -> Pod? { rows[Place(key: key)].map(aged) }

  /// The row index of the pod with this UID, if any.
  public func index(of uid: UID) -> Int? { uids[uid].map { rows.rank(of: $0) } }

  /// How many of the user's pods are bound to a node, including finished ones.
  public func count(on node: String) -> Int { states(on: node).count }

  /// The first pods that are bound to a node.
  public func pods(on node: String, limit: Int = .max) -> [Pod] {
    bindings(to: node).prefix(limit).compactMap { binding in
      binding.key.place.flatMap { rows[$0] }.map(aged)
    }
  }

  /// The states of up to `limit` of the user's pods on a node. Cheap enough for drawing thousands
  /// of cells.
  public func states(on node: String, limit: Int = .max) -> [PodState] {
    var states: [PodState] = []
    bindings.forEach(from: Binding(node: node, place: nil)) { binding, state in
      guard states.count < limit, binding.node == node,
        binding.place?.key.isSystemComponent == false
      else { return false }
      states.append(state)
      return true
    }
    return states
  }

  private func bindings(to node: String) -> PersistentMap<Binding, PodState>.Slice {
    // No node name contains a control character, so this bound excludes all other nodes.
    bindings.range(
      from: Binding(node: node, place: nil), to: Binding(node: node + "\u{1}", place: nil))
  }
}

extension PodTable: RandomAccessCollection {
  public var startIndex: Int { 0 }
  public var endIndex: Int { rows.count }
  public var count: Int { rows.count }
  public subscript(row: Int) -> Pod { aged(rows.entry(at: row).value) }

  public struct Iterator: IteratorProtocol {
    private var rows: PersistentMap<Place, Pod>.Iterator
    private let wall: Timestamp

    init(_ table: PodTable) {
      rows = table.rows.makeIterator()
      wall = table.wall
    }

    public mutating func next() -> Pod? {
      guard var pod = rows.next()?.value else { return nil }
      pod.age = wall - (pod.created ?? wall)
      return pod
    }
  }

  public func makeIterator() -> Iterator { Iterator(self) }
}
