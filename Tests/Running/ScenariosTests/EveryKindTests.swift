import Basics
import Engine
import Etcd
import KubeAPI
import Kubectl
import MVCC
import Manifests
import Scenarios
import TestSupport
import Testing

/// Takes one object of every registered kind, and a custom one, through its whole lifecycle.
struct EveryKindTests {
  private static let pod = "{containers: [{name: c, image: nginx}]}"
  private static let template = "template: {metadata: {labels: {a: b}}, spec: \(pod)}"
  private static let job =
    "spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: nginx}]}}}"
  private static let claim =
    "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}"
  private static let workload = "selector: {matchLabels: {a: b}}, \(template)"

  private static func definition(_ kind: String) -> String {
    """
    spec: {group: example.com, scope: Namespaced, names: {kind: \(kind), plural: \(kind.lowercased())s},
      versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}
    """
  }

  /// The fields that validation requires.
  private static let bodies: [String: String] = [
    "pods": "spec: \(pod)",
    "services": "spec: {ports: [{port: 80}]}",
    "endpointslices": "addressType: IPv4",
    "deployments": "spec: {replicas: 0, \(workload)}",
    "replicasets": "spec: {replicas: 0, \(workload)}",
    "nodes": "status: {conditions: [{type: Ready, status: 'True'}]}",
    "customresourcedefinitions": definition("Gadget"),
    "ipaddresses": "spec: {parentRef: {resource: services, name: a}}",
    "ingresses": "spec: {rules: [{host: example.com}]}",
    "persistentvolumeclaims": claim,
    "persistentvolumes":
      "spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /a}}",
    "podtemplates": template,
    "replicationcontrollers": "spec: {\(template)}",
    "controllerrevisions": "data: {a: b}",
    "daemonsets": "spec: {\(workload)}",
    "statefulsets":
      "spec: {\(workload), volumeClaimTemplates: [{metadata: {name: data}, \(claim)}]}",
    "horizontalpodautoscalers":
      "spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}}",
    "jobs": job,
    "cronjobs": "spec: {schedule: '@daily', jobTemplate: {\(job)}}",
    "certificatesigningrequests":
      "spec: {request: \(signingRequest), usages: [any], signerName: example.com/a}",
    "ingressclasses": "spec: {controller: example.com/a}",
    "servicecidrs": "spec: {cidrs: [10.1.0.0/24]}",
    "rolebindings": "roleRef: {kind: Role, name: a}",
    "clusterrolebindings": "roleRef: {kind: ClusterRole, name: a}",
    "csistoragecapacities": "storageClassName: a",
    "storageclasses": "provisioner: a",
    "volumeattachments": "spec: {attacher: a, nodeName: a}",
    "volumeattributesclasses": "driverName: a",
    "mutatingadmissionpolicybindings": "spec: {policyName: a}",
    "validatingadmissionpolicybindings": "spec: {policyName: a, validationActions: [Deny]}",
    "validatingadmissionpolicies": "spec: {matchConstraints: {resourceRules: [{}]}}",
    "mutatingadmissionpolicies":
      "spec: {matchConstraints: {resourceRules: [{}]}, mutations: [{}], reinvocationPolicy: Never}",
    "apiservices": "spec: {version: v1, groupPriorityMinimum: 1, versionPriority: 1}",
    "flowschemas": "spec: {priorityLevelConfiguration: {name: a}}",
    "prioritylevelconfigurations": "spec: {type: Exempt}",
    "resourceslices": "spec: {driver: a, pool: {name: a}}",
    "runtimeclasses": "handler: a",
  ]

  private func key(_ kind: ResourceKind) -> ObjectKey {
    let names: [ResourceKind: String] = [
      .customResourceDefinition: "gadgets.example.com", .ipAddress: "10.1.0.1",
    ]
    return ObjectKey(namespace: kind.isNamespaced ? "default" : "", name: names[kind] ?? "sample")
  }

  private func json(_ yaml: String) throws -> JSONValue {
    try YAMLTree.documents(Array("---\n\(yaml)".utf8), file: "sample.yaml")[0].json
  }

  @discardableResult
  private func send(
    _ verb: APIRequest.Verb, _ kind: ResourceKind, _ key: ObjectKey, _ body: APIRequest.Body?,
    _ world: inout World
  ) throws -> APIObject {
    var request = APIRequest(verb, kind, namespace: key.namespace, name: key.name)
    request.body = body
    let id = try #require(try world.apply(.request(request)))
    let deadline = world.now + .seconds(10)
    while world.now < deadline {
      world.step(through: deadline)
      switch world.takeAnswer(id) {
      case .object(let object), .warned(_, .object(let object)): return object
      case .status(let status): throw status
      default: continue
      }
    }
    throw APIStatus.transport("no answer to \(request.path)")
  }

