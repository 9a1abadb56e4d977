import Basics
import KubeAPI
import PersistentCollections

/// The part of a file tree that follows the user's machine.
///
/// The world does no I/O, and a recording must hold only what was used. So a step of the user's
/// command that meets an unknown path is undone, and runs again after a `FileDelivery`.
struct SharedFiles: Sendable {
  var realFiles: PersistentMap<String, RealFileStatus> = PersistentMap()
  var writes: PersistentMap<String, WriteKind> = PersistentMap()
  var requests: [FileRequest] = []
  /// Those that have been delivered, until a command has used them.
  var downloads: [Download] = []
  /// By path.
  var searches: PersistentMap<String, [SearchResult]> = PersistentMap()
  /// How many of the tree's entries stand for the user's files. They do not use up its space.
  var count: Int = 0
  var home: UInt64 = 0
  /// Set for the length of one step of the user's command.
  var watch: FileWatch?
  /// Set for the length of one step on the workstation, also if it shares no path.
  var uses: FileUses?

  mutating func note(_ kind: WriteKind, of path: String) {
    uses?.note(.wrote(path: path))
    if watch != nil, writes[path] ?? .mode == .mode { writes[path] = kind }
  }

  func need(_ need: FileRequest.Need, of path: String) {
    guard let watch, watch.isOpen else { return }
    let request = FileRequest(path: path, need: need)
    guard request.concerns(watch.paths) else { return }
    let realFile = realFiles[path]
    let isMissing =
      switch need {
      case .status: realFile == nil
      case .names: realFile == nil || realFile?.kind == .folder
      case .contents: realFile?.kind == .file && writes[path] ?? .mode == .mode
      case .digest: realFile.map { $0.kind == .file && $0.digest == nil } ?? true
      case .search(let search): result(of: search, in: path) == nil
      case .download: !downloads.contains { $0.url == path }
      }
    if isMissing, watch.seen.insert(request).inserted { watch.requests.append(request) }
  }

  func result(of search: FileSearch, in path: String) -> SearchResult? {
    searches[path]?.first { $0.search == search.id }
  }

  func download(_ url: String, followsRedirects: Bool) -> Download.Answer? {
    need(.download(followsRedirects: followsRedirects), of: url)
    return watch == nil ? nil : downloads.first { $0.url == url }?.answer
  }
}

/// Collects what one step lacked. Reading a file does not mutate the tree, so this is a class. It
/// changes only during that step, before anything can copy the world.
package final class FileWatch: @unchecked Sendable {
  fileprivate let paths: [String]
  fileprivate let outer: FileWatch?
  fileprivate var requests: [FileRequest] = []
  fileprivate var seen: Set<FileRequest> = []
  fileprivate var isOpen: Bool = true

  fileprivate init(paths: [String], outer: FileWatch?) {
    self.paths = paths
    self.outer = outer
  }
}

extension FileTree {
  /// The entry, for a caller that uses a file's text.
  func loadedEntry(at path: String) -> FileEntry? {
    let entry = entry(at: path)
    guard let file = entry?.file else { return entry }
    shared.uses?.note(.read(path: path))
    if file.text == nil { shared.need(.contents, of: path) }
    return entry
  }

  /// The lines that a search finds in a file of the user's whose text is not here; nil for any other
  /// file. They are empty in a step that must wait for them.
  func lines(foundBy search: FileSearch, in path: String) -> String? {
    guard let file = entry(at: path)?.file, file.text == nil, shared.realFiles[path]?.kind == .file,
      shared.writes[path] ?? .mode == .mode,
      shared.watch?.paths.contains(where: path.isWithin) == true
    else { return nil }
    shared.uses?.note(.read(path: path))
    shared.need(.search(search), of: path)
    return shared.result(of: search, in: path)?.lines ?? ""
  }

  /// Whether `>` would destroy something that the user has written.
  func isGuarded(_ path: String) -> Bool {
    guard shared.watch?.paths.contains(where: path.isWithin) == true,
      let realFile = shared.realFiles[path]
    else { return false }
    return realFile.size > 0 && realFile.owner != .orrery && shared.writes[path] != .replaced
  }
}

extension NodeFiles {
  /// What commands are waiting to be told.
  package var requests: [FileRequest] { tree.shared.requests }
  package var realFiles: PersistentMap<String, RealFileStatus> { tree.shared.realFiles }
  /// What the user's commands have changed since the writes were last settled.
  package var writes: PersistentMap<String, WriteKind> { tree.shared.writes }
  package var hasSearches: Bool { !tree.shared.searches.isEmpty }
  /// The `home` of the last delivery that had one.
  package var home: UInt64 { tree.shared.home }

  /// For a search through everything that the machine has, which must not bring the user's files.
  package var withoutRequests: NodeFiles {
    var files = self
    files.tree.shared.watch = nil
    files.tree.shared.uses = nil
    return files
  }

  /// Begins a step of the user's command, for which these paths are shared with the user's machine.
  package mutating func beginStep(sharing paths: [String]) {
    tree.shared.watch = FileWatch(paths: paths, outer: tree.shared.watch)
  }

  /// Returns what the step lacked. Unless that is nothing, the step must be undone.
  package mutating func endStep() -> [FileRequest] {
    guard let watch = tree.shared.watch else { return [] }
    watch.isOpen = false
    tree.shared.watch = watch.outer
    return watch.requests
  }

  package mutating func request(_ lacking: [FileRequest]) {
    let known = Set(requests)
    tree.shared.requests += lacking.filter { !known.contains($0) }
  }

  /// Commands that still lack something ask again.
  package mutating func forgetRequests() { tree.shared.requests = [] }

  package mutating func receive(_ delivery: FileDelivery, at time: Timestamp) {
    // No command has written what is delivered.
    let uses = tree.shared.uses.take()
    defer { tree.shared.uses = uses }
    for update in delivery.updates {
      let (path, before) = (Self.resolve(update.path), tree.count)
      guard path != "/" else { continue }
      switch (update.contents, update.realFile) {
      case (.unchanged, _): break
      case (.mode, _): tree.attributes[path]?.mode = update.mode
      case (.text(let text), _): replace(path, by: File(text), mode: update.mode, at: time)
      case (.realFile, let realFile?) where realFile.isFolder: makeDirectory(path)
      case (.realFile, let realFile?) where realFile.isFile:
        let file = File(realFile.size == 0 ? "" : nil, size: realFile.size)
        replace(path, by: file, mode: update.mode, at: time)
      case (.realFile, _): remove(path)
      }
      guard let realFile = update.realFile else { continue }
      tree.shared.realFiles[path] = realFile
      tree.shared.count = max(0, tree.shared.count + tree.count - before)
    }
    if delivery.forgetsSearches { tree.shared.searches = PersistentMap() }
    for result in delivery.searches {
      tree.shared.searches[result.path] = (tree.shared.searches[result.path] ?? []) + [result]
    }
    forgetRequests()
    tree.shared.downloads = (delivery.downloads + tree.shared.downloads).prefix(64).map(\.self)
    if delivery.settlesWrites { tree.shared.writes = PersistentMap() }
    tree.shared.home = delivery.home ?? tree.shared.home
  }

  private mutating func replace(_ path: String, by file: File, mode: UInt16, at time: Timestamp) {
    if isDirectory(path) { remove(path) }
    write("", to: path, at: time, mode: mode)
    tree.set(.file(file), at: path)
  }
}
