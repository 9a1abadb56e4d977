import ContainerModel
import FileAccess
import Kubectl
import Manifests

/// The files that a kubectl command at `:` can name: the user's own, and else the workstation's.
struct WorkstationFiles: KubectlFiles {
  let own: NodeFiles
  let directory: String
  let user: UserMachine?

  var hasInput: Bool { false }

  private func inside(_ name: String) -> String { UserMachine.path(of: name, in: directory) }

  /// Nil if the name means no file of the user's machine.
  private func real(_ name: String) -> String? {
    guard let user else { return nil }
    let path =
      user.naming([name], in: directory).realPath(of: inside(name))
      ?? (own.exists(inside(name)) ? nil : user.outsidePath(of: name, in: directory))
    return path.flatMap { FileStatus($0) == nil ? nil : $0 }
  }

  /// Whether the workstation has it, and not just as a copy of a file that has gone.
  private func isOwn(_ name: String) -> Bool {
    let path = inside(name)
    guard own.exists(path) else { return false }
    let paths = [path] + own.files(below: path).map(\.path)
    return user == nil || paths.contains { own.realFiles[$0]?.kind ?? .absent == .absent }
  }

  /// Errors name a file as it was typed. Orrery's own standard input is refused under any name.
  func resolve(_ name: String) -> String { StandardInput.isAt(name) ? "-" : name }

  func exists(_ path: String) -> Bool {
    real(path) != nil || isOwn(path) || user?.whyHidden(inside(path)) != nil
  }

  func bytes(at path: String) throws(ManifestProblem) -> [UInt8] {
    if let real = real(path) { return try ManifestReader.bytes(path: real) }
    if isOwn(path), let text = own[inside(path)] { return text.losslessBytes }
    let location = SourceLocation(file: path)
    if let reason = user?.whyHidden(inside(path)) { throw ManifestProblem(location, reason) }
    throw ManifestProblem(location, "the path \"\(path)\" does not exist", kind: .missingFile)
  }

  func names(inFolder path: String) -> [String]? {
    if let real = real(path) {
      return ManifestReader.files(inFolder: real)?.filter { exists(visible: path + "/" + $0) }
    }
    return own.isDirectory(inside(path)) ? own.files(in: inside(path)).map(\.baseName) : nil
  }

  func manifests(at path: String, isRecursive: Bool) -> [String] {
    guard let real = real(path) else {
      return own.manifests(at: inside(path), isRecursive: isRecursive)?.filter(isOwn) ?? [path]
    }
    guard ManifestReader.isFolder(real) else { return [path] }
    return ManifestReader.paths(real, isRecursive: isRecursive).map {
      Paths.join(path, String($0.trimmingPrefix(Paths.join(real, ""))))
    }.filter(exists(visible:))
  }

  /// A folder's dot files are left out, but a link that leads away is an error.
  private func exists(visible path: String) -> Bool {
    real(path) != nil || !inside(path).contains("/.")
  }

  func refuseKustomization(at path: String) throws(ManifestProblem) {
    if let real = real(path) { try Kustomization.check(path: real) }
  }
}
