import Basics
import Engine
import Etcdctl
import KubeAPI
import NodeOS
import Scenarios
import TestSupport
import Testing

/// Whatever is declared to act must make a difference.
struct ActingSettingsTests {
  private static let values = [
    "heartbeat-interval": "150", "pre-vote": "false", "election-timeout": "2000",
    "snapshot-count": "50", "kube-api-qps": "1", "event-qps": "1",
    "leader-elect-retry-period": "3s", "leader-elect-renew-deadline": "4s",
    "snapshot-catchup-entries": "1000", "experimental-initial-corrupt-check": "true",
    "strict-reconfig-check": "false", "controllers": "*,-deployment",
    "feature-gates": "InitialCorruptCheck=true", "quota-backend-bytes": "200000",
    "leader-elect-lease-duration": "40s", "leader-elect": "false",
    "node-monitor-grace-period": "20s", "request-timeout": "1s",
    "node-lease-duration-seconds": "20",
  ]

  /// What happens in a run with failures. Without kube-system, no flag is visible in an object.
  private static func outcome(_ flags: [ClusterSpec.ComponentFlag]) -> [String] {
    var spec = ClusterSpec(masters: 3, workers: 2)
    (spec.hasKubeSystem, spec.flags) = (false, flags)
    var world = World(spec)
    world.powerOn()
    world.advance(to: .zero + .seconds(40))
    var seen = [
      "create deployment web --image=nginx --replicas=40", "run crash --image=busybox -- false",
    ].map {
      world.kubectl($0, for: .seconds(5)).text
    }
    func change(_ input: Input, then seconds: Int) {
      _ = try? world.apply(input)
      world.advance(to: world.now + .seconds(seconds))
      seen.append("\(world.events) \(world.store?.revision ?? 0)")
    }
    change(.fail(Fault(.host("master-1"))), then: 30)
    var addition = EtcdctlInvocation(
      line: "etcdctl --endpoints=master-2:2379 member add extra --peer-urls=https://extra:2380")
    world.run(&addition, for: .seconds(10))
    seen.append(addition.errorOutput)
    // master-1 falls behind by more entries than etcd keeps for it.
    seen.append(world.kubectl("scale deployment web --replicas=60", for: .seconds(10)).text)
    world.advance(to: world.now + .seconds(15))
    change(.healAll, then: 20)
    change(.fail(Fault(.host("worker-2"))), then: 60)
    seen.append(world.kubectl("get pods -o yaml", for: .seconds(5)).text)
    for name in ["master-1", "master-2"] {
      change(.fail(Fault(.process(host: name, name: "etcd"))), then: 1)
    }
    seen.append(world.kubectl("create namespace late", for: .seconds(10)).text + "\(world.now)")
    return seen
  }

  /// The settings that others need in order to show.
  private static let base = [
    "etcd.snapshot-count=20", "etcd.snapshot-catchup-entries=1", "kubelet.event-burst=1",
    "kubelet.kube-api-burst=1",
    "kube-scheduler.kube-api-burst=1", "cloud-controller-manager.kube-api-burst=1",
  ].compactMap(
    ClusterSpec.ComponentFlag.init)
  private static let usual = outcome(base)

  /// The error for an unknown flag lists those that act.
  private static let acting =
    [
      "etcd", "kube-apiserver", "kube-scheduler", "kube-controller-manager",
      "cloud-controller-manager",
    ].flatMap { name in
      let list =
        ClusterSpec.ComponentFlag(name + ".x=")?.problem?.split(separator: "expected ").last ?? ""
      return list.split(separator: ", ").map { "\(name).\($0)" }
    } + ClusterSpec.ComponentFlag.kubeletFields.map { "kubelet." + $0.value }

  @Test(
    .enabled(if: Repository.playsLongTests), arguments: Repository.sweep(acting, takingEvery: 4))
  func aFlagChangesTheRun(name: String) throws {
    let flag = try #require(ClusterSpec.ComponentFlag(name + "="))
    let candidates = (Self.values[flag.name].map { [$0] } ?? ["2", "2s"]).compactMap {
      ClusterSpec.ComponentFlag("\(name)=\($0)")
    }
    let changed = try #require(candidates.first { $0.problem == nil })
    let isSame = Self.outcome(Self.base + [changed]) == Self.usual
    #expect(!isSame)
  }

