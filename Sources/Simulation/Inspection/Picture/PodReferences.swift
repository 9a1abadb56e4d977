import KubeAPI

/// A field of a pod that names a ConfigMap or a Secret.
package struct PodReference: Sendable, Equatable {
  package enum Use: Sendable {
    /// Read once, when a container starts.
    case environment
    case files
    case imagePulls
  }

  package let object: ObjectReference
  package let use: Use
  let isOptional: Bool

  /// The path to what holds the name, and the name's field there. A list stands for each of its elements.
  private typealias Field = (path: [String], name: String, kind: ResourceKind, use: Use)

  private static let fields: [Field] =
    ["containers", "initContainers"].flatMap { containers -> [Field] in
      [
        ([containers, "envFrom", "configMapRef"], "name", .configMap, .environment),
        ([containers, "envFrom", "secretRef"], "name", .secret, .environment),
        ([containers, "env", "valueFrom", "configMapKeyRef"], "name", .configMap, .environment),
        ([containers, "env", "valueFrom", "secretKeyRef"], "name", .secret, .environment),
      ]
    } + [
      (["volumes", "configMap"], "name", .configMap, .files),
      (["volumes", "secret"], "secretName", .secret, .files),
      (["volumes", "projected", "sources", "configMap"], "name", .configMap, .files),
      (["volumes", "projected", "sources", "secret"], "name", .secret, .files),
      (["imagePullSecrets"], "name", .secret, .imagePulls),
    ]

  /// Admission gives it to every pod.
  static let rootCertificates: String = "kube-root-ca.crt"

  package static func all(in spec: PodSpec, namespace: String) -> [PodReference] {
    let json = spec.json
    return fields.flatMap { field in
      values(at: field.path[...], in: json).compactMap { holder -> PodReference? in
        guard let name = holder[field.name]?.stringValue, name != rootCertificates else {
          return nil
        }
        return PodReference(
          object: ObjectReference(field.kind, ObjectKey(namespace: namespace, name: name)),
          use: field.use,
          isOptional: holder.isTrue("optional"))
      }
    }
  }

  private static func values(at path: ArraySlice<String>, in value: JSONValue) -> [JSONValue] {
    if case .array(let elements) = value { return elements.flatMap { values(at: path, in: $0) } }
    guard let field = path.first else { return [value] }
    return value[field].map { values(at: path.dropFirst(), in: $0) } ?? []
  }
}
