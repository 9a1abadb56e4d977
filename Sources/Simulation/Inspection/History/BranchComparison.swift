import Basics
import Engine
import KubeAPI
import MVCC

/// Two futures side by side: the objects that differ, and since when.
public struct BranchComparison: Sendable {
  /// A moment, as exactly as it is known.
  public enum Since: Sendable, Equatable, Comparable {
    case at(Tick)
    /// Not after this: what came before is compacted, and no keyframe has it.
    case before(Tick)

    /// The latest that it can have been.
    public var latest: Tick {
      switch self {
      case .at(let tick), .before(let tick): tick
      }
    }

    public static func < (a: Since, b: Since) -> Bool { a.latest < b.latest }
  }

  public struct Difference: Sendable {
    public enum Kind: Sendable, Equatable { case onlyInFirst, onlyInSecond, changed }
    public let object: ObjectReference
    public let kind: Kind
    /// The fields that differ; empty where one of the two has no such object.
    public let fields: [FieldChange]
    /// Since when what differs now has differed without a break: of several fields, the first. Of an
    /// object that only one has, since when the two were not alike.
    public let since: Since
    /// The write that made them differ, in which branch's trace; nil where that is not known.
    public let cause: (branch: BranchID, record: TraceID)?
    /// Only what follows from something else differs, as a node's list of images does.
    public var isMinor: Bool { kind == .changed && fields.allSatisfy(\.isMinor) }
  }

  public let first: BranchID
  public let second: BranchID
  /// When they parted.
  public let forkedAt: Tick
  /// The moment that is compared, and the two worlds then.
  public let at: Tick
  public let worlds: (first: World, second: World)
  /// The earliest first.
  public let differences: [Difference]
}

extension Timeline {
  /// Compares two branches at `tick`, or at the last moment that both have. Leases and Events,
  /// which every future has others of, are left out, and so are times, identities and revisions.
  public func compare(
    _ first: BranchID, _ second: BranchID, at tick: Tick? = nil
  ) -> BranchComparison? {
    guard let a = branchLogs.first(where: { $0.id == first }),
      let b = branchLogs.first(where: { $0.id == second }), first != second
    else { return nil }
    let at = min(tick ?? .distantFuture, a.end, b.end)
    let fork = forkPoint(a, b)
    guard let left = world(of: first, at: at), let right = world(of: second, at: at) else {
      return nil
    }
    guard let parted = world(of: first, at: fork) else { return nil }
    let pair = Pair(
      parted: parted.store, left: BranchHistory(of: a, from: parted, to: left),
      right: BranchHistory(of: b, from: parted, to: right), branches: (first, second))
    var differences: [BranchComparison.Difference] = []
    for kind in Set(left.kindsInUse + right.kindsInUse).sorted()
    where kind != .lease && kind != .event {
      differences += pair.differences(of: kind)
    }
    differences.sort { ($0.since, $0.object) < ($1.since, $1.object) }
    return BranchComparison(
      first: first, second: second, forkedAt: fork, at: at, worlds: (left, right),
      differences: differences)
  }

  /// The last moment at which the two were one.
  private func forkPoint(_ a: BranchLog, _ b: BranchLog) -> Tick {
    func ancestry(_ branchLog: BranchLog) -> [(id: BranchID, until: Tick)] {
      var line: [(BranchID, Tick)] = [(branchLog.id, branchLog.end)]
      var here = branchLog
      var until = Tick.distantFuture
      while let parent = here.parent, let next = branchLogs.first(where: { $0.id == parent }) {
        until = min(until, here.forkedAt)
        line.append((parent, until))
        here = next
      }
      return line
    }
    let lineA = ancestry(a)
    let lineB = ancestry(b)
    for (id, untilA) in lineA {
      if let (_, untilB) = lineB.first(where: { $0.id == id }) { return min(untilA, untilB) }
    }
    return min(a.forkedAt, b.forkedAt)
  }
}

/// The objects of two futures at one moment, and their histories since the two parted.
private struct Pair {
  /// The store that both had then.
  let parted: Store?
  let left: BranchHistory
  let right: BranchHistory
  let branches: (first: BranchID, second: BranchID)

