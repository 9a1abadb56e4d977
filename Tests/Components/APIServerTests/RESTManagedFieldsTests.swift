import Basics
import KubeAPI
import KubeREST
import Testing

struct RESTManagedFieldsTests {
  private var server = Harness.ready()
  private let web = "/apis/apps~/deployments/web"

  private mutating func apply(_ fields: String, _ query: String = "") -> RESTResponse {
    server.http(
      "PATCH \(web)?fieldManager=helm" + query, "apiVersion: apps/v1\nkind: Deployment\n" + fields,
      as: ContentType.apply)
  }

  private func managers(_ response: RESTResponse) -> [String] {
    response["metadata.managedFields"]?.members.map { $0.string("manager") } ?? []
  }

  @Test mutating func anApplyConflictsWithUpdatesAndWithComponents() {
    server.http(RESTRequest.protobufCreations[0])
    #expect(
      apply("spec: {replicas: 2}").failure?.message.hasSuffix(
        #""tester" using apps/v1: .spec.replicas"#) == true)
    #expect(managers(apply("spec: {replicas: 2}", "&force=true")) == ["helm", "tester"])
    var scale = APIRequest(.update, .deployment, namespace: "default", name: "web")
    scale.subresource = .scale
    scale.user = "system:kube-controller-manager"
    scale.body = .scale(replicas: 5, resourceVersion: 0)
    _ = server.ask(scale)
    #expect(
      apply("spec: {replicas: 2}").failure?.message.contains(
        #""kube-controller-manager" with subresource "scale""#) == true)
    #expect(apply("spec: {replicas: 5}").status == 200)
    #expect(apply("metadata: {labels: {a: b}}")["spec.replicas"] == .integer(5))
    // An empty `labels:` key, as charts often render it, removes only this manager's labels.
    #expect(apply("metadata: {labels: }")["metadata.labels"]?.text() == #"{"app":"web"}"#)
  }

  @Test mutating func componentsStoreNoEntriesButClientsSeeThem() {
    var owned = pod("web", labels: ["app": "web"])
    owned.metadata.ownerReferences = [
      .init(
        apiVersion: "apps/v1", kind: "ReplicaSet", name: "web", uid: UID(high: 1, low: 1),
        controller: true)
    ]
    server.create(owned)
    #expect(server.bind("web", to: "worker").object?.metadata.carried.isEmpty == true)
    let read = server.http("GET /api~/pods/web")
    #expect(managers(read) == ["kube-controller-manager", "kubelet"])
    server.advance(.seconds(2))
    #expect(server.http("PUT /api~/pods/web", read.text).json == read.json)
    let relabel = "{apiVersion: v1, kind: Pod, metadata: {labels: {app: x}}}"
    #expect(
      server.http("PATCH /api~/pods/web?fieldManager=a", relabel, as: ContentType.apply).status
        == 409)
  }

  @Test mutating func oldUpdatersAreMerged() {
    server.http(RESTRequest.protobufCreations[0])
    for index in 0..<15 {
      server.http(
        "PATCH \(web)?fieldManager=m\(index)", #"{"metadata":{"labels":{"l\#(index)":""}}}"#,
        as: ContentType.merge)
    }
    let names = managers(server.http("GET " + web))
    #expect(names.count == 10 && names.contains("ancient-changes"))
  }
}
