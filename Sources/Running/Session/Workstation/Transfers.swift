import ContainerModel
import Synchronization

/// The downloads that have started and not been delivered. All copies of a session share them.
final class Transfers: Sendable {
  private struct Entry: Sendable {
    let request: FileRequest
    let transfer: Transfer
    /// Set only between frames, so that all who ask in one frame get the same answer.
    var answer: Download.Answer?
  }

  private let entries: Mutex<[Entry]> = Mutex([])

  /// The one that is running, if any.
  var running: (url: String, byteCount: Int)? {
    let entry = entries.withLock { $0.first { $0.answer == nil } }
    return entry.map { ($0.request.path, $0.transfer.byteCount) }
  }

  var isEmpty: Bool { entries.withLock { $0.isEmpty } }

  /// Nil if it has not started.
  func hasEnded(_ request: FileRequest) -> Bool? {
    let entry = entries.withLock { $0.first { $0.request == request } }
    return entry.map { $0.answer != nil }
  }

  func start(_ request: FileRequest, followsRedirects: Bool) {
    let transfer = Transfer(request.path, followsRedirects: followsRedirects)
    entries.withLock { $0.append(Entry(request: request, transfer: transfer)) }
  }

  func takeAnswer(to request: FileRequest) -> Download.Answer? {
    entries.withLock { entries in
      guard let index = entries.firstIndex(where: { $0.request == request }) else { return nil }
      return entries.remove(at: index).answer
    }
  }

  /// Notices which have ended, and drops those that no command waits for any more.
  func update(wanted: [FileRequest]) {
    entries.withLock { entries in
      for entry in entries where !wanted.contains(entry.request) { entry.transfer.cancel() }
      entries.removeAll { !wanted.contains($0.request) }
      for index in entries.indices { entries[index].answer = entries[index].transfer.answer }
    }
  }

  /// Makes those that are running fail.
  func cancel() {
    for entry in entries.withLock({ $0 }) { entry.transfer.cancel() }
  }
}
