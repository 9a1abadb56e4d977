import ContainerModel
import FileAccess
import Platform
import Synchronization

/// What Orrery has written on the user's machine, by real path.
///
/// That is a fact about the disk, which no rewind undoes, so all copies of a session share it. What
/// Orrery has created is also noted in the state folder, for later sessions. Each note is a file of
/// its own, so that two Orrerys need no lock.
final class WrittenFiles: Sendable {
  enum Kind: Sendable {
    case created
    /// A file of the user's that they have told Orrery to replace.
    case replaced
    /// A file of the user's whose original has been kept.
    case changed

    var owner: RealFileStatus.Owner { self == .changed ? .backedUp : .orrery }
  }

  private struct Entry {
    let kind: Kind
    let digest: UInt64
  }

  /// Stands for the digest of a folder.
  static let folderDigest: UInt64 = 0

  private let notes: PrivateFolder
  private let entries: Mutex<[String: Entry]> = Mutex([:])
  private let outside: Mutex<[String: String]> = Mutex([:])

  init(in state: PrivateFolder) { notes = PrivateFolder(Paths.join(state.path, "created")) }

  /// Nil unless Orrery has left these very contents at the path.
  func kind(of real: String, digest: UInt64) -> Kind? {
    candidates(for: real).first { $0.digest == digest }?.kind
  }

  /// The same for what is at the path now. It reads only a file that Orrery has written.
  func current(at real: String) -> (kind: Kind, digest: UInt64)? {
    guard !candidates(for: real).isEmpty, let status = FileStatus(real) else { return nil }
    var digest = Self.folderDigest
    if !status.isFolder {
      guard status.isRegular, let bytes = try? InputFile.read(real, limit: NodeFiles.largestFile)
      else { return nil }
      digest = FileExchange.digest(bytes)
    }
    return kind(of: real, digest: digest).map { ($0, digest) }
  }

  /// Whether Orrery has created it, and nobody else has changed it since.
  func isCreated(_ real: String) -> Bool { current(at: real)?.kind == .created }

  func note(_ real: String, as kind: Kind, digest: UInt64) {
    let path = Paths.canonical(real)
    if kind == .created {
      // Without the note, a later session takes the file for the user's, which harms nothing.
      try? notes.write("\(String(digest, radix: 16)) \(path)\n", as: Self.noteName(path))
    } else {
      forget(path)
    }
    entries.withLock { $0[path] = Entry(kind: kind, digest: digest) }
  }

  /// A file that Orrery has created stays its own when the user has moved its folder.
  func follow(from old: String, to new: String, digest: UInt64) {
    guard FileStatus(old) == nil, kind(of: old, digest: digest) == .created else { return }
    forget(old)
    note(new, as: .created, digest: digest)
  }

  func forget(_ real: String) {
    let path = Paths.canonical(real)
    entries.withLock { $0[path] = nil }
    unlink(Paths.join(notes.path, Self.noteName(path)))
  }

  /// Notes the workstation's path for a file that this session has written outside the home folder.
  func noteOutside(_ real: String, at path: String) { outside.withLock { $0[path] = real } }

  /// Those of them that are still Orrery's own.
  var createdOutside: [(path: String, real: String)] {
    let all = outside.withLock { $0 }
    return all.filter { isCreated($0.value) }.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
  }

  private func candidates(for real: String) -> [Entry] {
    let path = Paths.canonical(real)
    let word = notes.read(Self.noteName(path))?.prefix { $0 != " " }
    let noted = word.flatMap { UInt64($0, radix: 16) }.map { Entry(kind: .created, digest: $0) }
    return [noted, entries.withLock { $0[path] }].compactMap(\.self)
  }

  private static func noteName(_ path: String) -> String {
    String(FileExchange.digest(Array(path.utf8)), radix: 16)
  }
}
