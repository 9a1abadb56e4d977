import Basics
import Engine
import KubeAPI
import MVCC

/// Finds the Events about an object without a walk over all Events.
///
/// Components call an Event after the object it is about, so that those stand together in etcd. The
/// others, which people made by hand, are what this keeps: read once, then kept up with what is
/// written.
public struct EventIndex: Sendable {
  /// The Events that bear another name, by their keys in etcd.
  private var others = LookupTable<String, KubeAPI.Event>()
  private var revision: Int64 = 0
  private var now = Tick.zero
  private var restores = 0
  /// Where the first reading goes on; nil once all is read.
  private var rest: Key? = Key(Self.prefix)

  private static let prefix = ResourceKind.event.registryPrefix

  /// What a look reads at most, for a big cluster has hundreds of thousands: 1,000 Events take
  /// 2 to 3 ms (`orrery bench views-200x60-5000-nodes`).
  public static let piece = 250

  /// Nothing is read yet.
  public init() {}

  /// How many Events bear another name than that of the object they are about.
  public var othersCount: Int { others.count }

  /// Whether all was read, at this moment of a world with this past.
  public func isOf(_ world: World) -> Bool {
    rest == nil && now == world.now && restores == world.etcd.restoreCount
      && revision == (world.store?.revision ?? 0)
  }

  /// Reads what was written since the last time, and of what it has not read yet the next `limit`
  /// Events: of a big cluster's hundreds of thousands no more than a look at it may cost.
  ///
  /// - Parameter world: the one read before, or one that has come from it, or any earlier one. Of a
  ///   world with another past `forget` must tell.
  public mutating func update(from world: World, atMost limit: Int = Self.piece) {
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
    // What is written while this goes on comes by the history, what was there before by the keys.
    let all = RangeRequest(
      key: from, rangeEnd: Key(Self.prefix).prefixEnd, limit: limit, serializable: true)
    guard let found = try? store.range(all) else { return }
    for kv in found.kvs { take(kv) }
    rest = found.more ? found.kvs.last.map { Key($0.key.text + "\0") } : nil
  }

  /// What was read is of another past.
  public mutating func forget() { self = EventIndex() }

  private mutating func take(_ kv: KeyValue) {
    let path = kv.key.text
    guard path.hasPrefix(Self.prefix) else { return }
    if !others.isEmpty { others.removeValue(forKey: path) }
    guard !kv.isTombstone, let event = StoredObject.object(in: kv.value)?.event,
      !event.bearsNameOfObject(at: path)
    else { return }
    others[path] = StoredObject.object(in: kv.value)?.at(resourceVersion: kv.modRevision).event
  }

  /// The Events about an object, in no order; of an object without a namespace, in whatever
  /// namespace they say it is.
  ///
  /// - Parameter world: the one that was read last.
  public func about(
    _ kind: ResourceKind, _ key: ObjectKey, in world: World
  ) -> [KubeAPI.Event] {
    let named = world.events(about: kind, key)
    if others.isEmpty { return named }
    return named + others.sortedKeys.compactMap { others[$0] }.filter { $0.isAbout(kind, key) }
  }
}

extension World {
  /// The Events about an object that are called after it, as components call all they record
  /// (client-go, `record.makeEvent`).
  public func events(about kind: ResourceKind, _ key: ObjectKey) -> [KubeAPI.Event] {
    let namespace = key.namespace.isEmpty ? KubeAPI.Event.clusterNamespace : key.namespace
    let named = RangeRequest(
      prefix: Key(KubeAPI.Event.path(namespace: namespace, about: key.name)),
      serializable: true)
    return ((try? store?.range(named))?.kvs ?? []).compactMap { kv in
      StoredObject.object(in: kv.value)?.at(resourceVersion: kv.modRevision).event
    }.filter { $0.isAbout(kind, key) }
  }

  /// All Events about an object, by a walk over all there are.
  package func allEvents(about kind: ResourceKind, _ key: ObjectKey) -> [KubeAPI.Event] {
    objects(.event).compactMap(\.event).filter { $0.isAbout(kind, key) }
  }
}

extension KubeAPI.Event {
  /// Where components record Events about objects without a namespace.
  fileprivate static let clusterNamespace = "default"

  /// How the keys in etcd begin of the Events that are called after the object they are about.
  fileprivate static func path(namespace: String, about name: String) -> String {
    ResourceKind.event.registryPrefix + namespace + "/" + name + "."
  }

  /// Whether `World.events(about:_:)` finds it by its own key in etcd.
  fileprivate func bearsNameOfObject(at path: String) -> Bool {
    let namespace = involvedObject.namespace
    return path.hasPrefix(
      Self.path(
        namespace: namespace.isEmpty ? Self.clusterNamespace : namespace,
        about: involvedObject.name))
  }

  /// Of an object without a namespace, in whatever namespace the Event says that it is.
  fileprivate func isAbout(_ kind: ResourceKind, _ key: ObjectKey) -> Bool {
    involvedObject.kind == kind.kind && involvedObject.name == key.name
      && (key.namespace.isEmpty || involvedObject.namespace == key.namespace)
  }
}
