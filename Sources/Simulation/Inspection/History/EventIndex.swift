import Basics
import Engine
import KubeAPI
import MVCC

/// Finds the Events about an object without scanning all Events.
///
/// Components name an Event after its object, so a prefix lookup in etcd finds those. This index
/// holds the rest, which users created by hand. It scans the store once and then follows the
/// writes.
public struct EventIndex: Sendable {
  /// The Events that are not named after their object, by etcd key.
  private var others = LookupTable<String, KubeAPI.Event>()
  private var revision: Int64 = 0
  private var now = Tick.zero
  private var restores = 0
  /// The key at which the initial scan continues; nil once it is complete.
  private var rest: Key? = Key(Self.prefix)

  private static let prefix = ResourceKind.event.registryPrefix

  /// The maximum number of Events read per update. A large cluster has hundreds of thousands, and
  /// 1,000 take 2 to 3 ms (`orrery bench views-200x60-5000-nodes`).
  public static let batchSize = 250

  public init() {}

  /// The number of Events that are not named after their object.
  public var othersCount: Int { others.count }

  /// Whether the index is complete and up to date for this world.
  public func isOf(_ world: World) -> Bool {
    rest == nil && now == world.now && restores == world.etcd.restoreCount
      && revision == (world.store?.revision ?? 0)
  }

  /// Reads the writes since the last update, and continues the initial scan by up to `limit`
  /// Events.
  ///
  /// - Parameter world: an earlier or later state of the world that was read last. Call `forget`
  ///   first if it has a different history.
  public mutating func update(from world: World, atMost limit: Int = Self.batchSize) {
    defer {
      now = world.now
      restores = world.etcd.restoreCount
    }
    guard let store = world.store else {
      forget()
      rest = nil
      return
    }
    if restores == world.etcd.restoreCount, now <= world.now,
      let changed = World.changes(in: store, after: revision)
    {
      for position in changed { take(store.history[position].kv) }
    } else {
      forget()
    }
    revision = store.revision
    guard let from = rest else { return }
    // The scan finds existing Events. Those written during the scan are picked up from the history.
    let all = RangeRequest(
      key: from, rangeEnd: Key(Self.prefix).prefixEnd, limit: limit, serializable: true)
    guard let found = try? store.range(all) else { return }
    for kv in found.kvs { take(kv) }
    rest = found.more ? found.kvs.last.map { Key($0.key.text + "\0") } : nil
  }

  /// Clears the index. Call it when switching to a world with a different history.
  public mutating func forget() { self = EventIndex() }

  private mutating func take(_ kv: KeyValue) {
    let path = kv.key.text
    guard path.hasPrefix(Self.prefix) else { return }
    if !others.isEmpty { others.removeValue(forKey: path) }
    guard !kv.isTombstone, let event = StoredObject.object(in: kv.value)?.event,
      !event.isNamedAfterObject(at: path)
    else { return }
    others[path] = StoredObject.object(in: kv.value)?.at(resourceVersion: kv.modRevision).event
  }

  /// The Events about an object, unordered. For a cluster-scoped object, the namespace in the
  /// Event's reference is ignored.
  ///
  /// - Parameter world: the world last passed to `update`.
  public func about(
    _ kind: ResourceKind, _ key: ObjectKey, in world: World
  ) -> [KubeAPI.Event] {
    let named = world.events(about: kind, key)
    if others.isEmpty { return named }
    return named + others.sortedKeys.compactMap { others[$0] }.filter { $0.isAbout(kind, key) }
  }
}

extension World {
  /// The Events that are named after an object, as all Events from components are (client-go,
  /// `record.makeEvent`).
  public func events(about kind: ResourceKind, _ key: ObjectKey) -> [KubeAPI.Event] {
    let namespace = key.namespace.isEmpty ? KubeAPI.Event.clusterNamespace : key.namespace
    let named = RangeRequest(
      prefix: Key(KubeAPI.Event.path(namespace: namespace, about: key.name)),
      serializable: true)
    return ((try? store?.range(named))?.kvs ?? []).compactMap { kv in
      StoredObject.object(in: kv.value)?.at(resourceVersion: kv.modRevision).event
    }.filter { $0.isAbout(kind, key) }
  }

  /// All Events about an object, found by a full scan.
  package func allEvents(about kind: ResourceKind, _ key: ObjectKey) -> [KubeAPI.Event] {
    objects(.event).compactMap(\.event).filter { $0.isAbout(kind, key) }
  }
}

extension KubeAPI.Event {
  /// The namespace in which components record Events about cluster-scoped objects.
  fileprivate static let clusterNamespace = "default"

  /// The etcd key prefix of the Events that are named after an object.
  fileprivate static func path(namespace: String, about name: String) -> String {
    ResourceKind.event.registryPrefix + namespace + "/" + name + "."
  }

  /// Whether `World.events(about:_:)` can find this Event by its etcd key.
  fileprivate func isNamedAfterObject(at path: String) -> Bool {
    let namespace = involvedObject.namespace
    return path.hasPrefix(
      Self.path(
        namespace: namespace.isEmpty ? Self.clusterNamespace : namespace,
        about: involvedObject.name))
  }

  /// For a cluster-scoped object, the namespace in the Event's reference is ignored.
  fileprivate func isAbout(_ kind: ResourceKind, _ key: ObjectKey) -> Bool {
    involvedObject.kind == kind.kind && involvedObject.name == key.name
      && (key.namespace.isEmpty || involvedObject.namespace == key.namespace)
  }
}
