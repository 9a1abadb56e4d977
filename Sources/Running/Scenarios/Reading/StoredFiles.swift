import FileAccess
import Synchronization

/// The teacher's files of which a class or a saved drill has a copy. Nobody can edit that copy, so
/// these files are read with all that an earlier release accepted in them.
package enum StoredFiles {
  private static let paths: Mutex<Set<String>> = Mutex([])

  /// The copies also stand in for originals that are gone.
  ///
  /// - Parameter copies: by canonical path.
  package static func adopt(_ copies: [String: [UInt8]]) {
    HostFiles.fallBack(on: copies)
    paths.withLock { $0.formUnion(copies.keys) }
  }

  /// A seat has nothing but its class's copies.
  package static func includes(_ file: String) -> Bool {
    if HostFiles.isSealed { return true }
    return paths.withLock {
      !$0.isEmpty && ($0.contains(file) || $0.contains(Paths.canonical(file)))
    }
  }
}
