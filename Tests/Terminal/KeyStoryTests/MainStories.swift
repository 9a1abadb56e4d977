import Engine
import Inspection

@testable import Dashboard

/// The twenty stories that a class is most likely to see.
enum MainStories {
  static let names = all(Cast(active: "", etcdLeader: "", worker: "")).map(\.title)

  static func story(_ name: String, seed: UInt64) -> KeyStory? {
    guard
      let cluster = all(Cast(active: "", etcdLeader: "", worker: "")).first(where: {
        $0.title == name
      })?.cluster
    else { return nil }
    return all(Cast(Console.atRest(Console.Start(cluster: cluster, seed: seed)))).first {
      $0.title == name
    }
  }

  private static func all(_ cast: Cast) -> [KeyStory] {
    let twoMasters = KeyStory.Move.together([
      .keysOn(machine: "master-1", "f"), .keysOn(machine: "master-2", "f"),
    ])
    let onSSD = #"{"spec":{"nodeSelector":{"disk":"ssd"}}}"#
    return [
      KeyStory(title: "opening", isOpening: true, moves: [.watch], repair: []),
      KeyStory(title: "scale", moves: [.keys(")")], repair: [.keys("(")]),
      KeyStory(
        title: "rollout", moves: [.line("set image deployment/web nginx=nginx:1.28")], repair: []),
      KeyStory(title: "bad-image", moves: [.keys("down down F i")]),
      KeyStory(title: "crashed-pod", moves: [.keys("down down f")], repair: []),

      KeyStory(
        title: "worker-power", moves: [.keysOn(machine: cast.worker, "f")], repair: [.keys("f")]),
      KeyStory(title: "worker-isolated", moves: [.keysOn(machine: cast.worker, "F c")]),
      KeyStory(title: "worker-drained", moves: [.keysOn(machine: cast.worker, "F D")]),
      KeyStory(title: "kubelet-stopped", moves: [.keysOn(machine: cast.worker, "F 2 h")]),
      KeyStory(title: "instance-terminated", moves: [.keysOn(machine: cast.worker, "F X")]),

      KeyStory(title: "active-master-power", moves: [.keysOn(machine: cast.active, "f")]),
      KeyStory(title: "etcd-leader-power", moves: [.keysOn(machine: cast.etcdLeader, "f")]),
      KeyStory(title: "two-masters", moves: [twoMasters, .keys(")")]),
      KeyStory(title: "etcd-leader-isolated", moves: [.keysOn(machine: cast.etcdLeader, "F c")]),
      KeyStory(
        title: "no-scheduler", moves: [.line("fail process/masters/kube-scheduler"), .keys(")")]),

      KeyStory(
        title: "only-master", cluster: .oneMaster, moves: [.keysOn(machine: "master-1", "f")]),
      KeyStory(
        title: "external-member", cluster: .externalEtcd,
        moves: [.menu(.host(cast.etcdLeader), "o")]),
      KeyStory(title: "external-two-masters", cluster: .externalEtcd, moves: [twoMasters]),
      KeyStory(
        title: "snapshot",
        moves: [
          .together([
            .line("etcdctl --endpoints=127.0.0.1:2379 snapshot save backup.db"),
            .line("delete deployment cache"),
          ])
        ],
        repair: [
          .together([
            .line("etcdutl snapshot restore backup.db --bump-revision 1000000000 --mark-compacted"),
            .line("restart all"),
          ])
        ]),
      KeyStory(
        title: "disk-ssd", moves: [.line("run db --image=redis:7.4 --overrides='\(onSSD)'")],
        repair: [.line("label node worker-3 disk=ssd")]),
    ]
  }
}

/// The machines that a seed has given a part.
struct Cast {
  /// The master whose controller manager leads.
  let active: String
  let etcdLeader: String
  let worker: String
}

extension Cast {
  init(_ console: Console) {
    let seen = console.state.observation
    self.init(
      active: seen.control.first { $0.role == .controllerManager && $0.isLeader }?.host ?? "",
      etcdLeader: seen.members.first { $0.role == .leader }?.name ?? "", worker: "worker-2")
  }
}
