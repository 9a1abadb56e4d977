import PersistentCollections

/// Every process in the world, indexed by `ProcessID` and by role.
public struct ProcessTable: Sendable {
  @usableFromInline var rows: PagedVector<Process> = PagedVector()
  /// A compact copy of each row, for scans over thousands of processes.
  package var incarnations: [Incarnation] = []
  /// In the order of `EtcdCluster.members`.
  package var etcd: [ProcessID] = []
  /// In the order of `World.apiServers`.
  package var apiServers: [ProcessID] = []
  /// In host order.
  package var proxies: [ProcessID] = []
  package var user: ProcessID = 0
  var balancer: ProcessID = 0
  var cloud: ProcessID = 0

  mutating func append(_ process: Process) {
    rows.append(process)
    incarnations.append(Incarnation(number: 0, index: Int32(process.index), role: process.role))
  }

  func find(_ role: Process.Role, among candidates: [ProcessID]) -> ProcessID? {
    for id in candidates where incarnations[id].role == role { return id }
    return nil
  }
}

extension ProcessTable: RandomAccessCollection {
  @inlinable public var startIndex: ProcessID { 0 }
  @inlinable public var endIndex: ProcessID { rows.count }

  @inlinable public subscript(id: ProcessID) -> Process {
    @inline(__always) _read { yield rows[id] }
    @inline(__always) _modify { yield &rows[id] }
  }
}

/// The current run of a process. A restart begins a new incarnation.
package struct Incarnation: Sendable {
  package var number: UInt32
  package var index: Int32
  package let role: Process.Role
  package var isRunning: Bool = false
}
