import Basics
import Engine
import Etcd
import KubeAPI

/// A wait that is part of the story: something happens when it runs out.
package struct Wait: Sendable {
  package enum Kind: Sendable, Hashable {
    /// A silent node is marked NotReady.
    case heartbeat
    /// A pod's toleration runs out.
    case eviction
    /// A standby takes the Lease of a leader that is gone.
    case lease(Process.Role)
    /// An etcd member stands for election.
    case election
    case backOff
    /// A terminating pod is killed.
    case termination
  }

  package let kind: Kind
  /// The machine that waits, or on which the pod or the lost leader is.
  package let host: String
  package let pod: ObjectKey?
  package let due: Tick
  package let length: Span

  package func remaining(at now: Tick) -> Span { max(due - now, .zero) }

  /// Who acts when it runs out, and how.
  package var outcome: (actor: String, action: String) {
    switch kind {
    case .heartbeat: ("node-lifecycle", "will mark \(host) NotReady")
    case .eviction: ("taint-eviction", "will evict the pods of \(host)")
    case .lease(let role): (role.plainName, "can take over the Lease of \(host)")
    case .election: ("etcd", "on \(host) will ask for votes")
    case .backOff: ("kubelet", "will try \(pod?.name ?? "") again")
    case .termination: ("kubelet", "waits for \(pod?.name ?? "") to stop")
    }
  }
}

extension World {
  /// The waits that an observer would ask about, soonest first.
  package func waits(_ observation: Observation) -> [Wait] {
    var waits = electionWaits(observation) + podWaits(observation)
    // Without an API server or a quorum, no controller can act on what it waits for.
    if observation.hasQuorum,
      observation.control.contains(where: { $0.role == .apiServer && $0.isReady })
    {
      waits += nodeWaits(observation) + leaseWaits(observation)
    }
    return waits.sorted { $0.due < $1.due }
  }

  private func nodeWaits(_ observation: Observation) -> [Wait] {
    var waits: [Wait] = []
    var deadlines: [PendingItem]?
    for index in observation.nodes.indices where waits.count < 100 {
      guard
        !observation.nodes[index].isPowered || !observation.nodes[index].faults.isEmpty
          || !observation.nodes[index].taints.isEmpty
          || observation.nodes[index].heartbeatAge ?? .zero > .seconds(20)
      else { continue }
      let node = observation.nodes[index]
      if node.taints.contains(where: { $0.effect == "NoExecute" }) {
        let taints = node.taints.filter { $0.effect == "NoExecute" }.compactMap(\.timeAdded)
        let elapsed = taints.min().map { wallClock - $0 } ?? .zero
        for pod in observation.pods.pods(on: node.name, limit: 30)
        where !pod.isTerminating && !pod.key.isSystemComponent {
          guard let due = evictionDue(of: pod.key) else { continue }
          waits.append(
            Wait(
              kind: .eviction, host: node.name, pod: pod.key, due: due, length: due - now + elapsed)
          )
        }
      }
      guard node.ready == "True",
        !node.isPowered || !node.faults.isEmpty || node.heartbeatAge ?? .zero > .seconds(20)
      else { continue }
      deadlines =
        deadlines ?? pending(limit: 200, scanning: 0).filter { $0.topic == .grace && !$0.isRoutine }
      guard
        let item = deadlines?.first(where: {
          $0.subject == ObjectReference(.node, ObjectKey(name: node.name))
        })
      else { continue }
      waits.append(
        Wait(
          kind: .heartbeat, host: node.name, pod: nil, due: item.due,
          length: item.due - now + (node.heartbeatAge ?? .zero)))
    }
    return waits
  }

  private func leaseWaits(_ observation: Observation) -> [Wait] {
    [Process.Role.controllerManager, .scheduler].compactMap { role in
      let processes = observation.control.filter { $0.role == role && $0.state == .running }
      guard !processes.isEmpty, !processes.contains(where: \.isLeader),
        let holder = observation.leases.first(where: { $0.lease == role.name }),
        !holder.holder.isEmpty,
        let seconds = object(.lease, ObjectKey(namespace: "kube-system", name: role.name))?
          .json()["spec"]?["leaseDurationSeconds"]?.integerValue
      else { return nil }
      let length = Span.seconds(Int(min(max(seconds, 1), 86_400)))
      return Wait(
        kind: .lease(role), host: holder.holderHost, pod: nil,
        due: now + max(length - holder.renewAge, .zero), length: length)
    }
  }

  private func electionWaits(_ observation: Observation) -> [Wait] {
    let running = observation.members.filter { $0.state == .running && $0.isReachable }
    guard running.count >= observation.quorum, !running.contains(where: { $0.role == .leader })
    else { return [] }
    let tick = RaftTiming(spec).heartbeat
    return observation.members.enumerated().compactMap { index, member in
      guard member.isReachable, let view = etcdView(at: index), !view.isLearner else { return nil }
      let left = max(view.randomizedElectionTimeout - view.electionElapsed - 1, 0)
      return Wait(
        kind: .election, host: member.name, pod: nil,
        due: (nextRaftTick(of: member.process) ?? now) + tick * left,
        length: tick * max(view.randomizedElectionTimeout, 1))
    }
  }

  private func podWaits(_ observation: Observation) -> [Wait] {
    guard observation.pods.userCount <= ClusterPicture.tileLimit,
      observation.pods.readyCount < observation.pods.userCount
        || observation.pods.userTally.byStatus.contains(where: { $0.status == "Terminating" })
    else { return [] }
    var timers: [PendingItem]?
    return observation.pods.userPods.compactMap { pod in
      guard pod.isTerminating || pod.summary.status.hasSuffix("BackOff"),
        let node = observation.nodes.place(of: pod.node).map({ observation.nodes[$0] }),
        // A kubelet that is cut off has not heard of a deletion.
        node.isPowered, !pod.isTerminating || node.ready == "True"
      else { return nil }
      if let metadata = object(.pod, pod.key)?.metadata, let end = metadata.deletionTimestamp {
        guard end > wallClock, let seconds = metadata.deletionGracePeriodSeconds else { return nil }
        return Wait(
          kind: .termination, host: pod.node, pod: pod.key, due: now + (end - wallClock),
          length: .seconds(Int(min(seconds, 1 << 31))))
      }
      timers = timers ?? pending(limit: 200, scanning: 5_000).filter { $0.topic == .backoff }
      guard let due = timers?.first(where: { $0.subject == ObjectReference(.pod, pod.key) })?.due
      else { return nil }
      // The kubelet's back-off doubles from 10 seconds to 5 minutes.
      let length =
        [10, 20, 40, 80, 160, 300].map(Span.seconds).first { $0 >= due - now } ?? due - now
      return Wait(kind: .backOff, host: pod.node, pod: pod.key, due: due, length: length)
    }
  }
}
