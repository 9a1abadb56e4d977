import Basics
import KubeAPI
import Testing

@testable import Controllers

@Suite struct OwnershipTests {
  private func cluster() -> TestCluster {
    var cluster = TestCluster()
    cluster.addNode("worker-1")
    cluster.addNode("worker-2")
    cluster.run(.seconds(5))
    cluster.create(makeDeployment("web", replicas: 3))
    #expect(
      cluster.run(until: .seconds(30)) { $0.deployment("web")?.status.availableReplicas == 3 })
    cluster.run(.seconds(2))
    return cluster
  }

  @Test func backgroundDeletionFollowsTheChain() {
    var cluster = cluster()
    cluster.delete(.deployment, "default", "web", policy: "Background")
    #expect(cluster.deployment("web") == nil)
    #expect(cluster.api.all(ReplicaSet.self).count == 1)
    #expect(
      cluster.run(until: .seconds(10)) {
        $0.pods().isEmpty && $0.api.all(ReplicaSet.self).isEmpty
      })
    #expect(cluster.said("deletes replicaset web-"))
    #expect(cluster.said("Deployment web is gone"))
  }

  @Test func foregroundDeletionGoesBottomUp() {
    var cluster = cluster()
    cluster.stopDelay = .seconds(10)
    cluster.delete(.deployment, "default", "web", policy: "Foreground")
    cluster.run(.seconds(5))
    #expect(cluster.said("is being deleted (Foreground)") && !cluster.said("(Background)"))
    // The pods are terminating, and both owners wait for them.
    #expect(cluster.pods().allSatisfy { $0.metadata.deletionTimestamp != nil })
    #expect(cluster.deployment("web")?.metadata.finalizers == ["foregroundDeletion"])
    #expect(
      cluster.api.all(ReplicaSet.self).map(\.metadata.finalizers) == [["foregroundDeletion"]])
    cluster.invariant = { cluster in
      if !cluster.pods().isEmpty {
        #expect(cluster.api.all(ReplicaSet.self).count == 1)
        #expect(cluster.deployment("web") != nil)
      }
    }
    #expect(cluster.run(until: .seconds(30)) { $0.deployment("web") == nil })
    #expect(cluster.api.all(ReplicaSet.self).isEmpty && cluster.pods().isEmpty)
  }

  @Test func orphansAreAdoptedByTheNextOwner() throws {
    var cluster = cluster()
    let pods = Set(cluster.pods().map(\.metadata.name))
    cluster.delete(.deployment, "default", "web", policy: "Orphan")
    #expect(cluster.run(until: .seconds(5)) { $0.deployment("web") == nil })
    let orphan = try #require(cluster.api.all(ReplicaSet.self).first)
    #expect(orphan.metadata.ownerReferences.isEmpty)
    #expect(Set(cluster.pods().map(\.metadata.name)) == pods)
    cluster.create(makeDeployment("web", replicas: 3))
    cluster.run(.seconds(10))
    let adopted = try #require(cluster.api.all(ReplicaSet.self).first)
    #expect(adopted.metadata.name == orphan.metadata.name)
    #expect(adopted.metadata.controller?.name == "web")
    #expect(Set(cluster.pods().map(\.metadata.name)) == pods)
  }

  @Test func aDependentWithAnotherOwnerStays() {
    var cluster = cluster()
    var keeper = ConfigMap(name: "keeper", namespace: "default")
    keeper.data["a"] = "b"
    cluster.create(keeper)
    cluster.create(ConfigMap(name: "gone", namespace: "default"))
    func owner(_ name: String) -> OwnerReference {
      let uid = cluster.api.get(
        ObjectKey(namespace: "default", name: name), as: ConfigMap.self)?.metadata.uid
      return OwnerReference(apiVersion: "v1", kind: "ConfigMap", name: name, uid: uid ?? .none)
    }
    var child = ConfigMap(name: "child", namespace: "default")
    child.metadata.ownerReferences = [owner("keeper"), owner("gone")]
    cluster.create(child)
    cluster.run(.seconds(1))
    cluster.delete(.configMap, "default", "gone")
    cluster.run(.seconds(5))
    let left = cluster.api.get(
      ObjectKey(namespace: "default", name: "child"), as: ConfigMap.self)
    #expect(left?.metadata.ownerReferences.map(\.name) == ["keeper"])
    cluster.delete(.configMap, "default", "keeper")
    cluster.run(.seconds(5))
    #expect(
      cluster.api.get(ObjectKey(namespace: "default", name: "child"), as: ConfigMap.self) == nil)
  }

  @Test func anObjectWhoseOwnerNeverWasGoes() {
    var cluster = cluster()
    var child = ConfigMap(name: "child", namespace: "default")
    child.metadata.ownerReferences = [
      OwnerReference(
        apiVersion: "v1", kind: "ConfigMap", name: "nobody", uid: UID(high: 1, low: 2))
    ]
    cluster.create(child)
    cluster.run(.seconds(2))
    #expect(
      cluster.api.get(ObjectKey(namespace: "default", name: "child"), as: ConfigMap.self) == nil)
  }

  /// A cluster-scoped object cannot have a namespaced owner, so the garbage collector ignores the
  /// reference.
  @Test func aNodeOutlivesTheConfigMapItNames() {
    var cluster = cluster()
    cluster.change(ObjectKey(name: "worker-1")) { (node: inout Node) in
      node.metadata.ownerReferences = [
        OwnerReference(
          apiVersion: "v1", kind: "ConfigMap", name: "nobody", uid: UID(high: 1, low: 2))
      ]
    }
    cluster.run(.seconds(5))
    #expect(cluster.api.get(ObjectKey(name: "worker-1"), as: Node.self) != nil)
  }

  @Test func podsOfADeletedNodeAreGivenUp() {
    var cluster = cluster()
    cluster.alive.remove("worker-2")
    cluster.delete(.node, "", "worker-2")
    #expect(
      cluster.run(until: .seconds(90)) { cluster in
        cluster.pods().count == 3 && cluster.pods().allSatisfy { $0.spec.nodeName == "worker-1" }
      })
    #expect(cluster.now.seconds > 45)
    #expect(cluster.said("its node does not exist"))
  }

  @Test func outOfServiceFreesTerminatingPods() {
    var cluster = cluster()
    cluster.alive.remove("worker-2")
    cluster.run(.seconds(370))
    #expect(!cluster.pods().filter { $0.spec.nodeName == "worker-2" }.isEmpty)
    cluster.change(ObjectKey(name: "worker-2")) { (node: inout Node) in
      node.spec.taints.append(Taint(key: Taint.outOfService, value: "x", effect: "NoExecute"))
    }
    cluster.run(.seconds(25))
    #expect(cluster.pods().filter { $0.spec.nodeName == "worker-2" }.isEmpty)
    #expect(cluster.pods().count == 3)
  }

  @Test func namespaceGoesPodsFirst() throws {
    var cluster = cluster()
    cluster.create(Namespace(name: "shop"))
    cluster.run(.seconds(1))
    // The objects that every namespace gets by default.
    #expect(
      cluster.api.get(
        ObjectKey(namespace: "shop", name: "default"), as: ServiceAccount.self) != nil)
    let certificate = cluster.api.get(
      ObjectKey(namespace: "shop", name: "kube-root-ca.crt"), as: ConfigMap.self)
    #expect(certificate?.data["ca.crt"]?.hasPrefix("-----BEGIN CERTIFICATE-----") == true)

    var deployment = makeDeployment("web", replicas: 2)
    deployment.metadata.namespace = "shop"
    deployment.spec.template.spec.terminationGracePeriodSeconds = 30
    cluster.create(deployment)
    cluster.run(.seconds(10))
    cluster.stopDelay = .seconds(3)
    let created = cluster.api.counts["create pods"] ?? 0
    cluster.delete(.namespace, "", "shop")
    let deleted = cluster.now
    cluster.run(.seconds(4))
    #expect(cluster.api.all(Pod.self).filter { $0.metadata.namespace == "shop" }.count == 2)
    cluster.run(.seconds(2))
    // The pods terminate; nothing else is touched yet.
    #expect(
      cluster.api.all(Deployment.self).contains { $0.metadata.namespace == "shop" })
    #expect(
      cluster.run(until: .seconds(60)) {
        $0.api.get(ObjectKey(name: "shop"), as: Namespace.self) == nil
      })
    // Deletion starts after 5 s, and finishes at the first retry after the pods are gone.
    let seconds = (cluster.now - deleted).seconds
    #expect(seconds >= 8 && seconds <= 25)
    // The ReplicaSet tried to replace both pods only once, because its expectations still count the
    // rejected creations.
    #expect(cluster.api.counts["create pods"] == created + 2)
    for kind in ResourceKind.essential where kind.isNamespaced {
      #expect(!cluster.api.list(kind).contains { $0.metadata.namespace == "shop" })
    }
  }

  @Test func podsThatStayShowInTheConditions() throws {
    var cluster = cluster()
    cluster.create(Namespace(name: "shop"))
    var deployment = makeDeployment("web", replicas: 1)
    deployment.metadata.namespace = "shop"
    cluster.create(deployment)
    cluster.run(.seconds(5))
    for name in ["worker-1", "worker-2"] { cluster.alive.remove(name) }
    cluster.delete(.namespace, "", "shop")
    cluster.run(.seconds(8))
    let shop = try #require(cluster.api.get(ObjectKey(name: "shop"), as: Namespace.self))
    #expect(
      shop.status.conditions["NamespaceDeletionContentFailure"]?.message
        == "Failed to delete all resource types, 1 remaining: unexpected items still remain in "
        + "namespace: shop for gvr: /v1, Resource=pods")
  }

  @Test func stuckFinalizersShowInTheConditions() throws {
    var cluster = cluster()
    cluster.create(Namespace(name: "stuck"))
    var map = ConfigMap(name: "held", namespace: "stuck")
    map.metadata.finalizers = ["example.com/hold"]
    cluster.create(map)
    cluster.run(.seconds(1))
    cluster.delete(.namespace, "", "stuck")
    cluster.run(.seconds(10))
    let namespace = try #require(cluster.api.get(ObjectKey(name: "stuck"), as: Namespace.self))
    let remaining = try #require(namespace.status.conditions["NamespaceFinalizersRemaining"])
    #expect(remaining.status == "True")
    #expect(
      remaining.message
        == "Some content in the namespace has finalizers remaining: "
        + "example.com/hold in 1 resource instances"
    )
    #expect(
      namespace.status.conditions["NamespaceContentRemaining"]?.message
        == "Some resources are remaining: configmaps. has 1 resource instances")
    cluster.change(ObjectKey(namespace: "stuck", name: "held")) { (map: inout ConfigMap) in
      map.metadata.finalizers = []
    }
    let held = try #require(
      cluster.api.get(ObjectKey(namespace: "stuck", name: "held"), as: ConfigMap.self))
    cluster.api.remove(held.boxed)
    #expect(
      cluster.run(until: .seconds(30)) {
        $0.api.get(ObjectKey(name: "stuck"), as: Namespace.self) == nil
      })
  }

  @Test func furnitureComesBackAtOnce() {
    var cluster = cluster()
    cluster.delete(.serviceAccount, "default", "default")
    cluster.change(ObjectKey(namespace: "default", name: "kube-root-ca.crt")) {
      (map: inout ConfigMap) in map.data["ca.crt"] = "forged"
    }
    cluster.run(.milliseconds(50))
    #expect(
      cluster.api.get(ObjectKey(namespace: "default", name: "default"), as: ServiceAccount.self)
        != nil)
    let map = cluster.api.get(
      ObjectKey(namespace: "default", name: "kube-root-ca.crt"), as: ConfigMap.self)
    #expect(map?.data["ca.crt"]?.hasPrefix("-----BEGIN") == true)
  }

  @Test func tokenSecretsAreFilledAndGoWithTheAccount() throws {
    var cluster = cluster()
    var secret = Secret(name: "robot", namespace: "default")
    secret.type = TokensController.secretType
    secret.metadata.annotations[TokensController.accountName] = "default"
    cluster.create(secret)
    cluster.run(.seconds(1))
    let key = ObjectKey(namespace: "default", name: "robot")
    let account = try #require(
      cluster.api.get(ObjectKey(namespace: "default", name: "default"), as: ServiceAccount.self))
    let claims = TokenClaims(secret: "robot", of: account.key, accountUID: account.metadata.uid)
    let token = Base64.encode(claims.token(key: 0).utf8)
    #expect(cluster.api.get(key, as: Secret.self)?.data["token"] == token)
    cluster.delete(.serviceAccount, "default", "default")
    cluster.run(.seconds(1))
    // The recreated account has the same name but a new UID, so the old token secret is deleted.
    #expect(cluster.api.get(key, as: Secret.self) == nil)
  }

  @Test func nodesGetAddressesOfTheirOwn() {
    var cluster = TestCluster()
    for at in 1...5 { cluster.addNode("worker-\(at)") }
    cluster.run(.seconds(5))
    let blocks = cluster.api.all(Node.self).map(\.spec.podCIDR)
    #expect(Set(blocks) == Set((0..<5).map { "10.244.\($0).0/24" }))
    #expect(
      cluster.api.all(Node.self).compactMap { $0.metadata.annotations[TTLController.annotation] }
        == ["0", "0", "0", "0", "0"])
    // Patches do not collide with the writes of other controllers.
    #expect(!cluster.said("node-ipam-controller fails to reconcile"))
    cluster.alive.remove("worker-3")
    cluster.delete(.node, "", "worker-3")
    cluster.addNode("worker-6")
    cluster.run(.seconds(5))
    #expect(
      cluster.api.get(ObjectKey(name: "worker-6"), as: Node.self)?.spec.podCIDR == "10.244.5.0/24")
    #expect(CIDR("10.244.0.0/16")?.text == "10.244.0.0/16")
    #expect(CIDR("10.244.0/16") == nil && CIDR("10.244.0.0/33") == nil)
  }
}
