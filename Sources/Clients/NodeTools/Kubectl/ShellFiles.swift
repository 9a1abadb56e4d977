import ContainerModel
import KubeAPI
import Kubectl
import Manifests

/// A node's files and a program's standard input, as kubectl reads them.
struct ShellFiles: KubectlFiles {
  let files: NodeFiles
  let call: ProgramCall

  var hasInput: Bool { true }

  /// Errors name a file as it was typed.
  func resolve(_ name: String) -> String { name }
  private func absolute(_ path: String) -> String { NodeFiles.resolve(path, in: call.directory) }
  func exists(_ path: String) -> Bool { files.exists(absolute(path)) }

  func bytes(at path: String) throws(ManifestProblem) -> [UInt8] {
    if StandardInput.isAt(path) { return call.input.losslessBytes }
    let location = SourceLocation(file: path)
    if let text = files[absolute(path)] {
      guard text.isEmpty, files.isUnknown(absolute(path)) else { return text.losslessBytes }
      throw ManifestProblem(location, "the contents of this file are not simulated")
    }
    guard !exists(path) else { throw ManifestProblem(location, "is a directory; expected a file") }
    throw ManifestProblem(location, "the path \"\(path)\" does not exist", kind: .missingFile)
  }

  func names(inFolder path: String) -> [String]? {
    files.isDirectory(absolute(path)) ? files.files(in: absolute(path)).map(\.baseName) : nil
  }

  func manifests(at path: String, isRecursive: Bool) -> [String] {
    guard !StandardInput.isAt(path),
      let found = files.manifests(at: absolute(path), isRecursive: isRecursive)
    else { return [path] }
    let folder = path.hasSuffix("/") ? path : path + "/"
    return found.map {
      (path == "." ? "" : folder) + $0.dropFirst(absolute(path).count).drop { $0 == "/" }
    }
  }

  func download(_ url: String) throws(ManifestProblem) -> [UInt8]? {
    let problem: String
    switch files.download(url, followsRedirects: true) {
    case .declined?, nil: return nil
    case .response(200, _, let body)?: return body.losslessBytes
    case .response(let status, _, _)?:
      problem = "server reported \(Page(status: status).title), status code=\(status)"
    case .failed(_, let text)?: problem = text
    }
    throw ManifestProblem(SourceLocation(file: url), "unable to read URL \"\(url)\", " + problem)
  }

  func refuseKustomization(at path: String) throws(ManifestProblem) {
    guard path.baseName.lowercased().hasPrefix("kustomization."), exists(path) else { return }
    throw ManifestProblem(
      SourceLocation(file: path), "a kustomization cannot be rendered in this simulation")
  }
}
