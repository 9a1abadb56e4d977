import Basics
import KubeAPI

/// What a pod needs from the API before its containers can start: what its volumes are made of.
struct VolumeNeeds: Sendable {
  struct Object: Sendable {
    /// Empty for what no volume is made of.
    var volume: String
    var kind: ResourceKind
    var name: String
    var isOptional: Bool
    /// What must be in it: the `items` of a volume, the key of a variable.
    var keys: [String] = []
  }
  /// The volume with the service account token; empty where none is projected.
  var tokenVolume = ""
  var tokenSeconds: Int64 = 3607
  /// ConfigMaps and Secrets that volumes are made of, and the Secrets for the image registry.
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

  /// One source of a volume, as a volume of its own or as a part of a projected one. The name of
  /// the object is `secretName` in a secret volume and `name` everywhere else.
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
    /// Nil where the API has none.
    var object: APIObject?
    var fetchedAt: Tick
    /// When a container's environment was made of it last.
    var usedAt = Tick.zero
    var isPresent: Bool { object != nil }
    var lastUse: Tick { max(fetchedAt, usedAt) }

    /// The first key that `need` asks for and the object lacks.
    func missingKey(of need: VolumeNeeds.Object) -> String? {
      guard let object, !need.isOptional else { return nil }
      return need.keys.first { !Self.has($0, object, isFile: !need.volume.isEmpty) }
    }

    /// Binary data makes files, not variables.
    private static func has(_ key: String, _ object: APIObject, isFile: Bool) -> Bool {
      guard let map: ConfigMap = object.configMap else { return object.secret?.data[key] != nil }
      return map.data[key] != nil || (isFile && map.binaryData[key] != nil)
    }
  }
  var entries = LookupTable<ObjectReference, Entry>()
  /// Workers that wait for an answer, by object.
  var waiters = LookupTable<ObjectReference, [UInt64]>()
  /// Whether any pod has needed an attached volume since the kubelet started.
  var hasAttachableVolumes: Bool = false
}
