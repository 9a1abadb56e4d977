import Platform

/// What a path or descriptor refers to, after following symbolic links.
public struct FileStatus {
  private var info: stat = stat()

  /// Nil if nothing is there; `errno` then says why.
  public init?(_ path: String) {
    let copy = HostFiles.isSealed ? HostFiles.bytes(at: path) : HostFiles.copy(ofMissing: path)
    guard !HostFiles.isSealed, copy == nil else {
      errno = ENOENT
      guard let bytes = copy else { return nil }
      (info.st_mode, info.st_size) = (S_IFREG, off_t(bytes.count))
      return
    }
    guard HostFiles.names(inMissing: path).isEmpty else {
      info.st_mode = S_IFDIR
      return
    }
    // The C library would silently use the part before a NUL.
    errno = EINVAL
    guard !path.utf8.contains(0), stat(path, &info) == 0 else { return nil }
  }

  init?(descriptor: Int32) {
    guard fstat(descriptor, &info) == 0 else { return nil }
  }

  public var isFolder: Bool { format == S_IFDIR }
  public var isRegular: Bool { format == S_IFREG }
  public var size: Int { Int(info.st_size) }
  /// In seconds since 1970.
  public var modifiedAt: Double {
    #if os(Linux)
      let time = info.st_mtim
    #else
      let time = info.st_mtimespec
    #endif
    return Double(time.tv_sec) + Double(time.tv_nsec) / 1e9
  }
  public var mode: mode_t { info.st_mode & 0o777 }
  /// Whether the file has other names too.
  public var hasHardLinks: Bool { isRegular && info.st_nlink > 1 }

  /// A pipe, a terminal or a device such as `/dev/null`.
  var isStream: Bool { format == S_IFIFO || format == S_IFCHR }
  public var owner: uid_t { info.st_uid }
  var group: gid_t { info.st_gid }
  private var format: mode_t { info.st_mode & S_IFMT }

  func isSameFile(as other: FileStatus?) -> Bool {
    info.st_dev == other?.info.st_dev && info.st_ino == other?.info.st_ino
  }

  /// The owner of the symbolic link at `path`; nil if it is not a link.
  public static func linkOwner(_ path: String) -> uid_t? {
    var info: stat = stat()
    return !HostFiles.isSealed && lstat(path, &info) == 0 && info.st_mode & S_IFMT == S_IFLNK
      ? info.st_uid : nil
  }
}
