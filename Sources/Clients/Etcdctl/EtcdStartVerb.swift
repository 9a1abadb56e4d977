import Engine

/// `etcd --name HOST`: restarts a member, to join a cluster that has added it or to force a new
/// cluster from its own data.
struct EtcdStartVerb: EtcdctlVerb {
  mutating func begin(_ io: inout EtcdctlIO) throws(EtcdctlProblem) {
    let modes: String = "--initial-cluster-state existing or --force-new-cluster"
    guard let host: String = Self.host(io) else {
      throw EtcdctlProblem("etcd needs --name HOST and \(modes)", code: 1)
    }
    if io.arguments.isSet("force-new-cluster") {
      io.inputs.append(.etcdForceNewCluster(host: host))
      io.print("etcd on \(host) restarts with its data as a cluster of one member")
    } else if io.arguments["initial-cluster-state"] == "existing" {
      io.inputs.append(.etcdJoin(host: host))
      io.print(
        "etcd on \(host) starts with an empty data directory and --initial-cluster-state existing")
    } else {
      throw EtcdctlProblem("expected \(modes)", code: 1)
    }
    io.end()
  }

  private static func host(_ io: EtcdctlIO) -> String? {
    let name: String? = io.arguments["name"]
    if let name, io.members.contains(name) { return name }
    if let host: String = io.arguments["initial-advertise-peer-urls"].flatMap(io.member) {
      return host
    }
    let isOnlyChoice: Bool = io.members.count == 1 && io.arguments.isSet("force-new-cluster")
    return name ?? (isOnlyChoice ? io.members.first : nil)
  }
}
