import Basics
import KubeAPI
import PersistentCollections

/// What changed in a store.
public enum Delta: Sendable {
  case added(APIObject)
  case updated(old: APIObject, new: APIObject)
  /// With the last state known.
  case deleted(APIObject)

  /// The newest state known.
  public var object: APIObject {
    switch self {
    case .added(let object), .deleted(let object): object
    case .updated(_, let new): new
    }
  }
}

/// An informer's cache: the objects of one kind by key, with the indices its owner asked for
/// (client-go's thread-safe store).
public struct Store: Sendable {
  public enum Index: Sendable {
    /// Pods by `spec.nodeName`; unbound pods under the empty name.
    case nodeName
    /// Objects by the UID of each owner.
    case ownerUID
    /// Like `ownerUID`, but stores only keys. For kinds that change often and are rarely looked up.
    case ownerOfKeys
  }

  public private(set) var objects = PersistentMap<ObjectKey, APIObject>()
  private let indices: [Index]
  private var byNode = PersistentMap<String, PersistentMap<ObjectKey, APIObject>>()
  private var byOwner = PersistentMap<UID, PersistentMap<ObjectKey, APIObject>>()
  private var keysByOwner = PersistentMap<UID, PersistentMap<ObjectKey, Bool>>()

  /// The first query that needs a label index builds it, so that unused labels cost nothing.
  private var labelIndices: Shared<LabelIndices>?

  private struct LabelIndices: Sendable {
    /// The label keys that `byLabel` covers.
    var keys: [String] = []
    var byLabel: LabelIndex = LabelIndex()
    var bySelector: LabelIndex?
  }

  public init(indices: [Index] = []) { self.indices = indices }

  public var count: Int { objects.count }

  /// Saves memory by sharing equal objects with an API server. The contents do not change.
  mutating func share<Key: Comparable & Sendable>(with others: PersistentMap<Key, APIObject>) {
    objects.shareValues(with: others) { $0 === $1 }
  }

  public subscript(key: ObjectKey) -> APIObject? { objects[key] }

  /// The object with this key as a `T`.
  public func get<T: Resource>(_ key: ObjectKey, as type: T.Type = T.self) -> T? {
    objects[key].flatMap { T.extract($0.body) }
  }

  /// The objects of one namespace, in the order of their names.
  public func forEach(inNamespace namespace: String, _ body: (APIObject) -> Void) {
    for (key, object) in objects.range(from: ObjectKey(namespace: namespace, name: "")) {
      guard key.namespace == namespace else { break }
      body(object)
    }
  }

  /// The objects of one namespace that `selector` matches, in the order of their names.
  public mutating func objects(in namespace: String, matching selector: LabelSelector)
    -> [APIObject]
  {
    for (key, _) in selector.requiredLabels { indexLabel(key) }
    var found: [APIObject] = []
    if let names = labelIndices?.wrappedValue.byLabel.candidates(for: selector, in: namespace) {
      found = names.keys.compactMap { objects[ObjectKey(namespace: namespace, name: $0)] }
    } else {
      forEach(inNamespace: namespace) { found.append($0) }
    }
    return found.filter { selector.matches($0.metadata.labels) }
  }

  /// The Services or disruption budgets that select a pod, in the order of their names.
  public mutating func objects(selecting pod: Pod) -> [APIObject] {
    if objects.isEmpty { return [] }
    indexSelectors()
    let (namespace, labels) = (pod.metadata.namespace, pod.metadata.labels)
    let names = labelIndices?.wrappedValue.bySelector?.candidates(selecting: labels, in: namespace)
    return (names ?? []).compactMap { objects[ObjectKey(namespace: namespace, name: $0)] }
      .filter { $0.podSelector?.matches(labels) == true }
  }

  private mutating func indexLabel(_ name: String) {
    if labelIndices?.wrappedValue.keys.contains(name) == true { return }
    var built = labelIndices?.wrappedValue ?? LabelIndices()
    built.keys.append(name)
    for (key, object) in objects {
      for label in object.metadata.labels.entries where label.key == name {
        built.byLabel.set(key.name, in: key.namespace, label: label, isPresent: true)
      }
    }
    labelIndices = Shared(wrappedValue: built)
  }

  private mutating func indexSelectors() {
    guard labelIndices?.wrappedValue.bySelector == nil else { return }
    if labelIndices == nil { labelIndices = Shared(wrappedValue: LabelIndices()) }
    labelIndices?.wrappedValue.bySelector = LabelIndex()
    for (key, object) in objects { reindexSelector(key, old: nil, new: object) }
  }

  /// The names in the `nodeName` index.
  public var nodeNames: [String] { Array(byNode.keys) }

