import Basics
import ContainerModel
import Etcd
import KubeAPI
import SimulationKernel

/// etcd's databases on the nodes. A snapshot file, or a data directory's `member/snap/db`, holds
/// only the number of a value that is kept here, so the shell can move and copy it like any file.
struct EtcdFiles: Sendable {
  enum Content: Sendable {
    case snapshot([UInt8])
    /// What `etcdutl snapshot restore` wrote for one member.
    case restored(EtcdRestore, RestoredCluster, member: UInt64)
    case directory(Directory)
  }

  /// A data directory that a member has used, and is not using now.
  struct Directory: Sendable {
    let host: HostID
    let disk: Disk<WALRecord>
    let launch: EtcdLaunch
    let state: AppliedState?
    /// The member has run since, so it may have promised what this copy lacks.
    var isOutdated: Bool
  }

  /// The directory that a member's `Disk` stands for.
  struct Mount: Sendable {
    /// Nil if it is inside the container, and so ends with it.
    var path: String?
    /// Nil while it is empty.
    var number: UInt64?
    /// The members that the previous directory knew, from a change of directory until a start.
    var formerMembers: [ClusterMember]?
    /// What the member had applied when it last ended. Its log may not say that all is committed.
    var applied: AppliedState?
  }

  /// How many snapshots and restored directories the nodes can hold. Old copies of data directories
  /// may bring the total to twice as many.
  static let limit: Int = 32
  static let database: String = "/member/snap/db"
  private static let label: String = "simulated etcd database "

  var contents: LookupTable<UInt64, Content> = LookupTable()
  var mounts: LookupTable<HostID, Mount> = LookupTable()
  /// The latest cluster that was started from files, and the hosts that have started in it.
  var founding: (source: EtcdRestore, clusterID: UInt64, places: [(host: HostID, member: UInt64)])?
  private var lastNumber: UInt64 = 0

  mutating func newNumber() -> UInt64 {
    lastNumber += 1
    return lastNumber
  }

  static func text(of number: UInt64) -> String { "\(label)\(number)\n" }

  static func number(in text: String?) -> UInt64? {
    guard let text, text.hasPrefix(label) else { return nil }
    return UInt64(text.dropFirst(label.count).prefix { !$0.isNewline })
  }
}

extension World {
  package mutating func saveEtcdSnapshot(_ bytes: [UInt8], to path: String, on host: HostID)
    throws(FaultProblem)
  {
    let number = try keep(.snapshot(bytes), on: host)
    let time = wallClock(of: host)
    self[filesOf: host].write(
      EtcdFiles.text(of: number), to: path, at: time, mode: 0o600, size: Int64(bytes.count))
  }

  /// The bytes that a file stands for; nil if there is no such file.
  package func etcdDatabase(at path: String, on host: HostID) -> [UInt8]? {
    guard let text = self[filesOf: host][path] else { return nil }
    guard let number = EtcdFiles.number(in: text) else { return text.losslessBytes }
    var state: AppliedState?
    switch etcd.files.contents[number] {
    // What has been appended to the file spoils the snapshot's size and its hash.
    case .snapshot(let bytes)?:
      return bytes + text.utf8.dropFirst(EtcdFiles.text(of: number).utf8.count)
    case .restored(_, let cluster, _)?: state = cluster.state
    case .directory(let directory)?: state = directory.state
    case nil:
      let owner = processes.etcd.first { etcd.files.mounts[processes[$0].host]?.number == number }
      state = owner.flatMap { committedState(of: processes[$0].index) }
    }
    // Only a snapshot ends with a checksum.
    return state.map { BackendFile.snapshot(of: $0).dropLast(32) } ?? Array(text.utf8)
  }

  /// Writes a data directory from which `member` starts in the restored cluster.
  package mutating func writeEtcdDirectory(
    _ path: String, for member: UInt64, of cluster: RestoredCluster, from restore: EtcdRestore,
    on host: HostID
  ) throws(FaultProblem) {
    let number = try keep(.restored(restore, cluster, member: member), on: host)
    writeEtcdDirectory(path, number: number, size: cluster.state.store.size, on: host)
  }