  func differences(of kind: ResourceKind) -> [BranchComparison.Difference] {
    let a = left.newest(kind)
    let b = right.newest(kind)
    var found: [BranchComparison.Difference] = []
    var i = 0
    var j = 0
    while i < a.count || j < b.count {
      let x = i < a.count ? a[i] : nil
      let y = j < b.count ? b[j] : nil
      if let x, y.map({ x.key < $0.key }) ?? true {
        found += difference(x, nil)
        i += 1
      } else if let y, x.map({ y.key < $0.key }) ?? true {
        found += difference(nil, y)
        j += 1
      } else {
        // What nobody has written since they parted is one and the same.
        if let x, let y, x !== y { found += difference(x, y) }
        i += 1
        j += 1
      }
    }
    return found
  }

  private func difference(_ x: KeyValue?, _ y: KeyValue?) -> [BranchComparison.Difference] {
    guard let object = (x ?? y).flatMap({ StoredObject.object(in: $0.value)?.reference }) else {
      return []
    }
    let fields = x == nil || y == nil ? [] : Self.meaningful(Self.json(x), Self.json(y))
    if x != nil, y != nil, fields.isEmpty { return [] }
    let isMinor = !fields.isEmpty && fields.allSatisfy(\.isMinor)
    let shown = isMinor ? fields : fields.filter { !$0.isMinor }
    let (since, cause) = parting(object, shown.map(\.path))
    return [
      BranchComparison.Difference(
        object: object, kind: y == nil ? .onlyInFirst : x == nil ? .onlyInSecond : .changed,
        fields: fields, since: since, cause: cause)
    ]
  }

  /// The write after which one of these fields has always differed: others of the object may have
  /// differed before that, and be alike again. From the present back, the later of the two
  /// histories' last writes is undone until each of the fields has been alike.
  ///
  /// - Parameter paths: none where only one of the two has the object. Then it is the whole that
  ///   counts: a pod on its way out has parted from the other before it is gone.
  private func parting(
    _ object: ObjectReference, _ paths: [String]
  ) -> (BranchComparison.Since, (branch: BranchID, record: TraceID)?) {
    var a = left.writes(of: object)
    var b = right.writes(of: object)
    let base = parted?.get(Key(World.storageKey(of: object)))
    var x = Self.json(a.last?.kv ?? base)
    var y = Self.json(b.last?.kv ?? base)
    var apart = paths
    var since = BranchComparison.Since.before(left.end)
    for _ in 0..<Self.depth {
      // Of one whose known writes are all undone, nobody knows since when it was as it is.
      if a.isEmpty && !left.isWhole || b.isEmpty && !right.isWhole { break }
      let isLeft = (a.last?.at ?? .at(.zero)) >= (b.last?.at ?? .at(.zero))
      guard let undone = isLeft ? a.popLast() : b.popLast() else { break }
      since = undone.at
      if isLeft ? a.isEmpty && !left.isWhole : b.isEmpty && !right.isWhole { break }
      if isLeft { x = Self.json(a.last?.kv ?? base) } else { y = Self.json(b.last?.kv ?? base) }
      let differing = Self.meaningful(x, y)
      apart.removeAll { path in !differing.contains { $0.path == path } }
      if paths.isEmpty ? differing.allSatisfy(\.isMinor) : apart.isEmpty {
        return (since, undone.record.map { (isLeft ? branches.first : branches.second, $0) })
      }
    }
    return (.before(since.latest), nil)
  }

  /// How many writes are looked at to tell since when an object differs: more than one that is
  /// written every few minutes has in hours.
  private static let depth = 100

  private static func json(_ kv: KeyValue?) -> JSONValue? {
    kv.flatMap { StoredObject.object(in: $0.value) }?.json()
  }

  /// Without what differs between any two futures: times, identities, revisions.
  private static func meaningful(_ old: JSONValue?, _ new: JSONValue?) -> [FieldChange] {
    FieldDiff.between(old, new).filter { change in
      let last = change.path.split(separator: ".").last.map(String.init) ?? change.path
      if last.hasSuffix("Time") || last.hasSuffix("Timestamp") || last.hasSuffix("At") {
        return false
      }
      return !["uid", "resourceVersion", "containerID", "timeAdded", "bootID"].contains(last)
    }
  }
}

extension FieldChange {
  /// Says nothing that another field or object does not say better: the images that a node holds
  /// follow from its pods, addresses and generations from what was done.
  var isMinor: Bool {
    let minor = [
      "status.images[", "status.podIP", "status.hostIP", "status.observedGeneration",
      "metadata.generation",
    ]
    return minor.contains { path.hasPrefix($0) }
  }
}
