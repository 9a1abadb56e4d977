import Branching
import ContainerModel
import Engine
import FileAccess
import Inspection
import KubeAPI
import Platform

// Saves what the user's commands have changed. It writes only over what was read, and deletes nothing.
extension FileExchange {
  private static let noFolders: String = "folders are created only in the home folder"

  /// - Parameter hasFailed: a command that has failed must not empty a file.
  mutating func save(hasFailed: Bool) {
    delivery.settlesWrites = true
    for (path, kind) in files.writes {
      if kind == .mode {
        saveMode(path)
      } else if files.isDirectory(path) {
        saveFolder(path)
      } else if files.exists(path) {
        saveFile(path, kind, hasFailed: hasFailed)
      } else if let twin = files.twins[path], twin.kind != .absent {
        update(path, twin, .twin)
        guard files.isDirectory(NodeFiles.resolve("..", in: path)) else { continue }
        notes.append(FileNote(text: "\(name(path)) stays: Orrery deletes none of your files"))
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
    guard files.twins[path]?.owner == .orrery, user.isAtHome(real), setMode(of: path, at: real)
    else {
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
    do throws(FileProblem) { try OutputFile.createFolder(real) } catch {
      return noteKept(path, because: error.goReason)
    }
    update(path, Twin(.folder), .unchanged)
    notes.append(FileNote(text: "created the folder \(real)"))
  }

  private mutating func saveFile(_ path: String, _ kind: WriteKind, hasFailed: Bool) {
    guard let real = user.realPath(of: path) else { return noteKept(path) }
    let (bytes, exists) = ((files[path] ?? "").losslessBytes, status(of: path).kind != .absent)
    var twin = Twin(.file, size: Int64(bytes.count))
    twin.digest = Self.digest(bytes)
    if exists, !files.isUnknown(path), twin.digest == files.twins[path]?.digest { return }
    guard exists || !files.isUnknown(path) else { return noteKept(path) }
    var copy: String?
    do throws(FileProblem) {
      if files.twins[path]?.kind == .unreadable { throw FileProblem(real, "it could not be read") }
      if files.isUnknown(path) { throw FileProblem(real, "its contents are not simulated") }
      if hasFailed, bytes.isEmpty {
        throw FileProblem(real, "the command failed and left it empty")
      }
      if exists {
        copy = try prepareToReplace(path, at: real, kind)
      } else if user.isAtHome(real) {
        try OutputFile.createFolder(Paths.folder(of: real))
      } else if FileStatus(Paths.folder(of: real)) == nil {
        throw FileProblem(real, Self.noFolders)
      }
      try OutputFile(real, as: .text, force: exists).write(bytes)
    } catch {
      return exists ? refuse(path, error) : noteKept(path, because: error.goReason)
    }
    if !exists, files.mode(of: path) != 0o644 { _ = setMode(of: path, at: real) }
    let isOwn = !exists || kind == .replaced || files.twins[path]?.owner == .orrery
    twin.owner = isOwn ? .orrery : .backedUp
    update(path, twin, .unchanged)
    notes.append(FileNote(text: "wrote \(counted(bytes.count, "byte")) to \(real)"))
    if let copy { notes.append(FileNote(text: "its earlier contents are kept in \(copy)")) }
  }

  /// Throws if the real file must stay as it is. Returns where a copy of it is, if it needed one.
  private func prepareToReplace(_ path: String, at real: String, _ kind: WriteKind)
    throws(FileProblem) -> String?
  {
    guard kind == .replaced || user.isAtHome(real) else {
      throw FileProblem(real, "outside the home folder, only >| replaces a file")
    }
    // The mode binds root too.
    guard (FileStatus(real)?.mode ?? 0) & 0o200 != 0 else {
      throw FileProblem(real, "it is read-only")
    }
    if user.plantedBug == .ignoresOutsideEdits, unchangedBytes(at: path) == nil { return nil }
    guard let old = unchangedBytes(at: path) else {
      throw FileProblem(real, "it has changed on your machine since it was read")
    }
    guard files.twins[path]?.owner == .user, !old.isEmpty, user.plantedBug != .keepsNoCopy else {
      return nil
    }
    let time = SavedRun.localTime(Date().timeIntervalSince1970, "%Y-%m-%d-%H%M")
    return try user.copies.keep(old, as: time + "-" + Paths.name(of: real).suffix(50))
  }

  /// Reports a write that did not reach an existing file, and shows that file again.
  private mutating func refuse(_ path: String, _ problem: FileProblem) {
    let isOwnProblem = problem.path == user.realPath(of: path)
    var text =
      "not saved: \(name(path)): " + (isOwnProblem ? problem.goReason : problem.description)
    if ownText(at: path) != nil { text += "; the new text is on the workstation as " + keep(path) }
    update(path, status(of: path), .twin)
    if user.plantedBug != .savesSilently { notes.append(FileNote(text: text, isError: true)) }
  }
}

extension UserMachine {
  /// Saves what commands have written on the workstation, and returns what to tell the user.
  func save(from timeline: inout Timeline, hasFailed: Bool) -> [FileNote] {
    guard !timeline.isInPast, !timeline.workstationFiles.writes.isEmpty else { return [] }
    var exchange = FileExchange(self, timeline.workstationFiles)
    exchange.save(hasFailed: hasFailed)
    _ = try? timeline.apply(.files(exchange.delivery))
    return exchange.notes
  }
}
