import Basics
import Engine
import Etcd
import KubeAPI
import MVCC

/// `etcdctl snapshot save`: saves one member's database to a local file.
struct SnapshotSaveVerb: EtcdctlVerb {
  var isReading: Bool { true }
  mutating func begin(_ io: inout EtcdctlIO) throws(EtcdctlProblem) {
    guard io.arguments.words.count == 1 else {
      throw EtcdctlProblem("snapshot save expects one argument <filename>")
    }
    var hosts = io.endpoints.map(\.host)
    if io.arguments.endpoints == nil {
      // Without --endpoints, use the first running member.
      hosts = [io.running.first ?? io.members.first ?? ""]
    }
    guard hosts.count == 1 else {
      throw EtcdctlProblem(
        "snapshot must be requested to one selected node, not multiple "
          + "[\(io.endpoints.map(\.name).joined(separator: " "))]", code: 5)
    }
    let isTimed = io.arguments["command-timeout"] != nil
    io.call(.snapshot, at: hosts, timeout: isTimed ? io.commandTimeout : nil, isPatient: true)
  }

  mutating func receive(
    _ answer: EtcdctlAnswer, _ call: EtcdctlCall, _ io: inout EtcdctlIO
  ) throws(EtcdctlProblem) {
    guard case .response(.snapshot(let state), _) = try answer.checked(code: 5) else { return }
    let path = io.arguments.words[0]
    try io.save(BackendFile.snapshot(of: state), to: path)
    io.print("Snapshot saved at \(path)")
    io.print("Server version \(EtcdctlPrinter.storageVersion)")
  }
}

/// `etcdutl snapshot status`: summarizes a snapshot file.
struct SnapshotStatusVerb: EtcdctlVerb {
  var isReading: Bool { true }
  mutating func begin(_ io: inout EtcdctlIO) throws(EtcdctlProblem) {
    guard io.arguments.words.count == 1 else {
      throw EtcdctlProblem("snapshot status requires exactly one argument")
    }
    let status: BackendFile.Status
    let bytes = try io.bytes(of: io.arguments.words[0])
    do throws(BackendFile.Problem) { status = try BackendFile.status(of: bytes) } catch {
      throw EtcdctlProblem(error.description, code: 1)
    }
    let row = io.printer.row(
      json: [
        ("hash", .integer(Int64(status.hash))), ("revision", .integer(status.revision)),
        ("totalKey", .integer(Int64(status.totalKeys))),
        ("totalSize", .integer(Int64(status.totalSize))), ("version", .string(status.version)),
      ],
      fields: [
        ("Hash", "\(status.hash)"), ("Revision", "\(status.revision)"),
        ("Keys", "\(status.totalKeys)"), ("Size", "\(status.totalSize)"),
        ("Version", "\"\(status.version)\""),
      ],
      headings: ["hash", "revision", "total keys", "total size", "version"],
      cells: [
        String(status.hash, radix: 16), "\(status.revision)", "\(status.totalKeys)",
        GoText.bytes(status.totalSize), status.version,
      ])
    for line in row { io.print(line) }
    io.end()
  }
}

