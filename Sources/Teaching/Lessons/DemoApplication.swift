import KubeAPI
import Manifests

/// The default workload: two small Deployments behind Services.
public enum DemoApplication {
  public static var manifests: [ManifestDocument] {
    // A test validates this manifest. If it were invalid, the cluster would start empty rather than
    // trap.
    (try? ManifestReader.read(text: manifest, file: "demo.yaml")) ?? []
  }

  /// The objects without its own, if they have all of those unchanged.
  static func removed(from objects: [JSONValue]) -> [JSONValue] {
    func text(_ object: JSONValue) -> String {
      object.yaml.replacing("  namespace: default\n", with: "")
    }
    let own = Set(manifests.map { text($0.json) })
    return own.isSubset(of: objects.map(text))
      ? objects.filter { !own.contains(text($0)) } : objects
  }

  static let manifest = """
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, labels: {app: web}}
    spec:
      replicas: 6
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers:
            - name: nginx
              image: nginx:1.27
              ports: [{containerPort: 80}]
              resources: {requests: {cpu: 100m, memory: 64Mi}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: web}
    spec:
      selector: {app: web}
      ports: [{port: 80}]
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: cache, labels: {app: cache}}
    spec:
      replicas: 2
      selector: {matchLabels: {app: cache}}
      template:
        metadata: {labels: {app: cache}}
        spec:
          containers:
            - name: redis
              image: redis:7.4
              ports: [{containerPort: 6379}]
              resources: {requests: {cpu: 50m, memory: 128Mi}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: cache}
    spec:
      selector: {app: cache}
      ports: [{port: 6379}]
    """
}
