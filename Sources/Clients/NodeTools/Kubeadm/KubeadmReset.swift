import Basics
import ContainerModel
import Engine
import Etcd
import KubeAPI

// `kubeadm reset`. Like the real one, it leaves the Node, the CNI configuration and ~/.kube/config.
extension Procedure.Run {
  mutating func reset(_ options: Arguments, _ world: World) throws {
    guard world.spec.hasKubeSystem else {
      throw Procedure.Stop.unsimulated("kubeadm reset in a cluster without kube-system")
    }
    phase = "preflight"
    if !options.isSet("force") {
      print(
        "[reset] WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted."
      )
      confirm("reset", orElse: "aborted reset operation", flag: "-f")
    }
    thenPrint("[preflight] Running pre-flight checks")
    then { run, world in
      let (host, cause) = (run.host, world.record(action: .runs("kubeadm reset"), on: run.host))
      let hasEtcd = world.process(.etcd, on: host) != nil
      // Without admin.conf kubeadm finds no other member, and the last one cannot be removed.
      if hasEtcd, world[filesOf: host].exists(Self.adminConfig),
        world.newestEtcdState?.members.count != 1
      {
        run.wait(upTo: .minutes(2), until: { $0.leaveEtcd(host, from: host, cause: cause) }) {
          run, _ in
          run.warn(
            "[reset] Failed to remove etcd member: context deadline exceeded, please manually remove "
              + "this etcd member using etcdctl")
        }
      }
      if hasEtcd {
        run.thenPrint("[reset] Deleted contents of the etcd data directory: /var/lib/etcd")
      }
      run.then { $0.cleanUp(cause: cause, &$1) }
    }
  }

  private mutating func cleanUp(cause: TraceID, _ world: inout World) {
    world.forgetKubeadmFailure(on: host)
    print("[reset] Stopping the kubelet service")
    if let kubelet = world.process(.kubelet, on: host) {
      world.stopService(kubelet.id, cause: cause)
      world.retireService(kubelet.id)
    }
    world.removeContainers(on: host, cause: cause)
    let folders = [NodePath.manifests, "/var/lib/kubelet", NodePath.pki]
    let files = [
      "admin", "super-admin", "kubelet", "bootstrap-kubelet", "controller-manager", "scheduler",
    ]
    .map { "/etc/kubernetes/\($0).conf" }
    for path in folders + files { world[filesOf: host].remove(path) }
    for path in folders { world[filesOf: host].makeDirectory(path) }
    world.noticeFiles(on: host, cause: cause)
    print("[reset] Deleting contents of directories: [\(folders.joined(separator: " "))]")
    print("[reset] Deleting files: [\(files.joined(separator: " "))]")
    print(
      "\nThe reset process does not perform cleanup of CNI plugin configuration,\n"
        + "network filtering rules and kubeconfig files.")
  }
}
