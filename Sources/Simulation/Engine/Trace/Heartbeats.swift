import Basics
import KubeAPI
import PersistentCollections

/// When each Lease was last written, in world time. The writer's own clock may be wrong.
package struct Heartbeats: Sendable {
  /// By host. Thousands change between keyframes, and a plain array is the cheapest to copy.
  package var nodes: [PackedTick] = []
  /// Each node's last renewal note, whose storage the next one shares.
  var notes: PagedVector<Note?> = PagedVector()
  /// Leader election Leases, by name.
  package var leaders: LookupTable<String, Tick> = LookupTable()

  mutating func addHost() {
    nodes.append(PackedTick())
    notes.append(nil)
  }
}