  @discardableResult
  private func create(_ kind: ResourceKind, _ key: ObjectKey, _ body: String, _ world: inout World)
    throws -> APIObject
  {
    let text =
      "{apiVersion: \(kind.apiVersion), kind: \(kind.kind), metadata: {name: \(key.name)}, \(body)}"
    return try send(.create, kind, key, .object(APIObject(json: json(text), as: kind)), &world)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func createWatchPatchCollectSnapshotAndRestore()
    throws
  {
    var fresh = World(ClusterSpec(masters: 1, workers: 0, seed: 3))
    fresh.powerOn()
    fresh.converge(deadline: fresh.now + .minutes(5))
    #expect(!fresh.kindsInUse.contains(.ingress))

    var world = fresh
    try create(
      .customResourceDefinition, ObjectKey(name: "widgets.example.com"), Self.definition("Widget"),
      &world)
    let owner = try create(.namespace, ObjectKey(name: "owner"), "", &world)
    let adoption = try json(
      "metadata: {ownerReferences: [{apiVersion: v1, kind: Namespace, name: owner, uid: \(owner.metadata.uid.text)}]}"
    )
    let kinds = world.registry.storedKinds
    #expect(Set(kinds.map(\.kind)).isSuperset(of: ["Ingress", "NetworkPolicy", "Widget"]))

    for kind in kinds {
      var request = APIRequest(.watch, kind)
      request.options.fieldSelector = .name(key(kind).name)
      request.options.resourceVersion = world.store?.revision
      let watch = try #require(try world.apply(.request(request)))
      try create(kind, key(kind), Self.bodies[kind.plural] ?? "", &world)
      let patched = try send(
        .patch, kind, key(kind), .patch(Patch(kind.mergeFormat, adoption)), &world)
      #expect(patched.metadata.ownerReferences.map(\.name) == ["owner"], "\(kind)")
      world.advance(to: world.now + .milliseconds(20))
      let events = world.takeWatchEvents(watch)?.events ?? []
      #expect(events.first?.kind == .added, "\(kind)")
      #expect(
        events.contains { $0.kind == .modified && $0.object.json() == patched.json() }, "\(kind)")
    }
    world.advance(to: world.now + .seconds(5))
    let saved = try kinds.map { try #require(world.object($0, key($0)), "\($0)").json() }
    let snapshot = BackendFile.snapshot(of: try #require(world.etcdState(on: "master-1")))
    let everything = kinds.flatMap(world.objects)

    var reapplied = world
    for kind in kinds {
      let name = "\(kind.groupResource) \(key(kind).name)"
      var get = KubectlInvocation(
        ShellWords.split("get \(name) -o yaml"),
        context: KubectlContext().discovering(world.registry))
      reapplied.run(&get, for: .seconds(10))
      let documents = try ManifestReader.read(
        bytes: Array(get.output.utf8), file: name, registry: world.registry)
      var apply = KubectlInvocation.apply(documents)
      reapplied.run(&apply, for: .seconds(10))
      #expect(documents.count == 1 && apply.exitCode == 0, "\(name): \(apply.errorOutput)")
      #expect(reapplied.object(kind, key(kind))?.json()["spec"] == documents.first?.json["spec"])
    }

    func collect(_ world: inout World) throws {
      try send(.delete, .namespace, owner.key, nil, &world)
      world.advance(to: world.now + .seconds(30))
      // The garbage collector ignores events, as it does in a real cluster.
      #expect(kinds.filter { world.object($0, key($0)) != nil } == [.event])
      #expect(world.monitor.violations.isEmpty)
    }
    try collect(&world)

    // This cluster has never seen these kinds.
    try fresh.apply(
      .etcdRestore(
        EtcdRestore(
          host: "master-1", cluster: fresh.etcdInitialCluster, token: "restored",
          snapshot: snapshot, bump: 1_000_000)))
    for (kind, json) in zip(kinds, saved) { #expect(fresh.object(kind, key(kind))?.json() == json) }
    // So does everything that the cluster's own components wrote.
    for object in everything {
      #expect(fresh.object(object.kind, object.key)?.storedJSON() == object.storedJSON())
    }
    fresh.advance(to: fresh.now + .seconds(40))
    try collect(&fresh)
  }
}

private let signingRequest = Base64.encode(
  Array("-----BEGIN CERTIFICATE REQUEST-----\nQUJD\n-----END CERTIFICATE REQUEST-----\n".utf8))
