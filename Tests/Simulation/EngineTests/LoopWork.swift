import Basics
import Engine
import KubeAPI
import WorldSupport

/// Something for one loop to do, and how to see in the stored objects that it has been done.
struct LoopWork: Sendable {
  let give: @Sendable (inout World) throws -> Void
  let isDone: @Sendable (World) -> Bool

  /// By the loop's name in `--controllers`.
  static let ofControllers: [String: LoopWork] = workloads.merging(others) { first, _ in first }

  static let ofOtherLoops: [String: LoopWork] = [
    "scheduler": LoopWork(pod("")) { $0.field("spec.nodeName", of: .pod, "web") != nil },
    "service-lb": LoopWork(service("type: LoadBalancer, selector: {app: web}")) {
      $0.field("status.loadBalancer.ingress", of: .service, "web") != nil
    },
    "csi-provisioner": LoopWork(podWithClaim) { !$0.objects(.persistentVolume).isEmpty },
    "csi-attacher": LoopWork(podWithClaim) { world in
      world.objects(.volumeAttachment).contains { $0.json()["status"]?["attached"] == .bool(true) }
    },
    "cloud-node": LoopWork(newMachineMaking: "spec.providerID"),
    "serviceaccount-token": LoopWork(
      """
      {apiVersion: v1, kind: Secret, type: kubernetes.io/service-account-token,
        metadata: {name: web, annotations: {kubernetes.io/service-account.name: default}}}
      """
    ) { $0.field("data.token", of: .secret, "web") != nil },
  ]

  private static let workloads: [String: LoopWork] = [
    "deployment": LoopWork(World.web(replicas: 1), makes: .replicaSet),
    "replicaset": LoopWork(World.web(replicas: 1), makes: .pod),
    "replicationcontroller": LoopWork(
      object("v1", "ReplicationController", "spec: {\(template())}"), makes: .pod),
    "daemonset": LoopWork(
      object("apps/v1", "DaemonSet", "spec: {\(selector), \(template())}"), makes: .pod),
    "statefulset": LoopWork(
      object("apps/v1", "StatefulSet", "spec: {\(selector), \(template())}"), makes: .pod),
    "job": LoopWork(object("batch/v1", "Job", "spec: {\(task)}"), makes: .pod),
    "cronjob": LoopWork(
      object(
        "batch/v1", "CronJob", "spec: {schedule: '* * * * *', jobTemplate: {spec: {\(task)}}}"),
      makes: .job),
    "ttl-after-finished": LoopWork(
      object("batch/v1", "Job", "spec: {ttlSecondsAfterFinished: 0, \(task)}"), removes: .job),
    "horizontal-pod-autoscaler": LoopWork(
      World.web(replicas: 1) + "\n---\n"
        + object(
          "autoscaling/v2", "HorizontalPodAutoscaler",
          "spec: {minReplicas: 2, maxReplicas: 3, scaleTargetRef: \(deployment)}")
    ) { $0.field("spec.replicas", of: .deployment, "web") != .integer(1) },
    "disruption": LoopWork(
      [budget("web"), budget("second"), pod("")].joined(separator: "\n---\n")
    ) { world in
      world.field("status.observedGeneration", of: .podDisruptionBudget, "web") != nil
        || world.objects(.event).contains { $0.json().string("reason").contains("Budgets") }
    },
    "endpoints": LoopWork(World.webService, makes: .endpoints),
    "endpointslice": LoopWork(World.webService, makes: .endpointSlice),
    "endpointslice-mirroring": LoopWork(
      service("type: ClusterIP") + "\n---\n"
        + object(
          "v1", "Endpoints", "subsets: [{addresses: [{ip: 192.0.2.1}], ports: [{port: 80}]}]"),
      makes: .endpointSlice),
    "garbage-collector": LoopWork(
      """
      {apiVersion: v1, kind: ConfigMap, metadata: {name: web, ownerReferences: [
        {apiVersion: v1, kind: Pod, name: gone, uid: 11111111-1111-4111-8111-111111111111}]}}
      """, removes: .configMap),
    "pod-garbage-collector": LoopWork(pod("nodeName: gone,"), removes: .pod),
  ]

  private static let others: [String: LoopWork] = [
    "node-lifecycle": LoopWork(
      give: { try $0.apply(.fail(Fault(.process(host: "worker-1", name: "kubelet")))) },
      isDone: { $0.field("spec.taints", of: .node, "worker-1") != nil }),
    "taint-eviction": LoopWork(
      give: { world in
        try world.create(yaml: pod("nodeName: worker-1,"))
        try world.taintWorker(true)
      }, isDone: { $0.isGoing(.pod, "web") }),
    "node-ipam": LoopWork(newMachineMaking: "spec.podCIDR"),
    "ttl": LoopWork(
      give: { try $0.patchWorker("metadata", "annotations", to: .null) },
      isDone: { world in
        let node = world.object(.node, ObjectKey(name: "worker-1"))
        return node?.metadata.annotations["node.alpha.kubernetes.io/ttl"] != nil
      }),
    "persistentvolume-binder": LoopWork(volume) {
      $0.field("status.phase", of: .persistentVolume, "web") == .string("Available")
    },
    "persistentvolume-attach-detach": LoopWork(podWithClaim) {
      !$0.objects(.volumeAttachment).isEmpty
    },
    "persistentvolume-protection": LoopWork(volume, deleting: .persistentVolume),
    "persistentvolumeclaim-protection": LoopWork(claim, deleting: .persistentVolumeClaim),
    "ephemeral-volume": LoopWork(
      pod("volumes: [{name: data, ephemeral: {volumeClaimTemplate: {\(claimSpec)}}}],"),
      makes: .persistentVolumeClaim),
    "namespace": LoopWork(namespace, deleting: .namespace),
    "serviceaccount": LoopWork(namespace) { !$0.objects(.serviceAccount, in: "web").isEmpty },
    "root-ca-certificate-publisher": LoopWork(namespace) {
      !$0.objects(.configMap, in: "web").isEmpty
    },
    "resourcequota": LoopWork(object("v1", "ResourceQuota", "spec: {hard: {pods: '3'}}")) {
      $0.field("status.hard", of: .resourceQuota, "web") != nil
    },
    "clusterrole-aggregation": LoopWork(
      object(
        "rbac.authorization.k8s.io/v1", "ClusterRole",
        """
        aggregationRule: {clusterRoleSelectors: [
          {matchLabels: {rbac.authorization.k8s.io/aggregate-to-view: 'true'}}]}
        """)
    ) { $0.field("rules", of: .clusterRole, "web")?.arrayValue?.isEmpty == false },
    "bootstrap-signer": LoopWork(token("usage-bootstrap-signing: 'true'")) {
      $0.field("data.jws-kubeconfig-abcdef", of: .configMap, "cluster-info") != nil
    },
    "token-cleaner": LoopWork(token("expiration: '2001-01-01T00:00:00Z'")) {
      $0.isGoing(.secret, "bootstrap-token-abcdef")
    },
  ]

