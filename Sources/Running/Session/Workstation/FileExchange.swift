import Basics
import Branching
import ContainerModel
import Engine
import FileAccess
import KubeAPI

/// A line about the user's files.
struct FileNote: Sendable, Equatable {
  let text: String
  var isError: Bool = false
}

/// One pass over the workstation's files and the real ones: what to deliver, and what to tell the user.
///
/// Where both sides have a file, the real one counts. A different text on the workstation is renamed.
struct FileExchange: Sendable {
  /// The largest file of the user's that is brought to the workstation, and the most names of one folder.
  static let largestFile: Int = 1 << 20
  private static let mostNames: Int = 2000

  let user: UserMachine
  let files: NodeFiles
  var delivery: FileDelivery = FileDelivery()
  var notes: [FileNote] = []

  init(_ user: UserMachine, _ files: NodeFiles) {
    self.user = user
    self.files = files
  }

  static func digest(_ bytes: [UInt8]) -> UInt64 {
    var digest = Digest()
    digest.combine(bytes: bytes)
    return digest.value
  }

  /// A path as the user would type it in the home folder.
  func name(_ path: String) -> String {
    user.realPath(of: path) ?? String(path.trimmingPrefix(UserMachine.home + "/"))
  }

  func status(of path: String) -> RealFileStatus {
    guard let status = user.realPath(of: path).flatMap(FileStatus.init) else {
      return RealFileStatus(.absent)
    }
    if status.isFolder { return RealFileStatus(.folder) }
    return RealFileStatus(status.isRegular ? .file : .unreadable, size: Int64(status.size))
  }

  /// The status, and the digest and owner of a file that is as Orrery has written it.
  func realFile(of path: String) -> RealFileStatus {
    var realFile = status(of: path)
    guard realFile.kind == .file,
      let found = user.realPath(of: path).flatMap(user.written.current(at:))
    else { return realFile }
    realFile.digest = found.digest
    realFile.owner = found.kind.owner
    return realFile
  }

  private func owner(of path: String, digest: UInt64?) -> RealFileStatus.Owner {
    guard let digest, let real = user.realPath(of: path) else { return .user }
    return user.written.kind(of: real, digest: digest)?.owner ?? .user
  }

  /// Whether Orrery has created what is at this path, and nobody else has changed it since.
  func isCreated(_ path: String) -> Bool {
    guard let real = user.realPath(of: path) else { return false }
    return FileStatus.linkOwner(real) == nil && user.written.isCreated(real)
  }

  /// A real file's bytes, if it is the one that the workstation knows.
  func unchangedBytes(at path: String) -> [UInt8]? {
    guard let known = files.realFiles[path], let digest = known.digest,
      status(of: path) == RealFileStatus(.file, size: known.size),
      let real = user.realPath(of: path),
      let bytes = try? InputFile.read(real, limit: Int(known.size))
    else { return nil }
    return Self.digest(bytes) == digest ? bytes : nil
  }

  /// The workstation's text, unless it is only a copy of the real file.
  func ownText(at path: String) -> String? {
    guard let text = files[path], !text.isEmpty, !files.isUnknown(path) else { return nil }
    return Self.digest(text.losslessBytes) == files.realFiles[path]?.digest ? nil : text
  }

  mutating func update(
    _ path: String, _ realFile: RealFileStatus?, _ contents: FileDelivery.Update.Contents
  ) {
    let mode =
      realFile?.isFile == true ? user.realPath(of: path).flatMap(FileStatus.init)?.mode : nil
    delivery.updates.append(
      FileDelivery.Update(path, realFile, contents, mode: mode.map(UInt16.init(clamping:)) ?? 0o644)
    )
  }

  // MARK: Reading

  /// Forgets what has changed on the user's machine since the workstation learnt it.
  mutating func refresh() {
    delivery.forgetsSearches = files.hasSearches
    for (path, known) in files.realFiles where user.sharedPaths.contains(where: path.isWithin) {
      let now = status(of: path)
      let isCurrent =
        switch known.kind {
        case .listed: now.isFolder && names(in: path).allSatisfy { files.realFiles[$0] != nil }
        case .file where known.digest != nil:
          unchangedBytes(at: path) != nil && known.owner == owner(of: path, digest: known.digest)
        default: realFile(of: path) == known
        }
      if !isCurrent || now.isFile && ownText(at: path) != nil { follow(path) }
    }
  }

  /// Makes a path show what is really there.
  mutating func follow(_ path: String) {
    var realFile = realFile(of: path)
    guard realFile.kind != .absent else {
      let below = files.files(below: path).map(\.path)
      let isCopy =
        files.realFiles[path].map { $0.kind != .absent } == true
        && ([path] + below).allSatisfy { ownText(at: $0) == nil }
      return update(path, realFile, isCopy ? .realFile : .unchanged)
    }
    if let own = ownText(at: path)?.losslessBytes {
      if realFile == RealFileStatus(.file, size: Int64(own.count)),
        let real = user.realPath(of: path),
        (try? InputFile.read(real)) == own
      {
        realFile.digest = Self.digest(own)
        return update(path, realFile, .unchanged)
      }
      let kept = keep(path)
      notes.append(
        FileNote(text: "\(name(path)) is your own file; the workstation's is now \(kept)"))
    }
    update(path, realFile, .realFile)
    // `rm -r` does not list a folder, and yet must take these files with it.
    guard realFile.isFolder, path != UserMachine.home, isCreated(path) else { return }
    for child in names(in: path) where files.realFiles[child] == nil && isCreated(child) {
      follow(child)
    }
  }

