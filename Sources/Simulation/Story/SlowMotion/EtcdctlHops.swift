import Basics
import Branching
import Engine
import Etcd
import KubeAPI

/// The hops of a write that goes straight to etcd: the call, Raft, and the answer.
struct EtcdctlHops {
  private typealias Hop = SlowMotion.Hop

  let replay: EtcdctlReplay
  /// The cluster as it is now.
  let present: World

  private var member: ProcessID { replay.call.process }
  private var name: String { replay.call.world.hostName(of: member) }

  var motion: SlowMotion? {
    var raft = RaftHops(ofEtcdctl: [replay.words, "write"])
    if !isRefusedAtOnce {
      for moment in replay.moments { raft.add(moment) }
    }
    var hops = [call] + raft.hops
    if let answer, replay.isCommitted || isRefusedAtOnce {
      hops.append(answer)
    } else {
      hops.append(raft.deadEnd(present: present) ?? deadEnd)
    }
    var motion = SlowMotion("Write: " + replay.words, hops.showing(raft.entry))
    motion?.staysInsideEtcd = true
    return motion
  }

  /// Whether the member has turned it down by itself, as it does when its database is full.
  private var isRefusedAtOnce: Bool {
    guard let error = replay.answer?.error, !replay.isCommitted else { return false }
    return ![.unavailable, .deadlineExceeded, .canceled].contains(error.code)
  }

  private var call: Hop {
    let sentence = "etcdctl asks the member \(name) to \(replay.words)."
    return Hop(.client, "sends " + replay.words, [sentence], by: member, in: replay.call.world)
      .remarking(["gets " + replay.words, replay.words, "gets a write"], at: member)
  }

  private var answer: Hop? {
    guard let (error, moment) = replay.answer else { return nil }
    if let error {
      let sentence = "etcdctl gets the error \(error.message)."
      return Hop(.response, error.message, [sentence], by: member, in: moment.world)
        .remarking(["answers with an error", "error"], at: member).failing()
    }
    let time = (moment.world.now - replay.call.world.now).brief
    let sentence = "\(name) applies the write, and answers etcdctl. All this has taken \(time)."
    return Hop(.response, "gets its answer", [sentence], by: member, in: moment.world)
      .remarking(["answers OK", "OK"], at: member)
  }

  private var deadEnd: Hop {
    let world = replay.call.world
    let process = world.processes[member]
    guard process.isRunning, !world.network.isIsolated(process.host) else {
      let sentence = "It goes no further: \(name) does not answer."
      return Hop(.forwarding, "does not answer", [sentence], by: member, in: world).failing()
    }
    let sentence = "It stops here: \(name) has no leader, and only a leader can take a write."
    return Hop(.forwarding, "has no leader", [sentence], by: member, in: world).failing()
  }
}
