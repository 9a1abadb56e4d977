import ContainerModel
import FileAccess
import Platform

// Carries out `rm` and `mv` on the user's machine, for the files that Orrery has created.
extension FileExchange {
  /// Call it for a folder before its contents. What has to stay appears on the workstation again.
  mutating func saveRemoval(_ path: String, _ known: RealFileStatus) {
    let isTopmost = files.isDirectory(NodeFiles.resolve("..", in: path))
    if isTopmost { removeCreated(path) }
    let isGone = user.realPath(of: path) != nil && status(of: path).kind == .absent
    update(path, isGone ? RealFileStatus(.absent) : known, .realFile)
    guard isTopmost, !isGone else { return }
    notes.append(FileNote(text: "\(name(path)) stays: Orrery deletes none of your files"))
  }

  /// Never follows a link, as `rm` does not.
  private mutating func removeCreated(_ path: String) {
    guard let real = user.realPath(of: path), FileStatus.linkOwner(real) == nil else { return }
    guard status(of: path).isFolder else { return removeFile(path, at: real) }
    for child in names(in: path) { removeCreated(child) }
    guard path != UserMachine.home, isCreated(path), rmdir(real) == 0 else { return }
    user.written.forget(real)
    notes.append(FileNote(text: "removed the folder \(real)"))
  }

  private mutating func removeFile(_ path: String, at real: String) {
    guard isCreated(path) else { return }
    do throws(FileProblem) {
      let bytes = try InputFile.read(real, limit: NodeFiles.largestFile)
      let copy = try user.copies.keep(bytes, datedAs: Paths.name(of: real))
      guard unlink(real) == 0 else { throw FileProblem(real) }
      user.written.forget(real)
      notes.append(FileNote(text: "removed \(real); a copy is kept in \(copy)"))
    } catch {
      notes.append(FileNote(text: "not removed: \(error)", isError: true))
    }
  }
}
