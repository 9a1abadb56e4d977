import Basics
import KubeAPI
import PersistentCollections

/// What the node lifecycle controller knows of each node's heartbeat, side by side: whoever asks for
/// all deadlines goes over thousands.
struct NodeHealthTable: Sendable {
  typealias Health = NodeLifecycleController.Health

  struct Entry: Sendable {
    let name: String
    /// What the posted Ready condition says in short.
    fileprivate(set) var standing: Health.Standing
  }

  /// In the order in which the nodes came; the last takes the place of one that goes.
  private(set) var entries = PagedVector<Entry>()
  /// The posted Ready condition last seen of each of `entries`.
  private var ready = PagedVector<Shared<Condition?>>()
  // What changes with each heartbeat, in plain arrays: half of them do between two copies of the world.

  /// The lease's renewal last seen of each of `entries`.
  private var renewals: [PackedTime] = []
  /// When its last heartbeat was seen, by the place in `moments`.
  private var probes: [UInt32] = []
  /// A look at all nodes finds hundreds of heartbeats at one moment.
  private var moments = PersistentLog<Tick>()
  private var places = LookupTable<String, Int>()

  subscript(name: String) -> Health? { places[name].map(health) }

  private func health(at place: Int) -> Health {
    Health(
      probedAt: probedAt(place), ready: ready[place], renewTime: renewals[place].wrappedValue)
  }

  /// When the last heartbeat was seen of the node at this place of `entries`.
  func probedAt(_ place: Int) -> Tick { moments[Int(probes[place])] }

  private mutating func moment(_ tick: Tick) -> UInt32 {
    if moments.last == tick { return UInt32(moments.count - 1) }
    if moments.count > 2 * probes.count + 1024 { forgetMoments() }
    moments.append(tick)
    return UInt32(moments.count - 1)
  }

  /// Keeps the moments alone at which some node was heard last.
  private mutating func forgetMoments() {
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

  /// A heartbeat came; false where the node is not known.
  @discardableResult
  mutating func beat(_ name: String, at now: Tick, renewTime: Timestamp? = nil) -> Bool {
    guard let place = places[name] else { return false }
    probes[place] = moment(now)
    if let renewTime { renewals[place].wrappedValue = renewTime }
    return true
  }

  /// Takes in the node's Ready condition as it is posted now.
  mutating func set(_ name: String, ready: Condition?) {
    guard let place = places[name] else { return }
    self.ready[place] = Shared(wrappedValue: ready)
    let standing = Health.Standing(ready)
    if entries[place].standing != standing { entries[place].standing = standing }
  }

  /// Takes in a node of which nothing is known yet.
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
