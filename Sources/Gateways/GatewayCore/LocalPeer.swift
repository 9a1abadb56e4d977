import FileAccess
import NIOCore
import Platform

/// Finds out which user of this machine is at the other end of a loopback connection.
package enum LocalPeer {
  /// Whether the peer belongs to this process's user or to root. False if that cannot be told, as
  /// on a system without `/proc/net/tcp`.
  package static func isOwner(of connection: any Channel) -> Bool {
    guard let peer = connection.remoteAddress, let own = connection.localAddress else {
      return false
    }
    // The kernel can skip a row while other sockets open and close.
    for _ in 0..<3 {
      for file in ["/proc/net/tcp", "/proc/net/tcp6"] {
        let table = (try? InputFile.read(file, limit: 256 << 20)) ?? []
        if let user = user(ofSocketAt: peer, connectedTo: own, in: table) {
          return user == geteuid() || user == 0
        }
      }
    }
    return false
  }

  package static func user(
    ofSocketAt local: SocketAddress, connectedTo remote: SocketAddress, in table: [UInt8]
  ) -> uid_t? {
    // A busy machine lists thousands of sockets, and this runs on the event loop, so only the rows
    // that match are split into fields.
    String(decoding: table, as: UTF8.self).withCString { text in
      for source in spellings(of: local) {
        for target in spellings(of: remote) {
          var rest = text
          while let row = strstr(rest, " \(source) \(target) ") {
            let bytes = UnsafeRawBufferPointer(start: row, count: Int(strcspn(row, "\n")))
            // local_address, rem_address, st, queues, timer, retrnsmt, uid, timeout, inode
            let fields = String(decoding: bytes, as: UTF8.self).split(separator: " ")
            // A socket that its program has closed has no inode, and is listed as root's.
            if fields.count > 8, fields[8] != "0" { return uid_t(fields[6]) }
            rest = UnsafePointer(row) + bytes.count
          }
        }
      }
      return nil
    }
  }

  /// An address as the tables print it. An IPv4 address also appears mapped into IPv6.
  private static func spellings(of address: SocketAddress) -> [String] {
    func hex(_ value: UInt32, digits: Int) -> String {
      String(("0000000" + String(value, radix: 16, uppercase: true)).suffix(digits))
    }
    let forms: [[UInt32]] =
      switch address {
      case .v4(let ip):
        [[], [0, 0, UInt32(0xFFFF).bigEndian]].map { $0 + [ip.address.sin_addr.s_addr] }
      case .v6(let ip):
        [withUnsafeBytes(of: ip.address.sin6_addr) { Array($0.bindMemory(to: UInt32.self)) }]
      case .unixDomainSocket: []
      }
    let port = hex(UInt32(address.port ?? 0), digits: 4)
    return forms.map { $0.map { hex($0, digits: 8) }.joined() + ":" + port }
  }
}
