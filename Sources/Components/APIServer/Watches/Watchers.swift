import Basics
import KubeAPI
import KubeRegistry
import PersistentCollections

/// A class, because it is read for every change that it is sent.
final class Watcher: Sendable {
  let client: APIServer.Client
  /// The kind, in the API version that the client requested.
  let kind: ResourceKind
  let selection: Selection
  /// Only changes after this revision are sent.
  let from: Int64
  let wantsBookmarks: Bool
  /// When the server closes the watch.
  let deadline: Tick

  init(
    client: APIServer.Client, kind: ResourceKind, selection: Selection, from: Int64,
    wantsBookmarks: Bool, deadline: Tick
  ) {
    (self.client, self.kind, self.selection) = (client, kind, selection)
    (self.from, self.wantsBookmarks, self.deadline) = (from, wantsBookmarks, deadline)
  }

  func converted(_ events: [WatchEvent]) -> [WatchEvent] {
    kind.isEssential ? events : events.map { WatchEvent($0.kind, $0.object.converted(to: kind)) }
  }
}

/// The open watches of one kind, indexed by selector like the cacher's indexed watchers. A pod
/// change is then matched against the watches for its node, not those of every kubelet.
struct Watchers: Sendable {
  private(set) var slots = PagedVector<Watcher?>()
  private var free: [Int] = []
  /// Watches that fit none of the indices.
  private var wide: [Int] = []
  private var byNamespace = PersistentMap<String, [Int]>()
  private var byName = PersistentMap<ObjectKey, [Int]>()
  private var byNode = PersistentMap<String, [Int]>()

  var count: Int { slots.count - free.count }

  mutating func add(_ watcher: Watcher, kind: ResourceKind) -> Int {
    let slot: Int
    if let reused = free.popLast() {
      slot = reused
      slots[slot] = watcher
    } else {
      slot = slots.count
      slots.append(watcher)
    }
    file(watcher, kind) { $0.append(slot) }
    return slot
  }

  mutating func remove(_ slot: Int, kind: ResourceKind) {
    guard let watcher = slots[slot] else { return }
    slots[slot] = nil
    free.append(slot)
    file(watcher, kind) { $0.removeAll { $0 == slot } }
  }

  private mutating func file(
    _ watcher: Watcher, _ kind: ResourceKind, _ change: (inout [Int]) -> Void
  ) {
    let selection = watcher.selection
    if let node = selection.nodeName {
      change(&byNode[node, default: []])
      if byNode[node]?.isEmpty ?? false, hasMany(byNode.count) { byNode.removeValue(forKey: node) }
    } else if let name = selection.name, !kind.isNamespaced || !selection.namespace.isEmpty {
      let key = ObjectKey(namespace: selection.namespace, name: name)
      change(&byName[key, default: []])
      if byName[key]?.isEmpty ?? false, hasMany(byName.count) { byName.removeValue(forKey: key) }
    } else if !selection.namespace.isEmpty {
      change(&byNamespace[selection.namespace, default: []])
      if byNamespace[selection.namespace]?.isEmpty ?? false {
        byNamespace.removeValue(forKey: selection.namespace)
      }
    } else {
      change(&wide)
    }
  }

  /// Whether an index is large enough to drop empty entries. Until then they are kept, because a
  /// kubelet reopens a closed watch immediately.
  private func hasMany(_ names: Int) -> Bool { names > 2 * slots.count }

  /// Sends `change` to every matching watch. Watches that get the same event share one array.
  ///
  /// It is `mutating` only to avoid copying the tables.
  mutating func publish(_ change: WatchCache.Change, into effects: inout APIServer.Effects) {
    var batch = Batch(change)
    for slot in wide { send(&batch, slot, &effects) }
    let key = change.object.key
    if !byNamespace.isEmpty, let slots = byNamespace[key.namespace] {
      for slot in slots { send(&batch, slot, &effects) }
    }
    if !byName.isEmpty, let slots = byName[key] {
      for slot in slots { send(&batch, slot, &effects) }
    }
    guard !byNode.isEmpty, let pod = change.object.pod else { return }
    if let slots = byNode[pod.spec.nodeName] { for slot in slots { send(&batch, slot, &effects) } }
    if let before = change.previous?.pod, before.spec.nodeName != pod.spec.nodeName,
      let slots = byNode[before.spec.nodeName]
    {
      for slot in slots { send(&batch, slot, &effects) }
    }
  }

  private func send(_ batch: inout Batch, _ slot: Int, _ effects: inout APIServer.Effects) {
    guard let watcher = slots[slot], batch.change.revision > watcher.from,
      let kind = batch.change.seen(through: watcher.selection)
    else { return }
    effects.watchEvents(watcher.client, watcher.converted(batch.events(kind)))
  }

  /// Caches the last event array built for a change, so that watches can share it.
  private struct Batch {
    let change: WatchCache.Change
    private var made: [WatchEvent]?
    private var madeKind = WatchEvent.Kind.bookmark

    init(_ change: WatchCache.Change) { self.change = change }

    mutating func events(_ kind: WatchEvent.Kind) -> [WatchEvent] {
      if kind == madeKind, let made { return made }
      let events = [change.event(kind)]
      made = events
      madeKind = kind
      return events
    }
  }
}

extension WatchCache.Change {
  /// The event type for a watch with this selection, or nil for no event. An object that starts to
  /// match is added, and one that stops matching is deleted.
  func seen(through selection: Selection) -> WatchEvent.Kind? {
    let isUnfiltered = selection.isUnfiltered && selection.namespace.isEmpty
    let before = previous.map { isUnfiltered || selection.matches($0) } ?? false
    let after = !isDeletion && (isUnfiltered || selection.matches(object))
    switch (before, after) {
    case (false, true): return .added
    case (true, true): return .modified
    case (true, false): return .deleted
    case (false, false): return nil
    }
  }

  /// Builds the event. An object that stopped matching has its old state and the change's revision.
  func event(_ kind: WatchEvent.Kind) -> WatchEvent {
    if kind == .deleted, !isDeletion, let previous {
      return WatchEvent(.deleted, previous.at(resourceVersion: revision))
    }
    return WatchEvent(kind, object)
  }
}
