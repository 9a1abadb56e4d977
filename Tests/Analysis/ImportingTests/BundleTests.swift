import Foundation
import Testing

struct BundleTests {
  private static let cluster = """
    {apiVersion: v1, kind: Node, metadata: {name: n1}, status: {allocatable: {cpu: "4", memory: 8Gi, pods: "110"}}}
    ---
    apiVersion: extensions/v1beta1
    kind: Deployment
    metadata: {name: gate, namespace: default}
    spec: {replicas: 2, selector: {matchLabels: {app: gate}},
      template: {metadata: {labels: {app: gate}}, spec: {containers: [{name: main, image: nginx}]}}}
    ---
    {apiVersion: v1, kind: Service, metadata: {name: gate, namespace: default}, spec: {selector: {app: gate}, ports: [{port: 443}]}}
    ---
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata: {name: gate}
    webhooks:
      - name: gate.example.com
        clientConfig: {caBundle: Q0FOQVJZ, service: {namespace: default, name: gate, path: /CANARY}}
        rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
      - {name: outside.example.com, clientConfig: {url: "https://CANARY.example"}}
    """
    + ["True", "False"].map {
      """

      ---
      {apiVersion: v1, kind: Pod, metadata: {name: gate-\($0.lowercased()), namespace: default, labels: {app: gate}},
        spec: {nodeName: n1, containers: [{name: main, image: nginx}]}, status: {conditions: [{type: Ready, status: "\($0)"}]}}
      """
    }.joined()

  @Test func otherFilesAreSkippedAndWebhooksAndReadinessAreKept() throws {
    let imported = try Imported([
      "all.yaml": Data(("---\n" + Self.cluster + "\n").utf8),
      "version.json": Data(#"{"major": "1"}"#.utf8),
      "errors.json": Data(#"["could not list"]"#.utf8),
    ])
    #expect(imported.report.contains("Files without Kubernetes objects: errors.json, version.json"))
    #expect(
      imported.report.contains("1 Deployment") && imported.report.contains("outside.example.com"))
    #expect(
      imported.text.contains("gate.example.com") && !imported.text.contains(/CANARY|Q0FOQVJZ/))
    #expect(imported.text.matches(of: /not-ready-in-dump/).count == 1)
    #expect(try imported.scenario().steps.count == 1)
  }
}
