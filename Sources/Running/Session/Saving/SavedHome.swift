import Basics
import Branching
import ContainerModel
import FileAccess
import KubeAPI
import Platform

/// The home folder of saved work, in a form that opens from any folder.
struct SavedHome: Codable, Equatable, Sendable {
  /// The real folder that it stood for. Earlier releases did not note it.
  var folder: String?
  /// The files that exist only on the workstation, by path.
  var files: [String: HomeFolder.File] = [:]
  /// The real files that commands have read or written, by path on the workstation.
  var used: [String: HomeFolder.File] = [:]
}

extension ClusterSession {
  /// The full path of the real folder that the home folder stands for.
  var startingFolder: String? { user?.fullFolder }

  mutating func savedHome() -> SavedHome {
    collectHome()
    return SavedHome(folder: startingFolder, files: home.files, used: home.used)
  }

  /// Gives the workstation the files of saved work. It writes nothing in the starting folder.
  /// Returns what to tell the user.
  mutating func resumeHome(_ saved: SavedHome) -> String? {
    let brought = user?.filesToBring(from: saved) ?? [:]
    home.restore(saved.files.merging(brought) { own, _ in own })
    home.used = saved.used.filter { brought[$0.key] == nil }
    let origin = "this work was saved in \(saved.folder ?? "another folder")"
    guard brought.isEmpty else {
      return origin + "; the workstation has a copy of \(counted(brought.count, "file")) from there"
    }
    guard let earlier = saved.folder, let folder = startingFolder, earlier != folder else {
      return nil
    }
    return origin + "; the home folder is now \(folder)"
  }

  /// The same for a saved run, whose world holds its files.
  mutating func resumeHome(ofRunIn folder: String?) -> String? {
    home.collectUsed(from: timeline.workstationFiles)
    let notice = resumeHome(SavedHome(folder: folder, used: home.used))
    resumeWrittenFiles()
    // From now on the run is saved with this folder, even if no command follows.
    if !timeline.isInPast, let delivery = home.delivery(to: timeline.workstationFiles) {
      _ = try? timeline.apply(.files(delivery))
    }
    return notice
  }

  /// Lets saved work go on writing the files that it has written. A recording gets no such trust,
  /// since it may be someone else's.
  func resumeWrittenFiles() {
    guard let user else { return }
    for (path, twin) in timeline.workstationFiles.twins where twin.owner != .user {
      guard let real = user.naming([path], in: UserMachine.home).realPath(of: path),
        let digest = twin.digest, user.written.current(at: real) == nil
      else { continue }
      user.written.note(real, as: twin.owner == .orrery ? .replaced : .changed, digest: digest)
    }
  }
}

extension UserMachine {
  /// The files that saved work has used, and that this folder lacks. They come from the earlier
  /// folder if that still exists, since the user may have edited or deleted them there.
  fileprivate func filesToBring(from saved: SavedHome) -> [String: HomeFolder.File] {
    guard saved.folder != fullFolder else { return [:] }
    let earlier = saved.folder.map { UserMachine(folder: $0) }
    let isStillThere = saved.folder.map { access($0, F_OK) == 0 } == true
    var brought: [String: HomeFolder.File] = [:]
    for (path, file) in saved.used {
      guard let bytes = isStillThere ? earlier?.bytes(at: path) : file.text.losslessBytes else {
        continue
      }
      let here = self.bytes(at: path)
      if here == nil || earlier != nil && here != bytes {
        brought[path] = HomeFolder.File(text: String(lossless: bytes), mode: file.mode)
      } else if here == bytes, let old = earlier?.pathInFolder(of: path),
        let new = realPath(of: path)
      {
        written.follow(from: old, to: new, digest: FileExchange.digest(bytes))
      }
    }
    return brought
  }

  private func bytes(at path: String) -> [UInt8]? {
    guard let real = realPath(of: path), FileStatus(real)?.isRegular == true else { return nil }
    return try? InputFile.read(real, limit: NodeFiles.largestFile)
  }
}
