import Basics
import KubeAPI

// Components write too often to diff fields on every write. So objects written only by components
// store no managedFields, and components' status entries are never stored. These entries are
// derived from the object when a client reads or changes it.

extension FieldManager {
  fileprivate static let controllerManager: String = "kube-controller-manager"

  var isDerived: Bool {
    subresource == "status" && !isApplier
      && ["kubelet", "kube-scheduler", Self.controllerManager].contains(name)
  }

  /// The default field manager for requests from `user`.
  package static func name(ofUser user: String) -> String {
    if user.hasPrefix("system:node:") { return "kubelet" }
    if user.hasPrefix("system:serviceaccount:kube-system:") { return controllerManager }
    if user == "system:apiserver" { return "kube-apiserver" }
    return user.hasPrefix("system:") ? String(user.dropFirst("system:".count)) : "kubectl"
  }
}

extension ManagedFields {
  /// The fields that admission and binding add to a pod's spec.
  private static let injected: [String] = [
    "nodeName", "preemptionPolicy", "priority", "serviceAccount", "serviceAccountName",
    "tolerations",
  ]

  /// The stored entries, or else a derived entry for the component that created the object.
  package init(of object: APIObject) { self.init(of: object, document: object.json()) }

  /// - Parameter fallback: the owner of an object whose creator is unknown.
  init(of object: APIObject, document: @autoclosure () -> JSONValue, fallback: String? = nil) {
    self.init(json: object.metadata.managedFields)
    guard entries.isEmpty, let creator: String = object.creator ?? fallback else { return }
    let kind: ResourceKind = object.kind
    var written: JSONObject = kind.withoutStatus(document().ownable).objectValue ?? JSONObject()
    if kind == .pod, var spec: JSONObject = written["spec"]?.objectValue {
      spec.fields.removeAll { Self.injected.contains($0.key) }
      written["spec"] = .object(spec)
    }
    set(
      FieldSet(changedFrom: kind.zeroDocument.ownable, to: .object(written), kind.root),
      of: FieldManager(creator, apiVersion: kind.apiVersion), at: object.metadata.creationTimestamp)
  }

  /// Assigns unowned status fields to the component that reports this object's status.
  mutating func deriveStatus(of object: APIObject, document: JSONValue) {
    guard let status: JSONValue = document["status"], let writer: String = object.statusWriter
    else { return }
    let kind: ResourceKind = object.kind
    var fields: FieldSet = FieldSet()
    fields.append(
      "f:status",
      FieldSet(changedFrom: kind.zeroDocument["status"], to: status, kind.root["status"]))
    let latest: String? = status.items("conditions").map { $0.string("lastTransitionTime") }.max()
    set(
      fields.subtracting(owned),
      of: FieldManager(writer, subresource: "status", apiVersion: kind.apiVersion),
      at: latest.flatMap { Timestamp(rfc3339: $0) } ?? object.metadata.creationTimestamp)
  }
}

extension APIObject {
  /// The object as clients get it, with stored and derived managedFields.
  package func servedJSON() -> JSONObject {
    if metadata.managedFields != nil, statusWriter == nil {
      return storedJSON().objectValue ?? JSONObject()
    }
    let document: JSONValue = json()
    var result: JSONObject = document.objectValue ?? JSONObject()
    // Bookmarks, reviews and metrics are never stored, so they have no managers.
    guard !metadata.uid.isNone else { return result }
    var managed: ManagedFields = ManagedFields(of: self, document: document)
    managed.deriveStatus(of: self, document: document)
    var metadata: JSONObject = result["metadata"]?.objectValue ?? JSONObject()
    metadata["managedFields"] = managed.json
    result["metadata"] = .object(metadata)
    return result
  }

  /// The component that creates objects like this one.
  fileprivate var creator: String? {
    if kind.isCustom { return nil }
    if kind == .node || metadata.ownerReferences.first?.kind == "Node" { return "kubelet" }
    if metadata.controller != nil || key.name == "kube-root-ca.crt" {
      return FieldManager.controllerManager
    }
    if let source: String = event?.reportingComponent {
      return source == "kubelet"
        ? source : source.hasSuffix("scheduler") ? "kube-scheduler" : FieldManager.controllerManager
    }
    if key.name == "kubernetes" { return "kube-apiserver" }
    if ["endpoints", "persistentvolumes", "persistentvolumeclaims", "volumeattachments"].contains(
      kind.plural)
    {
      return FieldManager.controllerManager
    }
    if key.namespace != "kube-system" { return kind.isNamespaced ? nil : "kube-apiserver" }
    guard kind == .lease else { return "kubeadm" }
    return key.name.hasPrefix("apiserver-") ? "kube-apiserver" : key.name
  }

  fileprivate var statusWriter: String? {
    if let pod: Pod = pod {
      return !pod.spec.nodeName.isEmpty
        ? "kubelet" : pod.status.conditions.isEmpty ? nil : "kube-scheduler"
    }
    if kind == .node { return "kubelet" }
    let isActiveNamespace: Bool = kind == .namespace && metadata.deletionTimestamp == nil
    return kind.isCustom || kind == .customResourceDefinition || isActiveNamespace
      ? nil : FieldManager.controllerManager
  }
}