/// `etcdutl hashkv`: the hash over the history in a file, to compare with `endpoint hashkv`.
struct FileHashKVVerb: EtcdctlVerb {
  var isReading: Bool { true }
  mutating func begin(_ io: inout EtcdctlIO) throws(EtcdctlProblem) {
    let words = io.arguments.words
    guard words.count == 1 else {
      throw EtcdctlProblem("accepts 1 arg(s), received \(words.count)", code: 1)
    }
    let revision = max(0, try io.arguments.integer("rev"))
    let bytes = try io.bytes(of: words[0])
    let file: BackendFile
    do throws(BackendFile.Problem) {
      file = try BackendFile(snapshot: bytes, skipHashCheck: true)
    } catch {
      throw EtcdctlProblem(error.description, code: 1)
    }
    let store = MVCC.Store(
      revisions: file.revisions, compactRevision: file.compactRevision, leases: file.leases)
    let found: HashKV
    do throws(EtcdError) { found = try store.hashKV(revision: revision) } catch {
      // The error comes directly from the store, so it has no `etcdserver:` prefix.
      throw EtcdctlProblem(error.message.replacing("etcdserver: ", with: ""), code: 1)
    }
    let row = io.printer.row(
      json: [
        ("hash", .integer(Int64(found.hash))), ("hashRevision", .integer(found.revision)),
        ("compactRevision", .integer(found.compactRevision)),
      ],
      fields: [
        ("Hash", "\(found.hash)"), ("Hash revision", "\(found.revision)"),
        ("Compact revision", "\(found.compactRevision)"),
      ],
      headings: ["hash", "hash revision", "compact revision"],
      cells: ["\(found.hash)", "\(found.revision)", "\(found.compactRevision)"])
    for line in row { io.print(line) }
    io.end()
  }
}

/// `etcdutl snapshot restore`: stops the member on the host `--name`, replaces its data with the
/// snapshot, and restarts it. Without `--name`, it stops and restores all members together, as a
/// runbook would. On a node it only writes a data directory, as the real one does.
struct SnapshotRestoreVerb: EtcdctlVerb {
  mutating func begin(_ io: inout EtcdctlIO) throws(EtcdctlProblem) {
    let arguments = io.arguments
    guard arguments.words.count == 1 else {
      throw EtcdctlProblem("snapshot restore requires exactly one argument")
    }
    guard let bump = UInt64(arguments["bump-revision"] ?? "0") else {
      throw EtcdctlProblem(
        "invalid argument \"\(arguments["bump-revision"] ?? "")\" for \"--bump-revision\" flag: "
          + "strconv.ParseUint: parsing: invalid syntax", code: 1)
    }
    guard (bump > 0) == arguments.isSet("mark-compacted") else {
      throw EtcdctlProblem("--mark-compacted required if --revision-bump > 0")
    }
    _ = try arguments.integer("initial-memory-map-size")
    let given = try Self.checkedCluster(io).members
    do { try io.shell?.checkRestore(of: arguments.words[0], into: arguments.dataDirectory) } catch {
      throw EtcdctlProblem(error.message, code: 1)
    }
    let bytes = try io.bytes(of: arguments.words[0])
    // Runbooks choose names such as `m1`; the peer URL then says which host is meant.
    func hostName(of name: String) -> String {
      guard io.shell == nil, !io.members.contains(name) else { return name }
      return given.first { $0.name == name }?.peerURLs.compactMap(io.member).first ?? name
    }
    let cluster: [(name: String, peerURLs: [String])] = given.map {
      (hostName(of: $0.name), $0.peerURLs)
    }
    let token = arguments["initial-cluster-token"] ?? "etcd-cluster"
    // Reject an invalid file before changing anything.
    let restored: RestoredCluster
    do throws(BackendFile.Problem) {
      let file = try BackendFile(
        snapshot: bytes, skipHashCheck: arguments.isSet("skip-hash-check"), box: StoredObject.box)
      restored = try RestoredCluster(file, cluster: cluster, token: token, bump: bump)
    } catch {
      io.shell?.leaveFailedRestore(in: arguments.dataDirectory)
      throw EtcdctlProblem(error.description, code: 1)
    }
    if io.hasKubernetes { try Self.checkObjects(in: restored.state.store, &io) }
    if let shell = io.shell {
      let restore = EtcdRestore(
        host: shell.name, cluster: cluster, token: token, snapshot: bytes, bump: bump)
      return try Self.write(restored, from: restore, on: shell, &io)
    }
    let hosts = arguments["name"].map { [hostName(of: $0)] } ?? cluster.map(\.name)
    for host in hosts {
      io.inputs.append(
        .etcdRestore(
          EtcdRestore(
            host: host, cluster: cluster, token: token, snapshot: bytes, bump: bump,
            skipHashCheck: arguments.isSet("skip-hash-check"))))
      io.print(
        "info\trestored snapshot\t{\"path\": \"\(arguments.words[0])\", \"data-dir\": "
          + "\"\(arguments["data-dir"] ?? "/var/lib/etcd")\", \"member\": \"\(host)\"}")
    }
    io.end()
  }

