import Basics
import Branching
import ContainerModel
import Engine
import FileAccess
import KubeAPI
import Platform

// Saves what the user's commands have changed. It writes only over what was read, and removes
// only what Orrery has created.
extension FileExchange {
  private static let noFolders: String = "folders are created only in the home folder"

  /// - Parameter hasFailed: a command that has failed must not empty a file of the user's.
  mutating func save(hasFailed: Bool) {
    delivery.settlesWrites = true
    for (path, kind) in files.writes {
      if kind == .mode {
        saveMode(path)
      } else if files.isDirectory(path) {
        saveFolder(path)
      } else if files.exists(path) {
        saveFile(path, kind, hasFailed: hasFailed)
      } else if let realFile = files.realFiles[path], realFile.kind != .absent {
        saveRemoval(path, realFile)
      }
    }
  }

  /// For writes that came with a recording, and that this user never asked for.
  mutating func leaveUnsaved() {
    delivery.settlesWrites = true
    for (path, kind) in files.writes where kind != .mode && files[path] != nil { noteKept(path) }
  }

  private mutating func noteKept(_ path: String, because reason: String? = nil) {
    guard path != NodePath.kubeconfig, user.plantedBug != .savesSilently else { return }
    let text = "kept on the workstation only: " + name(path) + (reason.map { " (\($0))" } ?? "")
    notes.append(FileNote(text: text, isError: reason != nil))
  }

  /// Only a file that Orrery has created changes its mode.
  private mutating func saveMode(_ path: String) {
    guard let real = user.realPath(of: path), let old = FileStatus(real)?.mode,
      old != mode_t(files.mode(of: path))
    else { return }
    let isReplaced = files.realFiles[path]?.owner == .orrery && user.isAtHome(real)
    guard isReplaced || isCreated(path), setMode(of: path, at: real) else {
      return notes.append(FileNote(text: "kept on the workstation only: the mode of \(name(path))"))
    }
    notes.append(FileNote(text: "set the mode of \(real)"))
  }

  /// Never lets others write.
  private func setMode(of path: String, at real: String) -> Bool {
    chmod(real, mode_t(files.mode(of: path)) & 0o755) == 0
  }

  private mutating func saveFolder(_ path: String) {
    guard let real = user.realPath(of: path), status(of: path).kind != .folder else { return }
    guard user.isAtHome(real) else { return noteKept(path, because: Self.noFolders) }
    do throws(FileProblem) { try createFolder(real) } catch {
      return noteKept(path, because: error.goReason)
    }
    update(path, RealFileStatus(.folder), .unchanged)
    notes.append(FileNote(text: "created the folder \(real)"))
  }

  /// Creates its parents too.
  private func createFolder(_ real: String) throws(FileProblem) {
    guard FileStatus(real)?.isFolder != true else { return }
    if Paths.folder(of: real) != real { try createFolder(Paths.folder(of: real)) }
    try OutputFile.createFolder(real)
    user.written.note(real, as: .created, digest: WrittenFiles.folderDigest)
  }

  private mutating func saveFile(_ path: String, _ kind: WriteKind, hasFailed: Bool) {
    guard let real = user.realPath(of: path) else { return noteKept(path) }
    let (bytes, exists) = ((files[path] ?? "").losslessBytes, status(of: path).kind != .absent)
    var realFile = RealFileStatus(.file, size: Int64(bytes.count))
    let digest = Self.digest(bytes)
    realFile.digest = digest
    if exists, !files.isUnknown(path), realFile.digest == files.realFiles[path]?.digest { return }
    guard exists || !files.isUnknown(path) else { return noteKept(path) }
    let earlier = user.written.current(at: real)?.kind
    let isEmptied = hasFailed && bytes.isEmpty
    var copy: String?
    do throws(FileProblem) {
      if files.realFiles[path]?.kind == .unreadable {
        throw FileProblem(real, "it could not be read")
      }
      if files.isUnknown(path) { throw FileProblem(real, "its contents are not simulated") }
      if isEmptied, earlier != .created {
        throw FileProblem(real, "the command failed and left it empty")
      }
      if exists {
        guard kind == .replaced || earlier == .created || user.isAtHome(real) else {
          throw FileProblem(real, "outside the home folder, only >| replaces a file of yours")
        }
        copy = try prepareToReplace(path, at: real, needsCopy: earlier == nil || isEmptied)
      } else if user.isAtHome(real) {
        try createFolder(Paths.folder(of: real))
      } else if FileStatus(Paths.folder(of: real)) == nil {
        throw FileProblem(real, Self.noFolders)
      }
      try write(
        bytes, to: OutputFile(real, as: .text(.usersChoice), force: exists), for: path, kind)
    } catch {
      return exists ? refuse(path, error) : noteKept(path, because: error.goReason)
    }
    // Only a later chmod opens a new file to others.
    if !exists { _ = chmod(real, mode_t(files.mode(of: path)) & 0o700) }
    var outcome = exists ? earlier ?? .changed : .created
    if outcome == .changed, kind == .replaced { outcome = .replaced }
    user.written.note(real, as: outcome, digest: digest)
    if !path.isWithin(UserMachine.home) { user.written.noteOutside(real, at: path) }
    realFile.owner = outcome.owner
    update(path, realFile, exists ? .unchanged : .mode)
    notes.append(FileNote(text: "wrote \(counted(bytes.count, "byte")) to \(real)"))
    if let copy { notes.append(FileNote(text: "its earlier contents are kept in \(copy)")) }
  }

