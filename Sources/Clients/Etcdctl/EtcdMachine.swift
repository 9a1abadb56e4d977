import Engine
import Etcd

/// The simulated machine that a command runs on. Its files replace the user's.
public protocol EtcdMachine {
  var name: String { get }
  func bytes(of file: String) throws(FaultProblem) -> [UInt8]
  func save(_ snapshot: [UInt8], to file: String) throws(FaultProblem)
  func address(of host: String) -> String?
  /// Throws unless the directory is empty or absent, and the snapshot exists.
  func checkRestore(of file: String, into directory: String) throws(FaultProblem)
  /// etcdutl copies a snapshot before it checks the hash, and leaves that copy behind.
  func leaveFailedRestore(in directory: String)
  /// Writes the data directory of one member of a restored cluster.
  func write(
    _ directory: String, for member: UInt64, of cluster: RestoredCluster, from: EtcdRestore)
    throws(FaultProblem)
}

// Verbs reach files only through these.
extension EtcdctlIO {
  func bytes(of file: String) throws(EtcdctlProblem) -> [UInt8] {
    guard let shell else { return try SnapshotFiles.bytes(of: file, in: arguments.files) }
    do { return try shell.bytes(of: file) } catch { throw EtcdctlProblem(error.message, code: 1) }
  }

  func save(_ snapshot: [UInt8], to file: String) throws(EtcdctlProblem) {
    if let shell {
      do { try shell.save(snapshot, to: file) } catch {
        throw EtcdctlProblem(error.message, code: 5)
      }
    } else {
      do { try SnapshotFiles.save(snapshot, to: file, in: arguments.files) } catch {
        throw EtcdctlProblem(error.message, code: 5)
      }
    }
  }
}
