import Manifests

/// Workloads of every kind, a bare pod, and a ReplicaSet that would adopt it.
enum MixedApplication {
  static let manifests = (try? ManifestReader.read(text: text, file: "workloads.yaml")) ?? []

  private static let text: String = {
    func workload(_ kind: String, _ name: String, _ fields: String, pod: String = "") -> String {
      "{apiVersion: \(kind == "Job" ? "batch" : "apps")/v1, kind: \(kind), metadata: {name: \(name)}, "
        + "spec: {\(fields) template: {metadata: {labels: {app: \(name)}}, spec: {\(pod) "
        + "containers: [{name: nginx, image: 'nginx:1.27'}]}}}}"
    }
    func service(_ name: String, _ fields: String = "") -> String {
      "{apiVersion: v1, kind: Service, metadata: {name: \(name)}, "
        + "spec: {\(fields) selector: {app: \(name)}, ports: [{port: 80}]}}"
    }
    func selecting(_ name: String) -> String { "selector: {matchLabels: {app: \(name)}}," }
    return [
      workload("Deployment", "web", "replicas: 4, " + selecting("web")), service("web"),
      workload("StatefulSet", "db", "replicas: 2, serviceName: db, " + selecting("db")),
      service("db", "clusterIP: None,"), workload("DaemonSet", "agent", selecting("agent")),
      workload("ReplicaSet", "foster", "replicas: 1, " + selecting("foster")),
      workload("Job", "batch", "", pod: "restartPolicy: Never,"),
      "{apiVersion: v1, kind: Pod, metadata: {name: alone}, spec: {containers: [{name: nginx, image: 'nginx:1.27'}]}}",
    ].joined(separator: "\n---\n")
  }()
}
