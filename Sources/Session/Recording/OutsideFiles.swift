import Foundation

/// Files outside. Those that the dashboard writes are whole ones, which are there in full or not at
/// all, and growing ones, which keep what they have when the disk is full.
public struct OutsideFiles: Sendable {
  public init() {}

  /// Writes a file as a whole; what stood there before stays where that fails.
  ///
  /// - Returns: what went wrong, with the path; nil where nothing did.
  public func write(_ bytes: [UInt8], to path: String) -> String? {
    // A device or a pipe has no other place to be prepared in.
    var status = stat()
    if stat(path, &status) == 0, status.st_mode & S_IFMT != S_IFREG { return pour(bytes, path) }
    let beside = path + ".new-\(getpid())"
    let descriptor = open(beside, O_WRONLY | O_CREAT | O_TRUNC, 0o644)
    guard descriptor >= 0 else { return Self.problem(path) }
    var problem: String?
    if Self.put(bytes, into: descriptor) < bytes.count || fsync(descriptor) != 0 {
      problem = "not written: " + Self.problem(path)
    }
    if close(descriptor) != 0, problem == nil {
      problem = "not written: " + Self.problem(path)
    }
    if problem == nil, rename(beside, path) != 0 { problem = Self.problem(path) }
    if problem != nil { unlink(beside) }
    return problem
  }

  private func pour(_ bytes: [UInt8], _ path: String) -> String? {
    let descriptor = open(path, O_WRONLY)
    guard descriptor >= 0 else { return Self.problem(path) }
    defer { close(descriptor) }
    return Self.put(bytes, into: descriptor) < bytes.count ? Self.problem(path) : nil
  }

  /// How many of the bytes could be written.
  package static func put(_ bytes: [UInt8], into descriptor: Int32) -> Int {
    var done = 0
    bytes.withUnsafeBytes { buffer in
      guard let base = buffer.baseAddress else { return }
      while done < buffer.count {
        let count = Foundation.write(descriptor, base + done, buffer.count - done)
        if count < 0, errno == EINTR { continue }
        if count <= 0 { return }
        done += count
      }
    }
    return done
  }

  /// The manifests and folders whose path begins with `start`, the folders with their slash: what
  /// `kubectl apply -f` is completed to (cli-runtime's `resource.FileExtensions`).
  package static func manifests(beginning start: String) -> [String] {
    let folder = start.lastIndex(of: "/").map { String(start[...$0]) } ?? ""
    let names = try? FileManager.default.contentsOfDirectory(atPath: folder.isEmpty ? "." : folder)
    return (names ?? []).sorted().compactMap { name in
      let path = folder + name
      // The command line is split at blanks.
      guard path.hasPrefix(start), !name.hasPrefix("."), !name.contains(" ") else { return nil }
      if [".json", ".yaml", ".yml"].contains(where: { name.hasSuffix($0) }) { return path }
      var isFolder: ObjCBool = false
      let isThere = FileManager.default.fileExists(atPath: path, isDirectory: &isFolder)
      return isThere && isFolder.boolValue ? path + "/" : nil
    }
  }

  /// A text in a new file of its own, for an editor; nil where there can be none.
  package func draft(_ text: String) -> String? {
    let folder = FileManager.default.temporaryDirectory.path
    var template = Array("\(folder)/kubectl-edit-XXXXXX.yaml".utf8CString)
    let descriptor = mkstemps(&template, Int32(".yaml".utf8.count))
    guard descriptor >= 0 else { return nil }
    defer { close(descriptor) }
    let path = String(decoding: template.dropLast().map(UInt8.init(bitPattern:)), as: UTF8.self)
    let bytes = Array(text.utf8)
    guard Self.put(bytes, into: descriptor) == bytes.count else {
      remove(path)
      return nil
    }
    return path
  }

  package func text(_ path: String) -> String? {
    FileManager.default.contents(atPath: path).map { String(decoding: $0, as: UTF8.self) }
  }

  package func remove(_ path: String) { unlink(path) }

  /// The person's editor, found as kubectl finds it (cmd/util/editor/editor.go).
  package static var editor: Editor {
    let environment = ProcessInfo.processInfo.environment
    let named = ["KUBE_EDITOR", "EDITOR"].lazy.compactMap { environment[$0] }.first { !$0.isEmpty }
    return Editor(name: named ?? "vi", shell: environment["SHELL"])
  }

  package struct Editor {
    /// As it stands in the environment, perhaps with arguments.
    package let name: String
    package let shell: String?

    /// The words that open a file in it; what has quotes is left to the shell.
    package func launching(_ path: String) -> [String] {
      guard name.contains(" "), name.contains(where: { "\"'\\".contains($0) }) else {
        return name.split(separator: " ").map(String.init) + [path]
      }
      return [shell.flatMap { $0.isEmpty ? nil : $0 } ?? "/bin/bash", "-c", "\(name) \"\(path)\""]
    }
  }

  /// What went wrong first: a long path is cut where there is little room.
  package static func problem(_ path: String) -> String {
    "\(String(cString: strerror(errno))): \(path)"
  }
}

/// A file that only grows, by whole pieces: what does not fit is kept and tried again.
package final class GrowingFile {
  package let path: String
  private let descriptor: Int32
  private var size: Int
  private var waiting: [UInt8] = []
  /// The last piece could not be written.
  package private(set) var isBehind = false

  /// A new, empty file; nil where it can't be made, with `errno` saying why.
  package init?(path: String) {
    self.path = path
    size = 0
    descriptor = open(path, O_WRONLY | O_CREAT | O_TRUNC, 0o644)
    if descriptor < 0 { return nil }
  }

  deinit { close(descriptor) }

  /// Adds a piece.
  ///
  /// - Returns: what went wrong, the first time it does.
  package func append(_ bytes: [UInt8]) -> String? {
    waiting += bytes
    guard !waiting.isEmpty else { return nil }
    let done = OutsideFiles.put(waiting, into: descriptor)
    guard done == waiting.count else {
      let problem = OutsideFiles.problem(path)
      // A piece is there in full or not at all, so that what is there can be read.
      ftruncate(descriptor, off_t(size))
      lseek(descriptor, off_t(size), SEEK_SET)
      defer { isBehind = true }
      return isBehind ? nil : "kept, and tried again: " + problem
    }
    size += done
    waiting = []
    isBehind = false
    return nil
  }
}
