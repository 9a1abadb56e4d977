import GatewayCore
import NIOCore
import Testing

struct LocalPeerTests {
  /// Port 0x094B is 2379. The first client's port was used before, by a socket that is now closed.
  static let table = """
      sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
       0: 0100007F:094B 0100007F:9C41 01 00000000:00000000 00:00000000 00000000  1000        0 71 1
       1: 0100007F:9C41 0100007F:094B 06 00000000:00000000 03:00000F2C 00000000     0        0 0 3
       2: 0100007F:9C41 0100007F:094B 01 00000000:00000000 00:00000000 00000000  1001        0 72 1
       3: 0100007F:9C42 0100007F:094B 05 00000000:00000000 03:00000F2C 00000000     0        0 0 3
       4: 0100007F:9C43 0100007F:094C 01 00000000:00000000 00:00000000 00000000  1003        0 73 1
       5: 0000000000000000FFFF00000100007F:9C44 0000000000000000FFFF00000100007F:094B 01 \
    00000000:00000000 00:00000000 00000000  1004        0 74 1
       6: 0100007F:9C45 0100007F:094B 01 00000000:00000000
    """

  @Test(arguments: [(40001, 1001), (40002, nil), (40003, nil), (40004, 1004), (40005, nil)])
  func onlyTheClientsOpenSocketNamesItsUser(port: Int, user: Int?) throws {
    let found = try LocalPeer.user(
      ofSocketAt: SocketAddress(ipAddress: "127.0.0.1", port: port),
      connectedTo: SocketAddress(ipAddress: "127.0.0.1", port: 2379), in: Array(Self.table.utf8))
    #expect(found.map(Int.init) == user)
  }
}
