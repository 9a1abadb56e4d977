import Basics
import ControllerRuntime
import KubeAPI
import Testing

@Suite struct StoreTests {
  private func pod(_ name: String, node: String, revision: Int64, owner: UInt64 = 0) -> APIObject {
    var pod = Pod(name: name, namespace: "default")
    pod.spec.nodeName = node
    pod.resourceVersion = revision
    if owner > 0 {
      pod.metadata.ownerReferences = [
        OwnerReference(
          apiVersion: "apps/v1", kind: "ReplicaSet", name: "rs", uid: UID(high: owner, low: 1),
          controller: true)
      ]
    }
    return pod.boxed
  }

  @Test func indicesFollowTheObjects() {
    var store = Store(indices: [.nodeName, .ownerUID])
    _ = store.put(pod("a", node: "", revision: 1, owner: 7))
    #expect(store.onNode("").count == 1)
    _ = store.put(pod("a", node: "worker-1", revision: 2, owner: 7))
    #expect(store.onNode("").isEmpty)
    #expect(store.onNode("worker-1").count == 1)
    #expect(store.owned(by: UID(high: 7, low: 1)).count == 1)
    _ = store.remove(ObjectKey(namespace: "default", name: "a"))
    #expect(store.onNode("worker-1").isEmpty)
    #expect(store.owned(by: UID(high: 7, low: 1)).isEmpty)
  }

  @Test func labelQueriesAgreeWithAWalkOfTheNamespace() {
    var prng = PRNG(seed: 1)
    func labels() -> StringMap {
      var labels = StringMap()
      for key in ["app", "tier", "zone"] where prng.index(below: 2) == 0 {
        labels[key] = ["", "a", "b"][prng.index(below: 3)]
      }
      return labels
    }
    var (pods, services) = (Store(), Store())
    var matches = 0
    for revision in 1...400 as ClosedRange<Int64> {
      let namespace = ["one", "two"][prng.index(below: 2)]
      var pod = Pod(name: "p\(prng.index(below: 8))", namespace: namespace)
      var service = Service(name: pod.metadata.name, namespace: namespace)
      (pod.resourceVersion, pod.metadata.labels) = (revision, labels())
      (service.resourceVersion, service.spec.selector) = (revision, labels())
      if prng.index(below: 5) == 0 {
        _ = (pods.remove(pod.key), services.remove(service.key))
      } else {
        _ = (pods.put(pod.boxed), services.put(service.boxed))
      }
      // The indices are first built over a store that already has objects.
      guard revision > 20 else { continue }
      var selector = LabelSelector(matchLabels: labels())
      if prng.index(below: 2) == 0 {
        selector.matchExpressions = [
          SelectorRequirement(
            key: "tier", operatorName: ["In", "NotIn"][prng.index(below: 2)],
            values: [["a"], ["a", "b"]][prng.index(below: 2)])
        ]
      }
      var (selected, selecting) = ([ObjectKey](), [ObjectKey]())
      pods.forEach(inNamespace: namespace) {
        if selector.matches($0.metadata.labels) { selected.append($0.key) }
      }
      services.forEach(inNamespace: namespace) {
        let wanted = $0.service?.spec.selector ?? StringMap()
        if !wanted.isEmpty, wanted.isSubset(of: pod.metadata.labels) { selecting.append($0.key) }
      }
      #expect(pods.objects(in: namespace, matching: selector).map(\.key) == selected)
      #expect(services.objects(selecting: pod).map(\.key) == selecting)
      matches += min(selected.count, selecting.count)
    }
    #expect(matches > 20)
  }

  @Test func anIndexOfKeysFollowsTheOwners() {
    let name = ObjectKey(namespace: "default", name: "a")
    var store = Store(indices: [.ownerOfKeys])
    _ = store.put(pod("a", node: "", revision: 1, owner: 7))
    _ = store.put(pod("a", node: "worker-1", revision: 2, owner: 7))
    #expect(store.keys(ownedBy: UID(high: 7, low: 1)) == [name])
    _ = store.put(pod("a", node: "worker-1", revision: 3, owner: 8))
    #expect(store.keys(ownedBy: UID(high: 7, low: 1)).isEmpty)
    #expect(store.keys(ownedBy: UID(high: 8, low: 1)) == [name])
    _ = store.remove(name)
    #expect(store.keys(ownedBy: UID(high: 8, low: 1)).isEmpty)
  }

  @Test func theSameRevisionIsNoNews() {
    var store = Store()
    #expect(store.put(pod("a", node: "", revision: 1)) != nil)
    #expect(store.put(pod("a", node: "", revision: 1)) == nil)
  }

  @Test func aNewListSaysWhatIsGone() {
    var store = Store()
    _ = store.put(pod("a", node: "", revision: 1))
    _ = store.put(pod("b", node: "", revision: 2))
    let deltas = store.replace([pod("b", node: "w", revision: 3), pod("c", node: "", revision: 4)])
    var words: [String] = []
    for delta in deltas {
      switch delta {
      case .added(let object): words.append("+" + object.metadata.name)
      case .updated(_, let new): words.append("~" + new.metadata.name)
      case .deleted(let object): words.append("-" + object.metadata.name)
      }
    }
    #expect(words == ["-a", "~b", "+c"])
  }
}
