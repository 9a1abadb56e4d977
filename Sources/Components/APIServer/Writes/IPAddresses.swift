import Basics
import KubeAPI
import MVCC

extension APIServer {
  private static let managedByLabel: String = "ipaddress.kubernetes.io/managed-by"

  /// The IPAddress object that reserves a service's cluster IP.
  mutating func ipAddress(of service: Service, _ time: HostTime) -> APIObject {
    let uid: UID = newUID(Self.subject(.ipAddress, "", service.spec.clusterIP), time)
    return Self.ipAddress(of: service, uid: uid, at: time.wall.truncatedToSeconds)
  }

  /// The key that reserves a node port.
  package static func key(ofNodePort port: Int32) -> Key { StorageKey.nodePort(port) }

  package static func ipAddress(of service: Service, uid: UID, at time: Timestamp) -> APIObject {
    var address: Unstructured = Unstructured(.ipAddress)
    address.metadata.name = service.spec.clusterIP
    address.metadata.uid = uid
    address.metadata.creationTimestamp = time
    address.metadata.labels["ipaddress.kubernetes.io/ip-family"] = "IPv4"
    address.metadata.labels[Self.managedByLabel] = "ipallocator.k8s.io"
    let parent: StringMap = [
      "name": service.metadata.name, "namespace": service.metadata.namespace,
      "resource": "services",
    ]
    address.fields[path: "spec.parentRef"] = parent.json
    return address.boxed
  }

  /// Whether API servers create and delete `object` by themselves, so no controller needs to see it.
  public static func manages(_ object: APIObject) -> Bool {
    if object.kind == .serviceCIDR { return object.key.name == "kubernetes" }
    return object.kind == .ipAddress && object.metadata.labels[managedByLabel] != nil
      && object.metadata.finalizers.isEmpty
  }
}
