import Basics
import KubeAPI

/// The pod creations and deletions that a controller has requested but not yet seen in its cache
/// (`ControllerExpectations`).
///
/// A ReplicaSet is not scaled again until the informer reports them or five minutes pass. Otherwise
/// a stale cache would cause duplicate pods.
struct ControllerExpectations: Sendable {
  private struct Entry: Sendable {
    var creations: Int
    var deletions = LookupSet<ObjectKey>()
    var setAt: Tick
  }

  /// `ExpectationsTimeout`.
  static let timeout = Span.minutes(5)

  private var entries = LookupTable<ObjectKey, Entry>()

  mutating func expect(_ key: ObjectKey, creations: Int, deletions pods: [ObjectKey], now: Tick) {
    var entry = Entry(creations: creations, setAt: now)
    for pod in pods { entry.deletions.insert(pod) }
    entries[key] = entry
  }

  mutating func creationObserved(_ key: ObjectKey) {
    guard let creations = entries[key]?.creations, creations > 0 else { return }
    entries[key]?.creations = creations - 1
  }

  mutating func deletionObserved(_ key: ObjectKey, pod: ObjectKey) {
    _ = entries[key]?.deletions.remove(pod)
  }

  mutating func delete(_ key: ObjectKey) { entries.removeValue(forKey: key) }

  func isSatisfied(_ key: ObjectKey, now: Tick) -> Bool {
    guard let entry = entries[key] else { return true }
    return (entry.creations <= 0 && entry.deletions.isEmpty)
      || now - entry.setAt > Self.timeout
  }

  func digest(into digest: inout Digest) {
    digest.combine(table: entries) {
      $0.combine($1.creations)
      $0.combine(keys: $1.deletions.sorted)
      $0.combine($1.setAt)
    }
  }
}
