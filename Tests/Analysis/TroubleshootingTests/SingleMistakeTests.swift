import Branching
import TestSupport
import Testing

@testable import Troubleshooting

/// A server, its Service and a caller, with one mistake in one field.
private struct Cell: CustomStringConvertible {
  enum Mistake: CaseIterable {
    case label, port, key, name, storageClass, namespace, image, probe, request
  }
  enum Kind: String, CaseIterable {
    case pod = "Pod", deployment = "Deployment", replicaSet = "ReplicaSet", statefulSet =
      "StatefulSet"
    case daemonSet = "DaemonSet", job = "Job", cronJob = "CronJob"
  }
  enum Caller: CaseIterable { case pod, deployment, initContainer, job, cronJob }

  let mistake: Mistake
  let server: Kind
  let caller: Caller

  var description: String { "\(mistake) in a \(server) that a \(caller) calls" }

  /// The field, and its wrong and right values.
  var field: (name: String, wrong: String, right: String) { Self.field(mistake) }

  private static func field(_ mistake: Mistake) -> (name: String, wrong: String, right: String) {
    switch mistake {
    case .label: ("selector", "orderz", "orders")
    case .port: ("targetPort", "8080", "80")
    case .key: ("configMapKeyRef.key", "mdoe", "mode")
    case .name: ("configMapKeyRef.name", "setings", "settings")
    case .storageClass: ("storageClassName", "clouddisk", "cloud-disk")
    case .namespace: ("command", "orders.store", "orders.default")
    case .image: ("image", "ngnix", "nginx")
    case .probe: ("readinessProbe.httpGet.port", "8080", "80")
    case .request: ("requests.cpu", "100", "100m")
    }
  }

  private subscript(place: Mistake) -> String {
    place == mistake ? field.wrong : Self.field(place).right
  }

  private static func workload(_ kind: Kind, _ name: String, _ spec: String, extra: String = "")
    -> String
  {
    let labels = "labels: {app: \(name)}"
    let restart = [.job, .cronJob].contains(kind) ? "OnFailure" : "Always"
    let pod = "{restartPolicy: \(restart), terminationGracePeriodSeconds: 1, \(spec)}"
    let template = "template: {metadata: {\(labels)}, spec: \(pod)}"
    let (version, body) =
      switch kind {
      case .pod: ("v1", pod)
      case .job: ("batch/v1", "{backoffLimit: 20, \(template)}")
      case .cronJob:
        (
          "batch/v1",
          "{schedule: '* * * * *', concurrencyPolicy: Replace, jobTemplate: {spec: {\(template)}}}"
        )
      default: ("apps/v1", "{selector: {matchLabels: {app: \(name)}}, \(template), \(extra)}")
      }
    return
      "{apiVersion: \(version), kind: \(kind.rawValue), metadata: {name: \(name), \(labels)}, spec: \(body)}"
  }

  var lines: [String] {
    let claim =
      "spec: {accessModes: [ReadWriteOnce], storageClassName: \(self[.storageClass]), resources: {requests: {storage: 1Gi}}}"
    let hasClaim = mistake == .storageClass
    let hasTemplate = hasClaim && server == .statefulSet
    let placement = "nodeSelector: {kubernetes.io/hostname: worker-1}"
    let container = """
      name: main, image: \(self[.image]), resources: {requests: {cpu: '\(self[.request])'}}, \
      readinessProbe: {httpGet: {port: \(self[.probe])}, periodSeconds: 2}, \
      env: [{name: MODE, valueFrom: {configMapKeyRef: {name: \(self[.name]), key: \(self[.key])}}}], \
      volumeMounts: [{name: data, mountPath: /data}]
      """
    let volume =
      hasTemplate
      ? ""
      : "volumes: [{name: data, \(hasClaim ? "persistentVolumeClaim: {claimName: data}" : "emptyDir: {}")}]"
    let call = "wget -qO- -T 2 http://\(self[.namespace])"
    func busybox(_ script: String) -> String {
      "[{name: c\(script.count), image: busybox, command: [sh, -c, '\(script)']}]"
    }
    let loop = "containers: " + busybox("while true; do \(call); sleep 5; done")
    let client =
      switch caller {
      case .pod: Self.workload(.pod, "front", loop)
      case .deployment: Self.workload(.deployment, "front", loop)
      case .initContainer:
        Self.workload(
          .deployment, "front",
          "initContainers: \(busybox("until \(call); do sleep 2; done")), containers: \(busybox("sleep 1d"))"
        )
      case .job: Self.workload(.job, "front", "containers: " + busybox(call))
      case .cronJob: Self.workload(.cronJob, "front", "containers: " + busybox(call))
      }
    return ["create configmap settings --from-literal=mode=a"]
      + (hasClaim && !hasTemplate
        ? ["{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, \(claim)}"] : [])
      + [
        Self.workload(
          server, "orders", "\(placement), containers: [{\(container)}], \(volume)",
          extra: hasTemplate ? "volumeClaimTemplates: [{metadata: {name: data}, \(claim)}]" : ""),
        "{apiVersion: v1, kind: Service, metadata: {name: orders}, spec: {selector: {app: \(self[.label])}, ports: [{port: 80, targetPort: \(self[.port])}]}}",
        // A wrong repair could send the requests here.
        "create deployment blog --image=nginx", server == .cronJob ? ":sleep 75" : ":sleep 15",
        client, ":sleep 90",
      ]
  }
}

struct SingleMistakeTests {
  @Test(.enabled(if: Repository.playsLongTests))
  func whyNamesTheFieldAndItsEdit() throws {
    let all = Cell.Mistake.allCases.flatMap { mistake in
      Cell.Kind.allCases.map { Cell(mistake: mistake, server: $0, caller: .deployment) }
        + Cell.Caller.allCases.filter { $0 != .deployment }.map {
          Cell(mistake: mistake, server: .deployment, caller: $0)
        }
    }
    let cells = Repository.sweep(all, takingEvery: 10)
    for cell in cells {
      var timeline = Clusters.booted()[0]
      for line in cell.lines { try timeline.perform(line) }
      let diagnosis = timeline.whyCluster()
      let report = "\(cell):\n\(diagnosis.text)"
      #expect(!diagnosis.findings.isEmpty && diagnosis.text.contains(cell.field.name), "\(report)")
      let cures = diagnosis.findings.compactMap(\.repair)
      #expect(
        !cures.contains { ($0.repair.text + ($0.edit?.diff.joined() ?? "")).contains("blog") },
        "\(report)")
      let edits = cures.compactMap { $0.edit?.diff.last }
      #expect(
        edits.allSatisfy { $0.contains(cell.field.name) && $0.contains(cell.field.right) },
        "\(report)")
      #expect(!edits.isEmpty, "\(report)")
    }
  }
}
