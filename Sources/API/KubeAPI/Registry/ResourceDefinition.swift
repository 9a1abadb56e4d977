import Basics
import CKubeData

/// One version of a resource. `CKubeData/README.md` describes the entries that it is read from.
public final class ResourceDefinition: Sendable {
  public struct Traits: OptionSet, Sendable {
    public let rawValue: UInt8
    @inlinable public init(rawValue: UInt8) { self.rawValue = rawValue }

    @inlinable public static var namespaced: Traits { Traits(rawValue: 1) }
    /// Objects start at generation 1 and count the changes to their spec.
    @inlinable public static var generation: Traits { Traits(rawValue: 2) }
    /// A PUT of an object that does not exist creates it.
    @inlinable public static var createOnUpdate: Traits { Traits(rawValue: 4) }
    /// A PUT must name a resource version.
    @inlinable public static var conditionalUpdate: Traits { Traits(rawValue: 8) }
    /// No simulated component acts on these objects.
    @inlinable public static var storedOnly: Traits { Traits(rawValue: 16) }

    fileprivate static let byName: [String: Traits] = [
      "namespaced": .namespaced, "generation": .generation, "createOnUpdate": .createOnUpdate,
      "conditionalUpdate": .conditionalUpdate, "storedOnly": .storedOnly,
    ]
  }

  /// What an object's name must look like.
  public enum NameFormat: String, Sendable { case subdomain, label, pathSegment, address }

  public let kind: String
  public let apiVersion: String
  public let group: String
  public let version: String
  public let plural: String
  public let singular: String
  public let groupResource: String
  public let shortNames: [String]
  public let categories: [String]
  public let verbs: [String]
  /// The `apiVersion` that objects are stored in, if this is a second version of a built-in kind.
  public let versionOf: String?
  /// The deprecation warning returned for every request.
  public let deprecation: String?
  public let traits: Traits
  public let nameFormat: NameFormat
  public let subresources: [APIRequest.Subresource]
  /// The fields that field selectors support, besides the name and the namespace.
  public let selectableFields: [String]
  public let storagePrefix: String
  public let storagePrefixBytes: [UInt8]
  let seed: UInt64
  package let schema: Schema.Reference
  /// The whole entry. Strategies read columns, defaults and validation rules from it on demand.
  package let entry: JSONValue

  init(_ entry: JSONValue) {
    func text(_ key: String) -> String? { entry[key]?.stringValue }
    self.entry = entry
    kind = text("kind") ?? ""
    apiVersion = text("apiVersion") ?? ""
    let parts: [Substring] = apiVersion.split(separator: "/")
    group = parts.dropLast().joined()
    version = String(parts.last ?? "")
    plural = text("plural") ?? ""
    singular = text("singular") ?? kind.lowercased()
    groupResource = group.isEmpty ? plural : plural + "." + group
    shortNames = entry.strings("shortNames")
    categories = entry.strings("categories")
    verbs = entry["verbs"].map([String].init(json:)) ?? Self.allVerbs
    versionOf = text("versionOf")
    deprecation = text("deprecation")
    traits = Traits(entry.strings("traits").compactMap { Traits.byName[$0] })
    nameFormat = text("names").flatMap(NameFormat.init) ?? .subdomain
    subresources = entry.strings("subresources").compactMap(APIRequest.Subresource.init)
    selectableFields = entry.strings("selectableFields")
    storagePrefix = "/registry/" + (text("storage") ?? plural) + "/"
    storagePrefixBytes = Array(storagePrefix.utf8)
    var digest: Digest = Digest()
    digest.combine(groupResource)
    seed = entry["seed"]?.integerValue.map { UInt64($0) } ?? digest.value
    schema =
      entry["openAPIV3Schema"].map(Schema.Reference.resource) ?? .builtIn(text("type") ?? kind)
  }

  private static let allVerbs: [String] = [
    "create", "delete", "deletecollection", "get", "list", "patch", "update", "watch",
  ]

  static let builtIn: [ResourceDefinition] = {
    guard case .array(let entries)? = try? JSONParser.parse(String(cString: kube_data_resources()))
    else { preconditionFailure("resources.json is not a JSON array") }
    return entries.map(ResourceDefinition.init)
  }()
}
