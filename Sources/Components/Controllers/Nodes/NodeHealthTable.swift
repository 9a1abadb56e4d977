import Basics
import KubeAPI
import PersistentCollections

/// The heartbeat state of every node. It is stored in parallel arrays, because listing the
/// deadlines scans thousands of nodes.
struct NodeHealthTable: Sendable {
  typealias Health = NodeLifecycleController.Health

  struct Entry: Sendable {
    let name: String
    /// A summary of the node's Ready condition.
    fileprivate(set) var standing: Health.Standing
  }

  /// In insertion order, except that a removal moves the last entry into the gap.
  private(set) var entries = PagedVector<Entry>()
  /// The last seen Ready condition of each entry.
  private var ready = PagedVector<Shared<Condition?>>()
  // The fields that change with each heartbeat use plain arrays. About half of their elements
  // change between two copies of the world, so sharing would not help.

  /// The last seen lease renewal time of each entry.
  private var renewals: [PackedTime] = []
  /// When each entry's last heartbeat was seen, as an index into `moments`.
  private var probes: [UInt32] = []
  /// The distinct probe times. One monitor pass sees hundreds of heartbeats at the same time.
  private var moments = PersistentLog<Tick>()
  private var places = LookupTable<String, Int>()

  subscript(name: String) -> Health? { places[name].map(health) }

  private func health(at place: Int) -> Health {
    Health(
      probedAt: probedAt(place), ready: ready[place], renewTime: renewals[place].wrappedValue)
  }

  /// When the last heartbeat of the entry at this index was seen.
  func probedAt(_ place: Int) -> Tick { moments[Int(probes[place])] }

  private mutating func moment(_ tick: Tick) -> UInt32 {
    if moments.last == tick { return UInt32(moments.count - 1) }
    if moments.count > 2 * probes.count + 1024 { compactProbeTimes() }
    moments.append(tick)
    return UInt32(moments.count - 1)
  }

  /// Drops the times that no entry refers to.
  private mutating func compactProbeTimes() {
    let old = moments
    moments = PersistentLog()
    var places = LookupTable<UInt32, UInt32>()
    for node in probes.indices {
      let probe = probes[node]
      if places[probe] == nil {
        places[probe] = UInt32(moments.count)
        moments.append(old[Int(probe)])
      }
      probes[node] = places[probe] ?? 0
    }
  }

  /// Records a heartbeat. Returns false if the node is unknown.
  @discardableResult
  mutating func beat(_ name: String, at now: Tick, renewTime: Timestamp? = nil) -> Bool {
    guard let place = places[name] else { return false }
    probes[place] = moment(now)
    if let renewTime { renewals[place].wrappedValue = renewTime }
    return true
  }

  /// Stores the node's current Ready condition.
  mutating func set(_ name: String, ready: Condition?) {
    guard let place = places[name] else { return }
    self.ready[place] = Shared(wrappedValue: ready)
    let standing = Health.Standing(ready)
    if entries[place].standing != standing { entries[place].standing = standing }
  }

  /// Adds a node that is not in the table yet.
  mutating func insert(_ name: String, _ health: Health) {
    places[name] = entries.count
    entries.append(Entry(name: name, standing: Health.Standing(health.ready)))
    ready.append(health.$ready)
    probes.append(moment(health.probedAt))
    renewals.append(PackedTime(wrappedValue: health.renewTime))
  }

  mutating func remove(_ name: String) {
    guard let place = places.removeValue(forKey: name) else { return }
    let last = entries.removeLast()
    let (probe, renewal) = (probes.removeLast(), renewals.removeLast())
    let condition = ready.removeLast()
    guard place < entries.count else { return }
    entries[place] = last
    (probes[place], renewals[place]) = (probe, renewal)
    ready[place] = condition
    places[last.name] = place
  }
}
