import Basics
import ControllerRuntime
import Engine
import KubeAPI

/// Finds the components that still hold state from before the latest etcd restore.
package struct StaleCaches {
  private let world: World

  /// How many of the objects that a restore changed are compared with the caches.
  private static let sample: Int = 12

  package init(in world: World) { self.world = world }

  package var holders: [Process.Role] {
    // While etcd is split, a cache may be true to its own cluster.
    guard let restore = world.restores.last, let revision = world.store?.revision,
      world.etcdClusters.count <= 1
    else { return [] }
    // A restore that changed no object still leaves watchers waiting for a future revision.
    let nodes = world.masterHosts.prefix(1).map {
      ObjectReference(.node, ObjectKey(name: world.hosts[$0].name))
    }
    let step = restore.losses.count / Self.sample + 1
    let changed = stride(from: 0, to: restore.losses.count, by: step).map {
      restore.losses[$0].object
    }
    let remembersEndpoints = expectsLostEndpoints(restore) || refusesOlderEndpoints
    var stale: [Process.Role] = remembersEndpoints ? [.controllerManager] : []
    for subject in nodes + changed {
      let beliefs = world.beliefs(about: subject)
      // A recent write may still be on its way to a healthy cache.
      let isSettled = beliefs.truth.age ?? (world.now - world.lastWorkAt) > .seconds(2)
      for belief in beliefs.rows where belief.holder != .etcd && belief.seenRevision > 0 {
        let process = world.processes[belief.process]
        // The scheduler does not watch finished pods.
        if process.role == .scheduler, belief.object == nil { continue }
        if belief.seenRevision > revision || isSettled && !belief.isCurrent,
          !world.activeFaults.contains(where: { $0.concerns(world.hosts[process.host].name) })
        {
          stale.append(process.role)
        }
      }
    }
    return Process.Role.allCases.filter(stale.contains)
  }

  /// Whether the EndpointSlice controller has stopped at a slice that is older than it expects.
  private var refusesOlderEndpoints: Bool {
    // Its first retry mends a cache that only lags.
    world.now - world.lastWorkAt > .seconds(2)
      && ControllerWaits(world).of("endpointslice-controller").contains { wait in
        switch wait.reason {
        case .error(let error), .gaveUp(_, let error): Complaint.isOutdatedCache(error)
        default: false
        }
      }
  }

  /// The EndpointSlice controller remembers the generations it wrote, and refuses to act on older
  /// ones. A relist does not clear that memory; only a new leader does.
  private func expectsLostEndpoints(_ restore: RestoreReport) -> Bool {
    let key = ObjectKey(
      namespace: "kube-system", name: Process.Role.controllerManager.name)
    guard let acquired = world.object(.lease, key)?.lease?.spec.acquireTime,
      world.wallClock - acquired > world.now - restore.at
    else { return false }
    let managers = world.masterHosts.compactMap { world.process(.controllerManager, on: $0) }
    guard managers.contains(where: { $0.isAlive && $0.startedAt <= restore.at }) else {
      return false
    }
    return restore.losses.contains { loss in
      loss.kind == .changed && loss.object.kind == .endpointSlice
        && world.object(.endpointSlice, loss.object.key)?.resourceVersion ?? .max
          <= restore.revisionAfter
    }
  }
}