  /// As in a shell, a redirection reaches all the names of a file, and `sed -i` only one.
  private mutating func write(
    _ bytes: [UInt8], to file: OutputFile, for path: String, _ kind: WriteKind
  ) throws(FileProblem) {
    guard FileStatus(file.path)?.hasHardLinks == true else { return try file.write(bytes) }
    let isAppended = unchangedBytes(at: path).map { bytes.starts(with: $0) } == true
    if isAppended || kind == .replaced {
      try file.writeInPlace(bytes)
      notes.append(FileNote(text: "\(file.path) has hard links, which change with it"))
    } else {
      try file.write(bytes)
      notes.append(FileNote(text: "\(file.path) had hard links, which keep the earlier contents"))
    }
  }

  /// Throws if the real file must stay as it is. Returns where a copy of it is, if it needed one.
  private func prepareToReplace(_ path: String, at real: String, needsCopy: Bool)
    throws(FileProblem) -> String?
  {
    // The mode binds root too.
    guard (FileStatus(real)?.mode ?? 0) & 0o200 != 0 else {
      throw FileProblem(real, "it is read-only")
    }
    if user.plantedBug == .ignoresOutsideEdits, unchangedBytes(at: path) == nil { return nil }
    guard let old = unchangedBytes(at: path) else {
      throw FileProblem(real, "it has changed on your machine since it was read")
    }
    guard needsCopy, !old.isEmpty, user.plantedBug != .keepsNoCopy else { return nil }
    return try user.copies.keep(old, datedAs: Paths.name(of: real))
  }

  /// Reports a write that did not reach an existing file, and shows that file again.
  private mutating func refuse(_ path: String, _ problem: FileProblem) {
    let isOwnProblem = problem.path == user.realPath(of: path)
    var text =
      "not saved: \(name(path)): " + (isOwnProblem ? problem.goReason : problem.description)
    if ownText(at: path) != nil { text += "; the new text is on the workstation as " + keep(path) }
    update(path, realFile(of: path), .realFile)
    if user.plantedBug != .savesSilently { notes.append(FileNote(text: text, isError: true)) }
  }
}

extension PrivateFolder {
  /// Keeps a copy under a name that starts with the time, and returns its path.
  func keep(_ bytes: [UInt8], datedAs name: String) throws(FileProblem) -> String {
    let time = SavedRun.localTime(Date().timeIntervalSince1970, "%Y-%m-%d-%H%M")
    return try keep(bytes, as: time + "-" + name.suffix(50))
  }
}

extension UserMachine {
  /// Saves what commands have written on the workstation, and returns what to tell the user.
  func save(from access: inout some CommandAccess, hasFailed: Bool) -> [FileNote] {
    guard !access.timeline.isInPast, !access.timeline.workstationFiles.writes.isEmpty else {
      return []
    }
    var exchange = FileExchange(self, access.timeline.workstationFiles)
    exchange.save(hasFailed: hasFailed)
    _ = try? access.apply(.files(exchange.delivery))
    return exchange.notes
  }
}