  private static let failsToStart =
    "; systemctl daemon-reload; systemctl restart kubelet; ! systemctl is-active kubelet"

  /// For each path, a change and a check that succeeds only if the change has acted.
  private static let changes: [String: String] = [
    "/etc/apt/keyrings": "rm $P/*; ! apt-get update",
    "/etc/apt/sources.list.d": "sed -i s/v1.36/v9/ $P/*; ! apt-get update",
    "/etc/cni/net.d": "rm $P/*; crictl info | grep NetworkPluginNotReady",
    "/etc/default/kubelet": "echo KUBELET_EXTRA_ARGS=--nonsense > $P" + failsToStart,
    "/etc/etcd":
      "echo ETCD_INITIAL_CLUSTER_STATE=x >> $P/etcd.env; systemctl stop etcd; rm -r /var/lib/etcd; "
      + "systemctl start etcd; ! systemctl is-active etcd",
    "/etc/fstab": "echo /swap.img none swap >> $P; swapon -a" + failsToStart,
    "/etc/hosts": "echo 10.9.9.9 extra >> $P; getent hosts extra",
    "/etc/kubernetes": "rm $P/kubelet.conf" + failsToStart,
    "/etc/resolv.conf": "echo nameserver 10.9.9.9 > $P; ! nslookup example.com",
    "/etc/sysctl.conf":
      "echo net.ipv4.ip_forward=2 > $P; sysctl --system; grep 2 /proc/sys/net/ipv4/ip_forward",
    "/etc/sysctl.d":
      "echo net.ipv4.ip_forward=2 > $P/z.conf; sysctl --system; grep 2 /proc/sys/net/ipv4/ip_forward",
    "/etc/systemd/system/kubelet.service":
      "echo ExecStart=/x > $P; rm -r /usr/lib/systemd/system/kubelet.service.d"
      + failsToStart,
    "/etc/systemd/system/kubelet.service.d": "mkdir $P; echo ExecStart=/x > $P/20.conf"
      + failsToStart,
    "/etc/systemd/system/multi-user.target.wants":
      "rm $P/kubelet.service; ! systemctl is-enabled kubelet",
    "/usr/lib/systemd/system/kubelet.service": "echo ExecStart=/x > $P; rm -r $P.d" + failsToStart,
    "/usr/lib/systemd/system/kubelet.service.d": "echo ExecStart=/x > $P/20.conf" + failsToStart,
    "/var/lib/kubelet/config.yaml": "echo 'maxPods: x' >> $P" + failsToStart,
    "/var/lib/kubelet/kubeadm-flags.env": "echo KUBELET_KUBEADM_ARGS=--nonsense > $P"
      + failsToStart,
    "/var/lib/kubelet/pki": "rm -r $P" + failsToStart,
  ]

  /// The two modules that `/etc/modules-load.d` may name are loaded already.
  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: NodeSystem.readPaths.filter { $0 != "/etc/modules-load.d" })
  func aFileChangesTheNode(path: String) throws {
    let script = JSONValue.string("P=\(path); " + (try #require(Self.changes[path]))).text()
    let isEtcd = path == "/etc/etcd"
    try expectPasses(
      "- {ssh: \(isEtcd ? "etcd-1" : "worker-1"), run: \(script)}",
      cluster: "masters: 1, workers: 1" + (isEtcd ? ", etcd: external" : ""))
  }

  @Test func anOptionThatNoCommandHandlesIsRefused() throws {
    let commands = [
      "ls", "cat /etc/hosts", "grep x /etc/hosts", "find /etc", "sort /etc/hosts", "curl localhost",
      "df", "ps", "ss",
      "systemctl status kubelet", "journalctl", "crictl ps", "kubeadm token list", "apt-get update",
      "diff a b",
      "scp a b", "ssh worker-1", "iptables-save", "openssl x509", "sysctl", "swapon",
    ]
    try expectPasses(
      commands.map {
        "- {ssh: master-1, run: \($0) --nonsense, exitCode: 126, output: not simulated}"
      }
      .joined(separator: "\n"))
  }
}