  private mutating func writeEtcdDirectory(
    _ path: String, number: UInt64, size: Int, on host: HostID
  ) {
    var files = self[filesOf: host]
    let time = wallClock(of: host)
    files.write(
      EtcdFiles.text(of: number), to: path + EtcdFiles.database, at: time, mode: 0o600,
      size: Int64(max(size, 20_480)))
    files.write(
      "", to: path + "/member/wal/0000000000000000-0000000000000000.wal", at: time, mode: 0o600,
      size: 64_000_000)
    self[filesOf: host] = files
  }

  private mutating func keep(_ content: EtcdFiles.Content, on host: HostID) throws(FaultProblem)
    -> UInt64
  {
    let isFull = process(.etcd, on: host).map { etcd.disks[$0.index].isFull } == true
    guard !isFull else { throw FaultProblem(message: "no space left on device") }
    forgetDeletedDatabases()
    guard etcd.files.contents.count < EtcdFiles.limit else {
      throw FaultProblem(
        message: "the simulated nodes hold at most \(EtcdFiles.limit) etcd databases; remove one")
    }
    let number = etcd.files.newNumber()
    etcd.files.contents[number] = content
    return number
  }

  private func databases(on host: HostID) -> [(path: String, number: UInt64)] {
    let files = self[filesOf: host].withoutRequests
    return files.files(below: "/").compactMap { file in
      EtcdFiles.number(in: files[file.path]).map { (file.path, $0) }
    }
  }

  /// The folders that `etcdutl snapshot restore` has written, and from which no member has started.
  package var unusedRestores: [(host: String, folder: String)] {
    nodes.sortedKeys.flatMap { host in
      databases(on: host).compactMap { path, number in
        guard case .restored? = etcd.files.contents[number], path.hasSuffix(EtcdFiles.database)
        else { return nil }
        let folder = String(path.dropLast(EtcdFiles.database.count))
        return folder == etcdSettings(on: host).path ? nil : (hosts[host].name, folder)
      }
    }
  }

  private var databasesInFiles: [UInt64] {
    nodes.sortedKeys.flatMap { databases(on: $0).map(\.number) }
  }

  private mutating func forgetDeletedDatabases() {
    let used = databasesInFiles
    for number in etcd.files.contents.sortedKeys where !used.contains(number) {
      etcd.files.contents[number] = nil
    }
    for number in etcd.files.contents.sortedKeys
    where etcd.files.contents.count >= 2 * EtcdFiles.limit {
      if case .directory? = etcd.files.contents[number] { etcd.files.contents[number] = nil }
    }
  }

  // MARK: The directory in use

  /// Keeps what a member's disk holds for the files that still name it, and parts it from them.
  mutating func setEtcdDirectoryAside(_ index: Int, isOutdated: Bool = false) {
    let host = processes[processes.etcd[index]].host
    guard let number = etcd.files.mounts[host]?.number else { return }
    etcd.files.mounts.modify(host) { $0.number = nil }
    forgetDeletedDatabases()
    guard databasesInFiles.contains(number) else { return }
    var disk = etcd.disks[index]
    disk.loseWriter()
    etcd.files.contents[number] = .directory(
      EtcdFiles.Directory(
        host: host, disk: disk, launch: etcd.launches[index], state: committedState(of: index),
        isOutdated: isOutdated))
  }

  /// Gives the directory in use a new number. Its copies keep the old one, and stay as they are now.
  mutating func renumberEtcdDirectory(_ index: Int) {
    let host = processes[processes.etcd[index]].host
    guard let mount = etcd.files.mounts[host] else { return }
    let number = etcd.files.newNumber()
    if let path = mount.path {
      writeEtcdDirectory(path, number: number, size: etcd.members[index].store?.size ?? 0, on: host)
    }
    setEtcdDirectoryAside(index, isOutdated: true)
    etcd.files.mounts.modify(host) { $0.number = number }
  }

