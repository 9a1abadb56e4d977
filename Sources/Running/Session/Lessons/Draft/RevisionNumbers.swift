import Basics
import Branching
import Engine
import MVCC

/// The numbers from etcd that the user has typed, each with the one that means the same in the lesson.
///
/// A wrong revision often gives no error, so these are found for every run, and not only after a failure.
struct RevisionNumbers {
  private let session: Timeline
  /// The keys of Kubernetes that the lesson's commands name, or their beginnings.
  private let prefixes: [Key]
  private var revisions: [Int64: Int64] = [:]
  /// The IDs of leases, in hexadecimal.
  private var leases: [Substring: String] = [:]

  /// In a flag, a variable, a compaction, a transaction's condition, an object or a sentence.
  private static var revision: Regex<(Substring, Substring, Substring)> {
    #/
    ( (?: -rev | \b(?i:rev)\d? | \s revision | --resource-version ) [=\s] [\\"']*
    | \b compact(?:ion)? \s+ (?: -\S+ \s+ )* [\\"']*
    | (?: \b | \\n ) (?: mod | create | m | c ) \( [^)]* \) \s* [!<=>]+ [\s\\"]*
    | resourceVersion [\\"]* : [\s\\"']*
    ) (\d+) \b
    /#.wordBoundaryKind(.simple)
  }
  private static var lease: Regex<Substring> { /\b[0-9a-f]{13,16}\b/.wordBoundaryKind(.simple) }

  init(session: Timeline, text: String) {
    self.session = session
    prefixes = text.matches(of: #//registry[\w/.:-]*/#).map { Key(String($0.0)) }
  }

  static func areNamed(in step: String) -> Bool { step.contains(revision) }

  func replaced(in text: String) -> String {
    guard !revisions.isEmpty || !leases.isEmpty else { return text }
    let renumbered = text.replacing(Self.revision) { match -> String in
      guard let new = Int64(match.2).flatMap({ revisions[$0] }) else { return String(match.0) }
      return "\(match.1)\(new)"
    }
    return renumbered.replacing(Self.lease) { leases[$0.0] ?? String($0.0) }
  }

  /// Finds those of an action that are not known yet. Returns whether any differs in the lesson.
  ///
  /// - Parameter lesson: the lesson's cluster just before the action.
  mutating func adopt(in steps: String, of action: SessionCut, lesson: World) -> Bool {
    let numbers = steps.matches(of: Self.revision).compactMap { Int64($0.2) }.filter {
      revisions[$0] == nil
    }
    let ids = steps.matches(of: Self.lease).map(\.0).filter { leases[$0] == nil }
    guard !numbers.isEmpty || !ids.isEmpty, let new = lesson.store,
      let old = session.world(beforeInput: action.input).store
    else { return false }
    let before = replaced(in: steps)
    let realFiles = StoreTwins(old: old, new: new, prefixes: prefixes)
    for number in numbers {
      revisions[number] = realFiles.revision(for: number, roundsUp: steps.contains("compact"))
    }
    for id in ids {
      leases[id] = Int64(id, radix: 16).flatMap(realFiles.lease).map { String($0, radix: 16) }
    }
    return replaced(in: steps) != before
  }
}

/// etcd in the session and in the lesson, at the same point of the demonstration.
private struct StoreTwins {
  typealias Pair = (old: Int64, new: Int64)

  let old: MVCC.Store
  let new: MVCC.Store
  let prefixes: [Key]

  /// These are written as time passes, whatever the user does.
  private static let heartbeats: [Key] = [
    "/registry/leases/", "/registry/masterleases/", "/registry/events/", "compact_rev_key",
  ]

  /// It lies between the same two writes that matter, or else is as compacted, or as far ahead.
  ///
  /// - Parameter roundsUp: whether it becomes the later write if the lesson has nothing in between.
  func revision(for number: Int64, roundsUp: Bool) -> Int64 {
    let writes = writes(around: number)
    if let same = writes.first(where: { $0.old == number }) { return same.new }
    guard number <= old.revision else {
      return number > new.revision ? number : new.revision + (number - old.revision)
    }
    guard number >= old.compactRevision else { return min(number, max(new.compactRevision - 1, 1)) }
    let floor: Pair = (max(old.compactRevision, 0), max(new.compactRevision, 0))
    let previous = (writes.filter { $0.old < number } + [floor]).max { $0.old < $1.old } ?? floor
    let next = writes.filter { $0.old > number }.map(\.new).min() ?? .max
    let highest = max(next - 1, previous.new + (roundsUp ? 1 : 0))
    return min(previous.new + (number - previous.old), highest, new.revision)
  }

  /// Those of the user's own keys, of the keys that a command names, and of the key at that revision.
  private func writes(around number: Int64) -> [Pair] {
    let keys = old.revisions.filter { write in
      guard !Self.heartbeats.contains(where: write.key.hasPrefix) else {
        return prefixes.contains(write.key)
      }
      let isNamed =
        !write.key.hasPrefix("/registry/") || prefixes.contains(where: write.key.hasPrefix)
      return isNamed || write.modRevision == number
    }
    return Set(keys.map(\.key)).sorted().flatMap { key in
      zip(old.revisions(of: key).reversed(), new.revisions(of: key).reversed()).flatMap {
        old, new -> [Pair] in
        [(old.modRevision, new.modRevision), (old.createRevision, new.createRevision)]
      }
    }
  }

  /// The lease with the same time to live and the same keys.
  func lease(for id: Int64) -> Int64? {
    guard let lease = old.leases[id] else { return nil }
    func like(in store: MVCC.Store) -> [Int64] {
      store.leases.values.filter { $0.grantedTTL == lease.grantedTTL && $0.keys == lease.keys }.map(
        \.id)
    }
    return zip(like(in: old), like(in: new)).first { $0.0 == id }?.1
  }
}
