/// A running application with one object of each kind that a course uses.
enum SampleApplication {
  struct Object {
    /// As kubectl takes it.
    let kind: String
    let name: String
    /// With `NAME` for its name, so that a second one can be made.
    let template: String

    /// Whether it makes steps by itself. It would fill every story, so it exists only in its own.
    var isRestless: Bool { kind == "job" || kind == "cronjob" }

    func manifest(named name: String) -> String { template.replacing("NAME", with: name) }
  }

  /// It must be established before its objects can be applied.
  static let definition: String = """
    {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition,
      metadata: {name: shirts.example.com}, spec: {group: example.com, scope: Namespaced,
      names: {plural: shirts, singular: shirt, kind: Shirt}, versions: [{name: v1, served: true,
      storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object,
      properties: {colour: {type: string}, size: {type: integer}}}}}}}]}}
    """

  static let objects: [Object] = [
    object("v1", "ConfigMap", "settings", "data: {mode: plain}"),
    object("v1", "Secret", "login", "stringData: {password: swordfish}"),
    object("v1", "ServiceAccount", "robot", "automountServiceAccountToken: true"),
    object(
      "v1", "PersistentVolumeClaim", "files",
      "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}"),
    object("scheduling.k8s.io/v1", "PriorityClass", "urgent", "value: 1000"),
    workload("Deployment", "shop", "replicas: 2,", container: usingSettings, pod: settingsVolume),
    workload("ReplicaSet", "cart", "replicas: 2,"),
    workload("DaemonSet", "agent", ""),
    workload(
      "StatefulSet", "db",
      "replicas: 2, serviceName: db, volumeClaimTemplates: [{metadata: {name: data}, spec: "
        + "{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}],"),
    object("batch/v1", "Job", "import", "spec: {completions: 2, template: \(sleeper(for: 60))}"),
    object(
      "batch/v1", "CronJob", "report",
      "spec: {schedule: '*/2 * * * *', jobTemplate: {spec: {template: \(sleeper(for: 5))}}}"),
    object(
      "v1", "Pod", "notes",
      "spec: {initContainers: [{name: init, image: busybox, command: [sleep, '2']}], "
        + "containers: [{name: main, image: nginx}], "
        + "volumes: [{name: v, persistentVolumeClaim: {claimName: files}}]}"),
    object("v1", "Service", "shop", "spec: {selector: {app: shop}, ports: [{port: 80}]}"),
    object(
      "networking.k8s.io/v1", "Ingress", "shop",
      "spec: {defaultBackend: {service: {name: shop, port: {number: 80}}}}"),
    object(
      "networking.k8s.io/v1", "NetworkPolicy", "cart",
      "spec: {podSelector: {matchLabels: {app: cart}}, ingress: [{}]}"),
    object(
      "policy/v1", "PodDisruptionBudget", "shop",
      "spec: {minAvailable: 1, selector: {matchLabels: {app: shop}}}"),
    object(
      "autoscaling/v2", "HorizontalPodAutoscaler", "shop",
      "spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: shop}, minReplicas: 2, "
        + "maxReplicas: 4}"),
    object("v1", "ResourceQuota", "team", "spec: {hard: {pods: '20'}}"),
    object("v1", "LimitRange", "sizes", "spec: {limits: [{type: Container, min: {memory: 1Mi}}]}"),
    object(
      "rbac.authorization.k8s.io/v1", "Role", "reader",
      "rules: [{apiGroups: [''], resources: [pods], verbs: [get]}]"),
    object("v1", "Namespace", "lab", "spec: {}"),
    object("example.com/v1", "Shirt", "polo", "spec: {colour: blue, size: 3}"),
  ]

  private static let usingSettings: String =
    "resources: {requests: {cpu: 100m}}, readinessProbe: {httpGet: {port: 80}}, "
    + "envFrom: [{secretRef: {name: login}}], volumeMounts: [{name: v, mountPath: /settings}]"
  private static let settingsVolume: String = "volumes: [{name: v, configMap: {name: settings}}]"

  private static func object(_ version: String, _ kind: String, _ name: String, _ fields: String)
    -> Object
  {
    Object(
      kind: kind.lowercased(), name: name,
      template: "{apiVersion: \(version), kind: \(kind), metadata: {name: NAME}, \(fields)}")
  }

  private static func workload(
    _ kind: String, _ name: String, _ spec: String, container: String = "", pod: String = ""
  ) -> Object {
    object(
      "apps/v1", kind, name,
      "spec: {\(spec) selector: {matchLabels: {app: NAME}}, template: {metadata: {labels: {app: NAME}}, "
        + "spec: {containers: [{name: main, image: nginx, \(container)}], \(pod)}}}")
  }

  private static func sleeper(for seconds: Int) -> String {
    "{spec: {restartPolicy: Never, containers: [{name: main, image: busybox, "
      + "command: [sleep, '\(seconds)']}]}}"
  }
}