  // MARK: Manifests

  private static let selector = "selector: {matchLabels: {app: web}}"
  private static let containers = "containers: [{name: web, image: 'nginx:1.27'}]"
  private static let deployment = "{apiVersion: apps/v1, kind: Deployment, name: web}"
  private static let task = template(
    "restartPolicy: Never, containers: [{name: web, image: 'busybox:1.36', command: ['true']}]")
  private static let namespace = "{apiVersion: v1, kind: Namespace, metadata: {name: web}}"
  private static let claimSpec =
    "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}"
  private static let claim = object("v1", "PersistentVolumeClaim", claimSpec)
  private static let podWithClaim =
    claim + "\n---\n" + pod("volumes: [{name: data, persistentVolumeClaim: {claimName: web}}],")
  private static let volume = object(
    "v1", "PersistentVolume",
    "spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /data}}")

  private static func object(_ version: String, _ kind: String, _ fields: String) -> String {
    "{apiVersion: \(version), kind: \(kind), metadata: {name: web, labels: {app: web}}, \(fields)}"
  }

  private static func template(_ spec: String = containers) -> String {
    "template: {metadata: {labels: {app: web}}, spec: {\(spec)}}"
  }

  static func pod(_ fields: String) -> String {
    object("v1", "Pod", "spec: {\(fields) \(containers)}")
  }

  private static func service(_ fields: String) -> String {
    object("v1", "Service", "spec: {\(fields), ports: [{port: 80}]}")
  }

  private static func budget(_ name: String) -> String {
    """
    {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: \(name)},
      spec: {minAvailable: 1, \(selector)}}
    """
  }

  private static func token(_ field: String) -> String {
    """
    {apiVersion: v1, kind: Secret, type: bootstrap.kubernetes.io/token,
      metadata: {name: bootstrap-token-abcdef, namespace: kube-system},
      stringData: {token-id: abcdef, token-secret: 0123456789abcdef, \(field)}}
    """
  }
}

extension LoopWork {
  private init(_ yaml: String, isDone: @escaping @Sendable (World) -> Bool) {
    self.init(give: { try $0.create(yaml: "---\n" + yaml) }, isDone: isDone)
  }

  private init(_ yaml: String, makes kind: ResourceKind) {
    self.init(yaml) { !$0.objects(kind, in: "default", prefix: "web").isEmpty }
  }

  private init(_ yaml: String, removes kind: ResourceKind) {
    self.init(yaml) { $0.isGoing(kind, "web") }
  }

  /// The object has a finalizer that only the loop removes.
  private init(_ yaml: String, deleting kind: ResourceKind) {
    self.init(
      give: { world in
        try world.create(yaml: "---\n" + yaml)
        let namespace = kind.isNamespaced ? "default" : ""
        _ = try world.ask(APIRequest(.delete, kind, namespace: namespace, name: "web"))
      }, isDone: { $0.named("web", kind) == nil })
  }

  private init(newMachineMaking path: String) {
    self.init(
      give: { try $0.apply(.addMachine(ClusterSpec.Machine(name: "worker-9", role: .worker))) },
      isDone: { $0.field(path, of: .node, "worker-9") != nil })
  }
}

extension World {
  fileprivate func named(_ name: String, _ kind: ResourceKind) -> APIObject? {
    objects(kind).first { $0.key.name == name }
  }

  fileprivate func field(_ path: String, of kind: ResourceKind, _ name: String) -> JSONValue? {
    path.split(separator: ".").reduce(named(name, kind)?.json()) { $0?[String($1)] }
  }

  func isGoing(_ kind: ResourceKind, _ name: String) -> Bool {
    named(name, kind).map { $0.metadata.deletionTimestamp != nil } ?? true
  }

  mutating func taintWorker(_ isTainted: Bool) throws {
    let taint = JSONValue.object(
      JSONObject([("key", .string("closed")), ("effect", .string("NoExecute"))]))
    try patchWorker("spec", "taints", to: .array(isTainted ? [taint] : []))
  }

  fileprivate mutating func patchWorker(_ part: String, _ field: String, to value: JSONValue) throws
  {
    var request = APIRequest(.patch, .node, name: "worker-1")
    let fields = JSONObject([(part, .object(JSONObject([(field, value)])))])
    request.body = .patch(Patch(.merge, .object(fields)))
    guard case .object = try ask(request) else { throw WorldProblem("the patch was refused") }
  }
}
