import Basics
import KubeAPI

/// The API objects that a pod's volumes need before its containers can start.
struct VolumeNeeds: Sendable {
  struct Object: Sendable {
    /// Empty if the object is not a volume source.
    var volume: String
    var kind: ResourceKind
    var name: String
    var isOptional: Bool
    /// The keys that the object must contain: a volume's `items`, or a variable's key.
    var keys: [String] = []
  }
  /// The volume with the service account token; empty if no token is projected.
  var tokenVolume = ""
  var tokenSeconds: Int64 = 3607
  /// The ConfigMaps and Secrets used by volumes, and the image pull secrets.
  var mounts: [Object] = []
  var hasPullSecrets = false
  /// Volumes that this node can't mount.
  var problems: [VolumeProblem] = []
  var claims: [ClaimMount] = []

  init() {}

  init(_ pod: Pod) {
    let spec: PodSpec = pod.spec
    for use in pod.claims where spec.mounts(use.volume) {
      claims.append(ClaimMount(volume: use.volume, claim: use.key))
    }
    for volume in spec.volumes where !volume.carried.isEmpty {
      add(volume.name, .object(volume.carried.object))
      for source in volume.carried["projected"]?["sources"]?.elements ?? [] {
        add(volume.name, source)
      }
      if let problem = VolumeProblem(volume), spec.mounts(volume.name) { problems.append(problem) }
    }
    for secret in spec.carried["imagePullSecrets"]?.elements ?? [] {
      guard let name = secret["name"]?.text, !name.isEmpty else { continue }
      mounts.append(Object(volume: "", kind: .secret, name: name, isOptional: true))
      hasPullSecrets = true
    }
  }

  /// Adds a volume source, standalone or part of a projected volume. The object's name is in
  /// `secretName` for a secret volume and in `name` everywhere else.
  private mutating func add(_ volume: String, _ source: JSONValue) {
    if let token = source["serviceAccountToken"] {
      tokenVolume = volume
      if case .integer(let seconds)? = token["expirationSeconds"] { tokenSeconds = seconds }
    }
    for (field, kind) in [("configMap", ResourceKind.configMap), ("secret", .secret)] {
      guard let reference = source[field],
        let name = (reference["name"] ?? reference["secretName"])?.text
      else { continue }
      let keys = (reference["items"]?.elements ?? []).compactMap { $0["key"]?.text }
      mounts.append(
        Object(
          volume: volume, kind: kind, name: name, isOptional: Self.optional(reference), keys: keys))
    }
  }

  private static func optional(_ reference: JSONValue) -> Bool {
    reference["optional"] == .bool(true)
  }

  /// ConfigMaps and Secrets that a container's environment refers to; `volume` is empty.
  static func references(of container: Container) -> [Object] {
    var found: [Object] = []
    func add(_ reference: JSONValue?, _ kind: ResourceKind) {
      guard let reference, let name = reference["name"]?.text else { return }
      let key = reference["key"]?.text
      found.append(
        Object(
          volume: "", kind: kind, name: name, isOptional: optional(reference),
          keys: key.map { [$0] } ?? []))
    }
    for source in container.carried["envFrom"]?.elements ?? [] {
      add(source["configMapRef"], .configMap)
      add(source["secretRef"], .secret)
    }
    for variable in container.carried["env"]?.elements ?? [] {
      add(variable["valueFrom"]?["configMapKeyRef"], .configMap)
      add(variable["valueFrom"]?["secretKeyRef"], .secret)
    }
    return found
  }
}

/// ConfigMaps and Secrets that pods of this node refer to.
struct ObjectCache: Sendable {
  struct Entry: Sendable {
    /// Nil if the object does not exist.
    var object: APIObject?
    var fetchedAt: Tick
    /// When the object was last used for a container's environment.
    var usedAt = Tick.zero
    var isPresent: Bool { object != nil }
    var lastUse: Tick { max(fetchedAt, usedAt) }

    /// The first key that `need` asks for and the object lacks.
    func missingKey(of need: VolumeNeeds.Object) -> String? {
      guard let object, !need.isOptional else { return nil }
      return need.keys.first { !Self.has($0, object, isFile: !need.volume.isEmpty) }
    }

    /// `binaryData` keys are available to volumes, but not to environment variables.
    private static func has(_ key: String, _ object: APIObject, isFile: Bool) -> Bool {
      guard let map: ConfigMap = object.configMap else { return object.secret?.data[key] != nil }
      return map.data[key] != nil || (isFile && map.binaryData[key] != nil)
    }
  }
  var entries = LookupTable<ObjectReference, Entry>()
  /// The workers that wait for a response, by object.
  var waiters = LookupTable<ObjectReference, [UInt64]>()
  /// Whether any pod has needed an attached volume since the kubelet started.
  var hasAttachableVolumes: Bool = false
}
