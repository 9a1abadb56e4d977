import Basics
import PersistentCollections

/// The connections between API clients and API servers.
package struct APIConnections: Sendable {
  /// Indexed by ID; nil once closed. IDs are never reused, so a late message or timer cannot reach
  /// the wrong connection. Only restarts, partitions, commands and external writes add entries.
  package var connections: PagedVector<Connection?> = PagedVector([nil])
  var arrivals: StreamArrivals = StreamArrivals()
  /// The number of open connections to each API server.
  var openCounts: LookupTable<ProcessID, Int> = LookupTable()
  /// The request that each external connection carries.
  var externalRequests: LookupTable<ConnectionID, UInt64> = LookupTable()
  /// The user's commands that are connected or dialing, by number.
  var commands: LookupTable<UInt64, CommandConnection> = LookupTable()
  /// The command that began last.
  var latestCommand: UInt64 = 0
  /// The API server that answered a command last.
  var lastAnswerer: ProcessID?
  /// The error that each client's pending dial will fail with.
  package var dialFailures: LookupTable<ProcessID, String> = LookupTable()

  /// The held messages that block a connection.
  package var stallingMessages: [DeliveryID] {
    connections.compactMap { $0?.isStalled == true ? $0?.stalledBy : nil }
  }

  func connection(stalledBy id: DeliveryID) -> ConnectionID? {
    for case let open? in connections where open.isStalled && open.stalledBy == id {
      return open.id
    }
    return nil
  }
}