  private static func write(
    _ restored: RestoredCluster, from restore: EtcdRestore, on shell: any EtcdMachine,
    _ io: inout EtcdctlIO
  ) throws(EtcdctlProblem) {
    guard let own = restored.members.first(where: { $0.name == io.arguments.memberName }) else {
      preconditionFailure("the initial cluster was checked for the member")
    }
    let directory = io.arguments.dataDirectory
    do { try shell.write(directory, for: own.id, of: restored, from: restore) } catch {
      throw EtcdctlProblem(error.message, code: 1)
    }
    for member in restored.members {
      io.warn(
        "info\tadded member\t{\"cluster-id\": \"\(String(restored.clusterID, radix: 16))\", "
          + "\"added-peer-id\": \"\(String(member.id, radix: 16))\", \"added-peer-peer-urls\": \(member.peerURLs)}"
      )
    }
    io.warn(
      "info\trestored snapshot\t{\"path\": \"\(io.arguments.words[0])\", \"data-dir\": \"\(directory)\"}"
    )
    io.end()
  }

  /// Refuses a real cluster's snapshot, and names the values that API servers will not be able to
  /// read in any other.
  private static func checkObjects(in store: MVCC.Store, _ io: inout EtcdctlIO)
    throws(EtcdctlProblem)
  {
    let unreadable: [KeyValue] = StoredObject.unreadable(in: store)
    let system: KeyValue? = store.get(Key(ResourceKind.namespace.registryPrefix + "kube-system"))
    if system.flatMap({ StoredObject.object(in: $0.value) }) == nil,
      let foreign = unreadable.first(where: { APIObject.isProtobufOrEncrypted($0.value.encoded()) })
    {
      throw EtcdctlProblem(
        "\(io.arguments.words[0]) is from a real Kubernetes cluster: \(foreign.key.text) is protobuf "
          + "or encrypted, and simulated API servers read only JSON. Export the objects with "
          + "kubectl get -o yaml instead", code: 1)
    }
    for kv in unreadable.prefix(namedKeys) {
      io.warn("warn\t\(kv.key.text) cannot be decoded; requests that read it will fail")
    }
    if unreadable.count > namedKeys {
      io.warn("warn\t\(unreadable.count - namedKeys) more keys cannot be decoded")
    }
  }

  private static let namedKeys: Int = 20

  /// Outside a machine's shell, the flags default to the running cluster's own values.
  private static func checkedCluster(_ io: EtcdctlIO) throws(EtcdctlProblem) -> InitialCluster {
    let arguments = io.arguments
    let given = arguments["initial-advertise-peer-urls"]
    let advertised = try InitialCluster.urls(given ?? InitialCluster.defaultURL)
    let local = (InitialCluster.defaultName, [InitialCluster.defaultURL])
    var cluster = InitialCluster(io.shell == nil ? io.initialCluster : [local])
    if let text = arguments["initial-cluster"] { cluster = try InitialCluster(parsing: text) }
    if let shell = io.shell {
      try cluster.check(arguments.memberName, advertises: advertised, lookUp: shell.address)
    } else if given != nil {
      for name in arguments["name"].map({ [$0] }) ?? cluster.members.map(\.name) {
        try cluster.check(name, advertises: advertised) { host in
          io.members.firstIndex(of: host).flatMap { io.addresses[$0] }
        }
      }
    }
    try cluster.checkForDuplicates()
    return cluster
  }
}

extension EtcdctlArguments {
  fileprivate var memberName: String { self["name"] ?? InitialCluster.defaultName }

  fileprivate var dataDirectory: String {
    self["data-dir"].flatMap { $0.isEmpty ? nil : $0 } ?? memberName + ".etcd"
  }
}
