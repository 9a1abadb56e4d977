import Basics

extension World {
  /// A digest of the whole state and of the order of all deliveries. Runs with the same
  /// specification, seed and inputs have the same digest, in any process on any machine.
  public func digest() -> Digest {
    var digest = rolling
    digest.combine(now)
    digest.combine(events)
    digest.combine(wheel.count)
    if faultState.hasHeldMessages { digest.combine(faultState.heldMessages.count) }
    network.digest(into: &digest)
    loadBalancer.digest(into: &digest)
    for load in loads { digest.combine(load.rate) }
    for role in playedRoles { digest.combine(role.rawValue.utf8.count) }
    if spec.takesTurns { turns.digest(into: &digest) }
    for host in hosts {
      digest.combine(host.isPowered)
      host.clock.digest(into: &digest)
    }
    for process in processes {
      digest.combine(UInt64(process.state.rawValue))
      digest.combine(UInt64(process.incarnation))
    }
    for pool in etcd.pools { pool.digest(into: &digest) }
    for member in etcd.members { member.digest(into: &digest) }
    for server in apiServers { server.digest(into: &digest) }
    for scheduler in schedulers { scheduler.digest(into: &digest) }
    for manager in controllerManagers { manager.digest(into: &digest) }
    for manager in cloudControllerManagers { manager.digest(into: &digest) }
    for kubelet in kubelets { kubelet.digest(into: &digest) }
    for runtime in runtimes { runtime.digest(into: &digest) }
    for proxy in proxies { proxy.digest(into: &digest) }
    for host in nodes.sortedKeys {
      digest.combine(nodes[host]?.seenVersion ?? 0)
      nodes[host]?.shells?.digest(into: &digest)
    }
    digest.combine(trace.total - undigestedRecords)
    return digest
  }
}