  /// Called before a member's process ends.
  mutating func closeEtcdDirectory(_ index: Int) {
    let (host, launch) = (processes[processes.etcd[index]].host, etcd.launches[index])
    guard nodes.contains(host), let state = etcd.members[index].state, state.index > 0 else {
      return
    }
    etcd.files.mounts.modify(host) { $0.applied = state }
    for number in etcd.files.contents.sortedKeys {
      guard case .directory(var other)? = etcd.files.contents[number],
        other.launch.memberID == launch.memberID, other.launch.clusterID == launch.clusterID
      else { continue }
      other.isOutdated = true
      etcd.files.contents[number] = .directory(other)
    }
  }

  /// Shows in a node's files that an input is about to replace or erase the member's disk.
  mutating func replaceEtcdDirectory(_ index: Int, isErased: Bool) {
    let host = processes[processes.etcd[index]].host
    guard nodes.contains(host) else { return }
    let path = etcdSettings(on: host).path ?? etcd.files.mounts[host]?.path
    if let path { self[filesOf: host].remove(path + "/member") }
    setEtcdDirectoryAside(index)
    etcd.files.mounts[host] = EtcdFiles.Mount(path: path)
    if !isErased { renumberEtcdDirectory(index) }
  }

  mutating func installEtcdFiles(on host: HostID) {
    guard let process = process(.etcd, on: host) else { return }
    if !process.isStaticPod {
      let unit =
        "[Service]\nEnvironmentFile=\(NodePath.etcdEnvironment)\nExecStart=/usr/bin/etcd\nRestart=always\n"
      let time = spec.startTime
      self[filesOf: host].write(
        "[Unit]\nDescription=etcd\n\n" + unit, to: "/usr/lib/systemd/system/etcd.service", at: time)
      let settings = "ETCD_NAME=\(hosts[host].name)\nETCD_DATA_DIR=/var/lib/etcd\n"
      self[filesOf: host].write(settings, to: NodePath.etcdEnvironment, at: time)
    }
    etcd.files.mounts[host] = EtcdFiles.Mount(path: "/var/lib/etcd")
    if process.isAlive || !etcd.disks[process.index].durable.isEmpty {
      renumberEtcdDirectory(process.index)
    }
  }

  /// How often etcd lists its directory to remove old files (`purgeFileInterval`).
  private static let purgeInterval: Span = .seconds(30)

  /// Notices that a running member's directory has been copied, or has gone. A moved one is still
  /// written to, through the open files.
  mutating func noticeEtcdFiles(on host: HostID) {
    let found = databases(on: host)
    for process in processes.etcd.map({ processes[$0] }) where process.isAlive {
      guard let mount = etcd.files.mounts[process.host], let path = mount.path else { continue }
      let (own, files) = (path + EtcdFiles.database, self[filesOf: process.host])
      if EtcdFiles.number(in: files[own]) == mount.number,
        found.contains(where: {
          $0.number == mount.number && ($0.path != own || host != process.host)
        })
      {
        renumberEtcdDirectory(process.index)
      }
      guard host == process.host, missingEtcdFolder(on: host) != nil else { continue }
      let elapsed = (now - process.startedAt).microseconds % Self.purgeInterval.microseconds
      let delay = Span.microseconds(Int(Self.purgeInterval.microseconds - elapsed))
      schedule(.control(.etcdPurge), to: process.id, at: now + delay, cause: .none)
    }
  }

  private func missingEtcdFolder(on host: HostID) -> String? {
    guard let path = etcd.files.mounts[host]?.path else { return nil }
    return ["snap", "wal"].first { !self[filesOf: host].isDirectory(path + "/member/" + $0) }
  }

  mutating func purgeEtcdFiles(_ id: ProcessID, cause: TraceID) {
    let host = processes[id].host
    guard processes[id].isAlive, let folder = missingEtcdFolder(on: host) else { return }
    let path = (etcd.files.mounts[host]?.path ?? "") + "/member/" + folder
    let reason = "failed to purge \(folder) file: open \(path): no such file or directory"
    exit(id, code: 1, reason: reason, cause: cause)
  }
}
