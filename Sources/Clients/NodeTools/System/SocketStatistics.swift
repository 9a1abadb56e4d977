import ContainerModel
import Engine
import KubeAPI

/// `ss` and `netstat`. Both list connections, or with `-l` the ports that listen, or with `-a` all.
struct SocketStatistics: NodeProgram {
  private static let options: String =
    "l|listening t|tcp n|numeric p|processes|program u|udp a|all 4"
  /// Linux keeps so many characters of a program's name.
  private static let longestName: Int = 15

  mutating func step(_ io: inout ProgramIO, in world: inout World) {
    guard let arguments = io.options(Self.options) else { return }
    guard arguments.operands.isEmpty else { return io.refuse() }
    let table = SocketTable(of: world.hosts[io.host], in: world)
    let listening = arguments.has("l", "a") ? table.listening : []
    let established = arguments.has("a") || !arguments.has("l") ? table.established : []
    let isOnlyUDP = arguments.has("u") && !arguments.has("t")
    let sockets = isOnlyUDP ? [] : listening + established
    if arguments.program == "ss" {
      io.print(columns: Self.rowsOfSS(sockets, arguments), gap: 1)
    } else {
      io.print("Active Internet connections (\(Self.scope(of: arguments)))")
      io.print(columns: Self.rowsOfNetstat(sockets, arguments), gap: 1)
    }
    io.exit()
  }

  private static func rowsOfSS(_ sockets: [SocketTable.Socket], _ arguments: Arguments)
    -> [[String]]
  {
    let hasOneProtocol = arguments.has("t") != arguments.has("u")
    let head = [
      "Netid", "State", "Recv-Q", "Send-Q", "Local Address:Port", "Peer Address:Port", "Process",
    ]
    let rows = sockets.enumerated().map { number, socket in
      let name = socket.program.prefix(longestName)
      let owner = "users:((\"\(name)\",pid=\(socket.pid),fd=\(number + 3)))"
      return [
        "tcp", socket.peer == nil ? "LISTEN" : "ESTAB", "0", socket.peer == nil ? "4096" : "0",
        socket.local, socket.peer ?? "*:*", arguments.has("p") ? owner : "",
      ]
    }
    return ([head] + rows).map { Array($0.dropFirst(hasOneProtocol ? 1 : 0)) }
  }

  private static func rowsOfNetstat(_ sockets: [SocketTable.Socket], _ arguments: Arguments)
    -> [[String]]
  {
    let head = [
      "Proto", "Recv-Q", "Send-Q", "Local Address", "Foreign Address", "State", "PID/Program name",
    ]
    let rows = sockets.map { socket in
      [
        "tcp", "0", "0", socket.local.replacing("*", with: "0.0.0.0"), socket.peer ?? "0.0.0.0:*",
        socket.peer == nil ? "LISTEN" : "ESTABLISHED",
        "\(socket.pid)/\(socket.program.prefix(longestName))",
      ]
    }
    return ([head] + rows).map { $0.dropLast(arguments.has("p") ? 0 : 1) }
  }

  private static func scope(of arguments: Arguments) -> String {
    if arguments.has("a") { return "servers and established" }
    return arguments.has("l") ? "only servers" : "w/o servers"
  }
}
