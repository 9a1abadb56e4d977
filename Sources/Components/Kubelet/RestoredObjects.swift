import KubeAPI

// The kubelet keeps the newest revision that it has seen of its node and of each pod, from a watch or
// from a response. An etcd restore brings back older revisions, which must then replace those. A list
// shows this: it has an older object than one from a revision that the informer has passed.
extension KubeletWork {
  mutating func takeRestoredPods(upTo revision: Int64, _ step: inout Step) {
    for (_, listed) in pods.store.objects {
      guard
        let number = numbers[listed.metadata.uid] ?? listed.pod?.staticUID.flatMap({ numbers[$0] }),
        let held = workers[number]?.wrappedValue.object.resourceVersion,
        listed.resourceVersion < held, held <= revision
      else { continue }
      update(number, &step) { kubelet, worker, step in
        worker.replace(with: listed)
        kubelet.compareStatus(&worker, &step)
      }
    }
  }

  mutating func takeRestoredNode(upTo revision: Int64) {
    guard let listed = nodes.store[ObjectKey(name: config.nodeName)]?.node,
      let held = node.object?.resourceVersion, listed.resourceVersion < held, held <= revision
    else { return }
    node.object = listed
  }
}
