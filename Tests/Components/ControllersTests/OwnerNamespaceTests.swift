import Basics
import KubeAPI
import Testing

@testable import Controllers

@Suite struct OwnerNamespaceTests {
  private var cluster: TestCluster = TestCluster()
  private var owner: OwnerReference
  private var warnings: [String] { cluster.events("OwnerRefInvalidNamespace") }

  init() throws {
    cluster.create(Service(name: "owner", namespace: "default"))
    owner = .controller(of: try #require(cluster.api.list(.service).first))
    cluster.run(.seconds(5))
  }

  private mutating func add(_ object: some Resource, ownedBy owners: OwnerReference...) {
    var dependent = object
    dependent.metadata.ownerReferences = owners
    cluster.create(dependent)
    cluster.run(.seconds(2))
  }

  private func warning(in namespace: String) -> String {
    "ownerRef [v1/Service, namespace: \(namespace), name: owner, uid: \(owner.uid.text)] "
      + "does not exist in namespace \"\(namespace)\""
  }

  @Test(arguments: [true, false]) mutating func aDependentElsewhereIsDeleted(ownerExists: Bool) {
    if !ownerExists { owner.uid.low ^= 1 }
    add(Service(name: "child", namespace: "kube-system"), ownedBy: owner)
    #expect(cluster.api.list(.service).map(\.key.name) == ["owner"])
    #expect(warnings == (ownerExists ? [warning(in: "kube-system")] : []))
  }

  @Test mutating func aClusterScopedDependentOutlivesItsOwner() {
    add(Node(name: "child"), ownedBy: owner)
    #expect(warnings == [warning(in: "")])
    cluster.delete(.service, "default", "owner")
    cluster.run(.seconds(2))
    #expect(cluster.api.list(.node).count == 1)
  }

  @Test mutating func aWrongReferenceDoesNotHarmOtherDependents() {
    add(Service(name: "stray", namespace: "kube-system"), ownedBy: owner)
    let gone = OwnerReference(apiVersion: "v1", kind: "Pod", name: "a", uid: UID(high: 1, low: 1))
    add(Service(name: "child", namespace: "default"), ownedBy: owner, gone)
    #expect(cluster.api.list(.service).map(\.key.name) == ["child", "owner"])
  }
}
