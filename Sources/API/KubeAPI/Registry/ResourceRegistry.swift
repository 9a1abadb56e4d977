/// The resources that a cluster serves: the built-in ones, and those of its
/// CustomResourceDefinitions. It is a value, so rewinding a world also rewinds its registries.
public struct ResourceRegistry: Sendable {
  static let builtInKinds: [ResourceKind] =
    ResourceDefinition.builtIn.indices.map { ResourceKind(.builtIn(UInt16($0))) }

  private static let preferredKinds: [ResourceKind] =
    builtInKinds.filter { $0.storedVersion?.group != $0.group }

  /// Sorted by name.
  public private(set) var customResources: [CustomResource] = []

  /// The built-in resources, and those that `definitions` add.
  public init(definitions: [APIObject] = []) {
    for definition in definitions { register(definition) }
  }

  /// Adds or replaces the resource of a CustomResourceDefinition. Other objects are ignored.
  public mutating func register(_ definition: APIObject) {
    guard definition.kind == .customResourceDefinition else { return }
    unregister(definition.key.name)
    guard let resource: CustomResource = CustomResource(definition) else { return }
    let next: Int? = customResources.firstIndex { $0.name > resource.name }
    customResources.insert(resource, at: next ?? customResources.count)
  }

  public mutating func unregister(_ name: String) { customResources.removeAll { $0.name == name } }

  /// Every served kind in its preferred version, built-in kinds first.
  public var kinds: [ResourceKind] { Self.preferredKinds + customKinds }

  /// The kinds with objects of their own in etcd.
  public var storedKinds: [ResourceKind] {
    kinds.filter { $0.definition.versionOf == nil && $0.definition.verbs.contains("watch") }
  }

  public var customKinds: [ResourceKind] { customResources.compactMap(\.served.first) }

  /// Every served version of every kind.
  public var versions: [ResourceKind] { Self.builtInKinds + customResources.flatMap(\.served) }

  public func customResource(_ kind: ResourceKind) -> CustomResource? {
    customResources.first { $0.storage == kind }
  }

  public func kind(apiVersion: String, kind: String) -> ResourceKind? {
    first { $0.kind == kind && $0.apiVersion == apiVersion }
  }

  /// The kind that kubectl means by `name`: a kind, plural, singular or short name in any case,
  /// optionally followed by the start of its group, or by version and group (`deploy.v1.apps`).
  public func kind(commandLineName name: String) -> ResourceKind? {
    let parts: [Substring] = name.lowercased().split(
      separator: ".", maxSplits: 1, omittingEmptySubsequences: false)
    let word: String = String(parts[0])
    return first {
      let names: [String] = [$0.plural, $0.singular, $0.kind.lowercased()] + $0.shortNames
      guard names.contains(word) else { return false }
      return parts.count == 1 || $0.group.hasPrefix(parts[1])
        || parts[1] == "\($0.version).\($0.group)"
    }
  }

  /// The object that an etcd key names: `/registry/pods/default/web-1` is a pod.
  public func reference(storedAs path: String) -> ObjectReference? {
    guard let kind: ResourceKind = first(where: { path.hasPrefix($0.storagePrefix) }) else {
      return nil
    }
    let parts: [String] = path.dropFirst(kind.registryPrefix.count).split(separator: "/").map(
      String.init)
    guard parts.count == (kind.isNamespaced ? 2 : 1) else { return nil }
    return ObjectReference(
      kind, ObjectKey(namespace: kind.isNamespaced ? parts[0] : "", name: parts[parts.count - 1]))
  }

  private func first(where matches: (ResourceDefinition) -> Bool) -> ResourceKind? {
    if let index: Int = ResourceDefinition.builtIn.firstIndex(where: matches) {
      return Self.builtInKinds[index]
    }
    return customResources.flatMap(\.served).first { matches($0.definition) }
  }
}