  public func onNode(_ name: String) -> PersistentMap<ObjectKey, APIObject> {
    byNode[name] ?? PersistentMap()
  }
  public func owned(by uid: UID) -> PersistentMap<ObjectKey, APIObject> {
    byOwner[uid] ?? PersistentMap()
  }
  /// The keys of the objects that `uid` owns, in order.
  public func keys(ownedBy uid: UID) -> [ObjectKey] {
    if let objects = byOwner[uid] { return Array(objects.keys) }
    return keysByOwner[uid].map { Array($0.keys) } ?? []
  }

  /// Adds or replaces an object. Returns nil if the store already has this revision of it.
  public mutating func put(_ object: APIObject) -> Delta? {
    let key = object.key
    let old = objects.updateValue(object, forKey: key)
    if let old, old.resourceVersion == object.resourceVersion { return nil }
    reindex(key, old: old, new: object)
    return old.map { .updated(old: $0, new: object) } ?? .added(object)
  }

  public mutating func remove(_ key: ObjectKey) -> Delta? {
    guard let old = objects.removeValue(forKey: key) else { return nil }
    reindex(key, old: old, new: nil)
    return .deleted(old)
  }

  /// Replaces the contents with `list`. Returns the changes in key order.
  public mutating func replace(_ list: [APIObject]) -> [Delta] {
    var deltas: [Delta] = []
    var wanted = LookupSet<ObjectKey>()
    for object in list { wanted.insert(object.key) }
    for key in objects.keys where !wanted.contains(key) {
      if let delta = remove(key) { deltas.append(delta) }
    }
    for object in list {
      if let delta = put(object) { deltas.append(delta) }
    }
    return deltas
  }

  private mutating func reindexLabels(_ key: ObjectKey, old: APIObject?, new: APIObject?) {
    guard let keys = labelIndices?.wrappedValue.keys, !keys.isEmpty else { return }
    let before = old?.metadata.labels ?? StringMap()
    let after = new?.metadata.labels ?? StringMap()
    guard before != after else { return }
    for (labels, others, isPresent) in [(before, after, false), (after, before, true)] {
      for label in labels.entries where keys.contains(label.key) && others[label.key] != label.value
      {
        labelIndices?.wrappedValue.byLabel.set(
          key.name, in: key.namespace, label: label, isPresent: isPresent)
      }
    }
  }

  private mutating func reindexSelector(_ key: ObjectKey, old: APIObject?, new: APIObject?) {
    guard labelIndices?.wrappedValue.bySelector != nil else { return }
    let (before, after) = (old?.podSelector, new?.podSelector)
    guard before != after else { return }
    for case (let selector?, let isPresent) in [(before, false), (after, true)] {
      labelIndices?.wrappedValue.bySelector?.set(
        key.name, in: key.namespace, selector: selector, isPresent: isPresent)
    }
  }

  private mutating func reindex(_ key: ObjectKey, old: APIObject?, new: APIObject?) {
    if labelIndices != nil {
      reindexLabels(key, old: old, new: new)
      reindexSelector(key, old: old, new: new)
    }
    for index in indices {
      switch index {
      case .nodeName:
        let before = old?.pod.map(\.spec.nodeName)
        let after = new?.pod.map(\.spec.nodeName)
        if let before, before != after { byNode.remove(key, under: before) }
        if let after, let new { byNode.put(new, key, under: after) }
      case .ownerUID:
        let before = old?.metadata.ownerReferences ?? []
        let after = new?.metadata.ownerReferences ?? []
        for owner in before where !after.contains(where: { $0.uid == owner.uid }) {
          byOwner.remove(key, under: owner.uid)
        }
        if let new { for owner in after { byOwner.put(new, key, under: owner.uid) } }
      case .ownerOfKeys:
        let before = old?.metadata.ownerReferences ?? []
        let after = new?.metadata.ownerReferences ?? []
        guard before != after else { continue }
        for owner in before { keysByOwner.remove(key, under: owner.uid) }
        for owner in after { keysByOwner.put(true, key, under: owner.uid) }
      }
    }
  }
}

extension APIObject {
  /// Nil selects no pod. An empty selector selects all for a budget, but none for a Service.
  fileprivate var podSelector: LabelSelector? {
    if let selector = service?.spec.selector {
      return selector.isEmpty ? nil : LabelSelector(matchLabels: selector)
    }
    return kind == .podDisruptionBudget ? PodDisruptionBudget(self).selector : nil
  }
}

extension PersistentMap {
  fileprivate mutating func put<Item>(
    _ item: Item, _ key: ObjectKey, under outer: Key
  ) where Value == PersistentMap<ObjectKey, Item> {
    if modify(outer, { $0[key] = item }) { return }
    var inner = PersistentMap<ObjectKey, Item>()
    inner[key] = item
    self[outer] = inner
  }

  fileprivate mutating func remove<Item>(
    _ key: ObjectKey, under outer: Key
  ) where Value == PersistentMap<ObjectKey, Item> {
    modify(outer) { $0[key] = nil }
    if self[outer]?.isEmpty == true { self[outer] = nil }
  }
}