  /// Copies the workstation's text to a new name beside it, and returns that.
  mutating func keep(_ path: String) -> String {
    var (kept, number) = (path + ".kept", 1)
    while files.exists(kept) && files[kept] != files[path] || status(of: kept).kind != .absent {
      number += 1
      kept = path + ".kept-\(number)"
    }
    update(kept, nil, .text(files[path] ?? ""))
    return kept.baseName
  }

  func names(in folder: String) -> [String] {
    (user.realPath(of: folder).map(Paths.names(in:)) ?? []).lazy.map { folder + "/" + $0 }
      .filter { status(of: $0).kind != .absent }.prefix(Self.mostNames).map(\.self)
  }

  mutating func answer(_ request: FileRequest) {
    let path = request.path
    if case .download = request.need {
      let (answer, note) = user.downloader.takeAnswer(to: request)
      delivery.downloads.append(Download(path, answer))
      return notes += note.map { [$0] } ?? []
    }
    // A command that still lacks something asks again.
    guard request.need == .names || !delivery.updates.contains(where: { $0.path == path }) else {
      return
    }
    guard let known = files.realFiles[path] else { return introduce(path) }
    switch request.need {
    case .status, .download: break
    case .names:
      let names = names(in: path)
      for child in names where files.realFiles[child] == nil { follow(child) }
      update(path, RealFileStatus(.listed), .unchanged)
      guard names.count == Self.mostNames else { return }
      notes.append(
        FileNote(text: "only the first \(names.count) names in \(name(path)) are listed"))
    case .contents, .digest: read(path, known, withText: request.need == .contents)
    case .search(let search): run(search, in: path, known)
    }
  }

  private mutating func run(_ search: FileSearch, in path: String, _ known: RealFileStatus) {
    guard let (real, bytes) = bytes(at: path, known) else { return }
    let text = String(lossless: bytes)
    var result = search.result(in: text, at: path)
    let isPrivate = FileStatus(real).map { $0.mode & 0o044 == 0 } ?? false
    result.isSecret = isPrivate || text.contains(/kind"?: *["']?Secret\b/)
    delivery.searches.append(result)
  }

  private mutating func introduce(_ path: String) {
    let parent = NodeFiles.resolve("..", in: path)
    if !files.isDirectory(parent), let real = user.realPath(of: path),
      FileStatus(Paths.folder(of: real))?.isFolder == true
    {
      update(parent, RealFileStatus(.folder), .realFile)
    }
    follow(path)
    guard !files.exists(path), let reason = user.whyHidden(path) else { return }
    notes.append(FileNote(text: "\(name(path)): \(reason)"))
  }

  private mutating func read(_ path: String, _ known: RealFileStatus, withText: Bool) {
    guard let (_, bytes) = bytes(at: path, known) else { return }
    var realFile = RealFileStatus(.file, size: Int64(bytes.count))
    realFile.digest = Self.digest(bytes)
    realFile.owner = owner(of: path, digest: realFile.digest)
    // The command may have removed the file, and be about to write a new one.
    let isTouched = files.writes[path] ?? .mode != .mode
    update(
      path, realFile, withText ? .text(String(lossless: bytes)) : isTouched ? .unchanged : .realFile
    )
  }

  /// Nil if the file cannot be read, which the workstation is then told.
  private mutating func bytes(at path: String, _ known: RealFileStatus) -> (
    real: String, bytes: [UInt8]
  )? {
    guard let real = user.realPath(of: path), status(of: path).kind == .file else {
      follow(path)
      return nil
    }
    do throws(FileProblem) {
      let size = FileStatus(real)?.size ?? 0
      let limit = known.owner == .user ? Self.largestFile : NodeFiles.largestFile
      guard size <= limit else { throw InputFile.tooLarge(real, "\(size)", limit: limit) }
      return (real, try InputFile.read(real, limit: limit))
    } catch {
      update(path, RealFileStatus(.unreadable, size: known.size), .unchanged)
      notes.append(FileNote(text: "not read: \(error)", isError: true))
      return nil
    }
  }
}

extension UserMachine {
  /// Why a file that is really there is not on the workstation.
  func whyHidden(_ path: String) -> String? {
    guard realPath(of: path) == nil, let real = hiddenPath(of: path), FileStatus(real) != nil else {
      return nil
    }
    return "dot files, and links that lead out of the folder, stay on your machine. "
      + "To read one, give its full path on the command line"
  }

  /// Tells the workstation what its commands are waiting to learn about the shared paths.
  func answerRequests(on access: inout some CommandAccess) -> [FileNote] {
    var notes: [FileNote] = []
    for _ in 0..<1000 where !access.timeline.isInPast {
      var exchange = FileExchange(self, access.timeline.workstationFiles)
      let requests = exchange.files.requests.filter { $0.concerns(sharedPaths) }
      guard !requests.isEmpty, requests.allSatisfy(downloader.prepare) else { break }
      for request in requests { exchange.answer(request) }
      notes += exchange.notes
      _ = try? access.apply(.files(exchange.delivery))
    }
    return notes
  }
}

extension Timeline {
  var workstationFiles: NodeFiles { world[filesOf: world.workstation] }
}
