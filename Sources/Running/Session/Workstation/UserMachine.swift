import ContainerModel
import FileAccess
import KubeAPI

/// The machine that Orrery runs on. A session reaches its files and its network only through this,
/// and has none in a class. It decides which real file a path of the workstation stands for.
///
/// The home folder stands for the folder in which Orrery started, without its dot files and the links
/// that lead out of it. Any other path has a real file only for the one `:` line that names it,
/// or if the session has created the file.
package struct UserMachine: Sendable {
  /// For the tests of the promise that no file is harmed.
  package enum PlantedBug: Sendable, CaseIterable {
    case keepsNoCopy, ignoresOutsideEdits, followsLinksOut, savesSilently
  }

  static let home: String = LoginSettings.initial.directory
  /// These belong to the workstation, although the user's machine has them too.
  private static let systemFolders: [String] = [
    "/bin", "/dev", "/etc", "/opt", "/proc", "/sbin", "/sys", "/usr", "/var/lib", "/var/log",
    "/var/run",
  ]

  /// Finds a file that lies beside the scenario.
  let files: FileScope
  private let folder: String
  /// The same without links, from the root.
  let fullFolder: String
  /// Where a file is copied before its first change, or before it is removed.
  let copies: PrivateFolder
  let written: WrittenFiles
  /// The files that a lesson has put into the home folder. They stand for no real ones.
  var apart: Set<String> = []
  var downloader: Downloader = Downloader()
  private var named: [(path: String, real: String)] = []
  #if PlantedBugs
    package var plantedBug: PlantedBug?
  #else
    let plantedBug: PlantedBug? = nil
  #endif

  package init(files: FileScope = FileScope(), folder: String = ".", state: PrivateFolder = .state)
  {
    self.files = files
    self.folder = folder
    fullFolder = Paths.canonical(folder)
    copies = PrivateFolder(Paths.join(state.path, "originals"))
    written = WrittenFiles(in: state)
  }

  var sharedPaths: [String] { [Self.home] + named.map(\.path) }

  /// The path on the workstation that a word means.
  static func path(of name: String, in directory: String) -> String {
    let plain = (name + "/").hasPrefix("~/") ? home + name.dropFirst() : name
    return NodeFiles.resolve(plain.replacing("$TMPDIR", with: "/tmp"), in: directory)
  }

  /// This machine for a `:` line with these words.
  func naming(_ words: [String], in directory: String) -> UserMachine {
    var machine = self
    machine.named = []
    for word in words.flatMap({ [$0] + $0.split { "=,@".contains($0) }.map(String.init) }) {
      // A pattern names the folder that it searches.
      let parts = word.split(separator: "/", omittingEmptySubsequences: false)
      let name = parts.prefix { !$0.contains(where: "*?[".contains) }.joined(separator: "/")
      let path = Self.path(of: name, in: directory)
      guard !name.isEmpty, path != "/", !Self.systemFolders.contains(where: path.isWithin),
        !machine.sharedPaths.dropFirst().contains(path),
        let real = outsidePath(of: name, in: directory)
      else { continue }
      machine.named.append((path, real))
    }
    let taken = machine.sharedPaths
    machine.named += written.createdOutside.filter { !taken.contains($0.path) }
    return machine
  }

  /// The real path that a word names, unless it just means a file of the home folder.
  func outsidePath(of name: String, in directory: String) -> String? {
    let path = Self.path(of: name, in: directory)
    if name.first == "/" || name.hasPrefix("$TMPDIR/") {
      let start = Paths.canonical(folder)
      // For root, the starting folder's own full path may lie below /root.
      guard !path.isWithin(Self.home) || start.hasPrefix(Self.home + "/") && path.isWithin(start)
      else { return nil }
      return Paths.expanded(name)
    }
    guard name.first != "~", directory.isWithin(Self.home) else { return nil }
    let relative =
      directory == Self.home ? name : directory.dropFirst(Self.home.count + 1) + "/" + name
    guard path.isWithin(Self.home) else { return Paths.join(folder, relative) }
    let beside = files.resolve(relative)
    return beside == relative ? nil : beside
  }

  /// The real path for a word of a command that runs without the shell.
  func realPath(named name: String, in directory: String) -> String? {
    outsidePath(of: name, in: directory)
      ?? naming([], in: directory).realPath(of: Self.path(of: name, in: directory))
  }

  /// Nil if the path has no real file.
  func realPath(of path: String) -> String? {
    guard !apart.contains(path) else { return nil }
    if let root = named.filter({ path.isWithin($0.path) }).max(by: { $0.path < $1.path }) {
      let rest = String(path.dropFirst(root.path.count + 1))
      return rest.isEmpty ? root.real : Paths.join(root.real, rest)
    }
    return hiddenPath(of: path) == nil ? pathInFolder(of: path) : nil
  }

  /// The dot file or the link that a path of the home folder would otherwise stand for.
  func hiddenPath(of path: String) -> String? {
    pathInFolder(of: path).flatMap { isAtHome($0) && !path.contains("/.") ? nil : $0 }
  }

  func pathInFolder(of path: String) -> String? {
    guard path.isWithin(Self.home) else { return nil }
    let rest = String(path.dropFirst(Self.home.count + 1))
    // A bare `-` would mean standard input.
    return rest.isEmpty ? folder : Paths.join(folder, rest == "-" ? "./-" : rest)
  }

  /// Whether a real path lies in the starting folder, after following links, and is no dot file.
  func isAtHome(_ real: String) -> Bool {
    var existing = real
    while FileStatus(existing) == nil, Paths.folder(of: existing) != existing {
      // A broken link may lead anywhere.
      guard FileStatus.linkOwner(existing) == nil, Paths.name(of: existing).first != "." else {
        return false
      }
      existing = Paths.folder(of: existing)
    }
    let (target, start) = (Paths.canonical(existing), Paths.canonical(folder))
    if plantedBug == .followsLinksOut { return true }
    return Paths.isInside(target, start)
      && !target.dropFirst(start == "/" ? 0 : start.count).contains("/.")
  }
}
