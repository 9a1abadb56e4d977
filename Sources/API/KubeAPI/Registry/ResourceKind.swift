/// A handle to the immutable definition of a resource, built-in or custom.
///
/// A built-in kind is a number, so copying and comparing it is cheap. Custom kinds are equal when
/// their group and plural are, whichever version or revision of the definition they refer to.
public struct ResourceKind: Sendable, Hashable, Comparable {
  @usableFromInline enum Storage: Sendable {
    /// A position in `resources.json`. It is never stored, digested or used as a seed.
    case builtIn(UInt16)
    case custom(ResourceDefinition)
  }

  @usableFromInline let storage: Storage

  @inlinable init(_ storage: Storage) { self.storage = storage }

  @inlinable public static var namespace: ResourceKind { ResourceKind(.builtIn(0)) }
  @inlinable public static var node: ResourceKind { ResourceKind(.builtIn(1)) }
  @inlinable public static var pod: ResourceKind { ResourceKind(.builtIn(2)) }
  @inlinable public static var service: ResourceKind { ResourceKind(.builtIn(3)) }
  @inlinable public static var endpointSlice: ResourceKind { ResourceKind(.builtIn(4)) }
  @inlinable public static var configMap: ResourceKind { ResourceKind(.builtIn(5)) }
  @inlinable public static var secret: ResourceKind { ResourceKind(.builtIn(6)) }
  @inlinable public static var serviceAccount: ResourceKind { ResourceKind(.builtIn(7)) }
  @inlinable public static var event: ResourceKind { ResourceKind(.builtIn(8)) }
  @inlinable public static var lease: ResourceKind { ResourceKind(.builtIn(9)) }
  @inlinable public static var deployment: ResourceKind { ResourceKind(.builtIn(10)) }
  @inlinable public static var replicaSet: ResourceKind { ResourceKind(.builtIn(11)) }
  @inlinable public static var customResourceDefinition: ResourceKind { ResourceKind(.builtIn(12)) }
  @inlinable public static var ipAddress: ResourceKind { ResourceKind(.builtIn(13)) }
  public static let priorityClass: ResourceKind = named("priorityclasses")
  public static let runtimeClass: ResourceKind = named("runtimeclasses")
  public static let apiService: ResourceKind = named("apiservices")

  package static func named(_ plural: String) -> ResourceKind {
    guard let kind: ResourceKind = ResourceKind(commandLineName: plural) else {
      preconditionFailure("no \(plural) in resources.json")
    }
    return kind
  }

  /// The kinds that components use in every cluster. Others cost nothing until they have objects.
  public static let essential: [ResourceKind] = ResourceRegistry.builtInKinds.filter(\.isEssential)

  @inlinable public var isEssential: Bool { self <= .replicaSet }

  @inlinable public var isCustom: Bool {
    if case .custom = storage { true } else { false }
  }

  public var definition: ResourceDefinition {
    switch storage {
    case .builtIn(let index): ResourceDefinition.builtIn[Int(index)]
    case .custom(let definition): definition
    }
  }

  /// Read on every request, so stored in an array that needs no reference counting.
  private static let builtInTraits: [ResourceDefinition.Traits] =
    ResourceDefinition.builtIn.map(\.traits)

  public var traits: ResourceDefinition.Traits {
    switch storage {
    case .builtIn(let index): Self.builtInTraits[Int(index)]
    case .custom(let definition): definition.traits
    }
  }

  @inlinable public static func == (a: ResourceKind, b: ResourceKind) -> Bool {
    switch (a.storage, b.storage) {
    case (.builtIn(let a), .builtIn(let b)): a == b
    case (.custom(let a), .custom(let b)): a.groupResource == b.groupResource
    default: false
    }
  }

  @inlinable public static func < (a: ResourceKind, b: ResourceKind) -> Bool {
    switch (a.storage, b.storage) {
    case (.builtIn(let a), .builtIn(let b)): a < b
    case (.custom(let a), .custom(let b)): a.groupResource < b.groupResource
    default: b.isCustom
    }
  }

  @inlinable public func hash(into hasher: inout Hasher) {
    switch storage {
    case .builtIn(let index): hasher.combine(index)
    case .custom(let definition): hasher.combine(definition.groupResource)
    }
  }
}

extension ResourceKind: CustomStringConvertible {
  /// The `kind:` of a manifest.
  public var kind: String { definition.kind }
  /// The plural, as in URLs: `pods`.
  public var plural: String { definition.plural }
  /// The singular: `pod`.
  public var singular: String { definition.singular }
  public var shortNames: [String] { definition.shortNames }
  /// The API group; empty for the core group.
  public var group: String { definition.group }
  public var version: String { definition.version }
  /// `v1`, `apps/v1`.
  public var apiVersion: String { definition.apiVersion }
  public var isNamespaced: Bool { traits.contains(.namespaced) }
  /// `pods`, `deployments.apps`: the resource as error messages name it.
  public var groupResource: String { definition.groupResource }
  /// The key prefix in etcd, with the trailing slash.
  public var registryPrefix: String { definition.storagePrefix }
  /// The value that represents the kind in digests and random draws.
  public var seed: UInt64 { definition.seed }
  /// The patch format that kubectl uses. Custom resources do not support strategic merge.
  public var mergeFormat: Patch.Format { isCustom ? .merge : .strategicMerge }
  public var description: String { singular }

  /// The built-in kind that kubectl means by `name`. A `ResourceRegistry` finds custom kinds too.
  public init?(commandLineName name: String) {
    guard let found: ResourceKind = ResourceRegistry().kind(commandLineName: name) else {
      return nil
    }
    self = found
  }

  /// The built-in kind with this `apiVersion` and `kind`.
  public init?(apiVersion: String, kind: String) {
    guard let found: ResourceKind = ResourceRegistry().kind(apiVersion: apiVersion, kind: kind)
    else { return nil }
    self = found
  }
}
