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

  /// Adds newer files, which keep their names.
  mutating func yield(to newer: [String: HomeFolder.File]) {
    for (path, own) in newer {
      let earlier = files.updateValue(own, forKey: path)
      if let earlier, earlier.text != own.text { files[path + ".kept"] = earlier }
    }
  }
}

extension UserMachine {
  /// The files that saved work has used, and that this folder lacks. They come from the earlier
  /// folder if that still exists, since the user may have edited or deleted them there.
  func filesToBring(from saved: SavedHome) -> [String: HomeFolder.File] {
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
