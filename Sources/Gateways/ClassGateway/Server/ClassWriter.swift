import FileAccess
import Platform
import Synchronization

/// Writes a class's files on a thread of its own, so that a slow disk delays no key.
final class ClassWriter: Sendable {
  private struct State {
    /// The latest text of each file that is not on disk yet, by path.
    var pending: [String: String] = [:]
    var problem: String?
  }

  private let state: Mutex<State> = Mutex(State())
  private let queue: DispatchQueue = DispatchQueue(label: "class files")

  /// Why the last write failed. It is tried again with the next one.
  var problem: String? { state.withLock { $0.problem } }

  func write(_ text: String, as name: String, in folder: PrivateFolder) {
    state.withLock { $0.pending[Paths.join(folder.path, name)] = text }
    queue.async { self.drain() }
  }

  func write(json value: some Encodable, as name: String, in folder: PrivateFolder) {
    write(String(decoding: value.json, as: UTF8.self), as: name, in: folder)
  }

  func read(_ name: String, in folder: PrivateFolder) -> String {
    state.withLock { $0.pending[Paths.join(folder.path, name)] } ?? folder.read(name) ?? ""
  }

  /// Calls `body` once everything so far has been written.
  func whenWritten(_ body: @escaping @Sendable () -> Void) { queue.async(execute: body) }

  func flush() { queue.sync { drain() } }

  private func drain() {
    var problem: String?
    for (path, text) in state.withLock({ $0.pending }).sorted(by: { $0.key < $1.key }) {
      do throws(FileProblem) {
        try PrivateFolder(Paths.folder(of: path)).write(text, as: Paths.name(of: path))
        state.withLock { if $0.pending[path] == text { $0.pending[path] = nil } }
      } catch {
        problem = "the class is not being saved: " + error.reasonFirst
      }
    }
    state.withLock { $0.problem = problem }
  }
}
