import KubeAPI

// Informers that start and stop while the process runs.
//
// A real controller manager keeps a watch open on every resource. Most never have an object, so here
// a built-in kind's informer starts only once the kind is in use, and until then counts as synced
// and empty. A custom kind's informer lives as long as its definition.
extension ControllerHost {
  mutating func discoverKindsInUse() {
    for kind in kindsInUse[kindsSeen...] {
      activateControllers(of: kind)
      startInformer(kind)
    }
    // A newly active controller may read a kind that no other needed.
    for kind in kindsInUse where context.informerOfKind[kind] < 0 { startInformer(kind) }
    kindsSeen = kindsInUse.count
  }

  mutating func definitionChanged(_ delta: Delta) {
    let name: String = delta.object.key.name
    let before: ResourceKind? = context.registry.customKinds.first { $0.groupResource == name }
    if case .deleted = delta {
      // The definition's objects were deleted first, but their watch may lag behind this one.
      if let before, context.informerOfKind[before] >= 0,
        delta.object.metadata.deletionTimestamp != nil
      {
        let gone: [APIObject] = context[before].objects.map { $0.1 }
        deliver(before, gone.filter { $0.metadata.finalizers.isEmpty }.map(Delta.deleted))
      }
      context.registry.unregister(name)
    } else {
      context.registry.register(delta.object)
    }
    let after: ResourceKind? = context.registry.customKinds.first { $0.groupResource == name }
    guard before?.version != after?.version else { return }
    if let before { base.cancel(informerRequests[before], into: &context.effects) }
    if let after { startInformer(after) } else if let before { stopInformer(before) }
  }

  /// False if the informer at this index was stopped.
  func isActive(informer index: Int) -> Bool {
    context.informerOfKind[context.informers[index].kind] == index
  }

  private mutating func startInformer(_ kind: ResourceKind) {
    let watchers: [Int] = controllers.indices.filter {
      controllers[$0].watchesDiscoveredKinds || controllers[$0].watches.contains(kind)
    }
    let waiting: [Int] = controllers.indices.filter {
      (controllers[$0].watches + controllers[$0].reads).contains(kind)
    }
    guard !watchers.isEmpty || !waiting.isEmpty else { return }
    interested[kind] = watchers
    for lane in waiting where !context.lanes[lane].isStarted {
      context.lanes[lane].needs.append(kind)
    }
    if context.informerOfKind[kind] < 0 { addInformer(kind) }
    context.discoveredKinds = (context.discoveredKinds.filter { $0 != kind } + [kind]).sorted()
    let index: Int = context.informerOfKind[kind]
    context.informers[index].restart(as: kind)
    if let (request, call) = context.informers[index].nextRequest() {
      sendInformer(index, request, call)
    }
  }

  private mutating func addInformer(_ kind: ResourceKind) {
    let informer: Informer = Informer(
      kind, indices: config.indices.first { $0.0 == kind }?.1 ?? [.ownerUID])
    let free: Int? = context.informers.indices.first { !isActive(informer: $0) }
    context.informerOfKind[kind] = free ?? context.informers.count
    if let free { context.informers[free] = informer } else { context.informers.append(informer) }
  }

  private mutating func stopInformer(_ kind: ResourceKind) {
    let index: Int = context.informerOfKind[kind]
    guard index >= 0 else { return }
    context.informers[index] = Informer(kind)
    context.informerOfKind[kind] = -1
    context.discoveredKinds.removeAll { $0 == kind }
  }
}
