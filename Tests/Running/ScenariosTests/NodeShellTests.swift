import Basics
import Engine
@testable import Explain
import KubeAPI
import Scenarios
import TestSupport
import Testing

struct NodeShellTests {
  private static let manifests = "/etc/kubernetes/manifests"

  private func ssh(_ host: String, _ command: String, _ output: String = "", code: Int = 0)
    -> String
  {
    "- {ssh: \(host), run: \(JSONValue.string(command).text()), exitCode: \(code)"
      + (output.isEmpty ? "}" : ", output: \(JSONValue.string(output).text())}")
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      ("kube-scheduler", "s/leader-elect=/leader-elekt=/", "Error: unknown flag: --leader-elekt"),
      ("kube-scheduler", "s/- kube-scheduler/- kube-schedule/", "executable file not found"),
      ("kube-scheduler", "s/config=.*/&x/", "scheduler.confx: no such file"),
      ("kube-apiserver", "s/1:2379/1:2380/", "127.0.0.1:2380: connect: connection refused"),
      ("kube-apiserver", "s,etcd/ca.crt,ca.crt,", "signed by unknown authority"),
      ("etcd", "s/--name=/--nam=/", "flag provided but not defined: -nam"),
    ])
  func aMistypedManifestFailsUntilItIsCorrected(name: String, edit: String, error: String) throws {
    let file = "\(Self.manifests)/\(name).yaml"
    let breakage = """
      \(ssh("master-1", "cp \(file) /root; sed -i '\(edit)' \(file); sleep 25"))
      \(ssh("master-1", "crictl logs $(crictl ps -aq --name \(name) | head -1)", error))
      """
    let world = try expectPasses(breakage, cluster: "masters: 1, workers: 0").world
    let process = try #require(world.process(named: name + "@master-1"))
    #expect(
      ProcessDiagnosis(world).misconfiguration(of: process)?.advice?.text.contains(
        "Log in to master-1") == true)
    let runner = try expectPasses(
      """
      \(breakage)
      \(ssh("master-1", "cp /root/\(name).yaml \(file); sleep 100"))
      - {kubectl: get pod -n kube-system \(name)-master-1, output: 1/1}
      """, cluster: "masters: 1, workers: 0")
    try expectReplay(runner.recordingText, endsIn: runner.world)
  }

  @Test func theKubeletStartsFromItsUnitAndItsConfiguration() throws {
    let unit = "/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf"
    try expectPasses(
      """
      \(ssh("worker-1", "grep maxPods /var/lib/kubelet/config.yaml", "maxPods: 50"))
      \(ssh("worker-1", "sed -i s/50/60/ /var/lib/kubelet/config.yaml; systemctl restart kubelet; sleep 15"))
      - {kubectl: "get node worker-1 -o jsonpath={.status.capacity.pods}", output: "60"}
      \(ssh("worker-1", "sed -i.bak s,/usr/bin,/opt, \(unit); systemctl restart kubelet", "daemon-reload"))
      \(ssh("worker-1", "systemctl daemon-reload; systemctl restart kubelet; systemctl status kubelet", "203/EXEC", code: 3))
      \(ssh("worker-1", "mv \(unit).bak \(unit); systemctl disable kubelet; reboot"))
      - wait: 30s
      \(ssh("worker-1", "systemctl is-active kubelet", "inactive", code: 3))
      \(ssh("worker-1", "systemctl enable --now kubelet; systemctl is-active kubelet"))
      - until: converged
      """, cluster: "masters: 1, workers: 1, flags: {kubelet: {max-pods: 50}}")
  }

  @Test func theWorkstationKeepsItsOldName() throws {
    try expectPasses(
      """
      - {fail: link/laptop/lb-1, how: cut}
      - {kubectl: get nodes, exitCode: 1}
      - heal: link/laptop/lb-1
      - {kubectl: get nodes, output: worker-1}
      """)
  }

  @Test func faultsShowInTheFilesAndEndWithThem() throws {
    let runner = try expectPasses(
      """
      - {fail: process/master-1/kube-scheduler, how: remove-manifest}
      - {fail: node/worker-1, how: remove-cni}
      - {fail: node/worker-1, how: disk-pressure}
      \(ssh("worker-1", "df -h", "90%"))
      \(ssh("master-1", "mv /etc/kubernetes/kube-scheduler.yaml \(Self.manifests)"))
      \(ssh("master-1", "scp /etc/cni/net.d/* worker-1:/etc/cni/net.d; ssh worker-1 rm /var/log/debug.log"))
      """)
    #expect(runner.world.activeFaults == [])
    try expectPasses(
      """
      \(ssh("master-1", "rm \(Self.manifests)/kube-apiserver.yaml; systemctl stop containerd"))
      - heal: all
      \(ssh("master-1", "ls \(Self.manifests); sleep 5; crictl ps", "kube-apiserver.yaml"))
      - until: converged
      - fail: node/worker-1
      \(ssh("worker-1", "true", "Connection timed out", code: 255))
      """)
  }

  @Test func healingTheFilesOfAMachineThatIsOffStartsItsProcessesOnce() throws {
    let runner = try expectPasses(
      """
      - fail: node/master-1
      - {fail: node/master-1, how: expire-certs}
      - heal: all
      - wait: 30s
      """, cluster: "masters: 1, workers: 0")
    #expect(runner.world.process(named: "etcd@master-1")?.restarts == 1)
  }

  @Test func aDebugPodSeesTheNodeAndItsRules() throws {
    try expectPasses(
      """
      - kubectl: create deployment web --image=nginx --replicas=2
      - kubectl: expose deployment web --port=80
      - apply:
          apiVersion: v1
          kind: Pod
          metadata: {name: debug}
          spec:
            nodeName: worker-1
            volumes: [{name: root, hostPath: {path: /}}]
            containers:
              - {name: main, image: busybox, command: [sleep, 1d], volumeMounts: [{name: root, mountPath: /host}]}
      - until: converged
      - {kubectl: exec debug -- chroot /host iptables-save, output: --probability 0.50000000000}
      - kubectl: exec debug -- sh -c 'chroot /host systemctl is-active kubelet > /host/tmp/state'
      \(ssh("worker-1", "cat /tmp/state", "active"))
      \(ssh("worker-1", "crictl stop $(crictl ps -q --name nginx); sleep 20; crictl ps | grep -c 'nginx  *1 '", "2"))
      """)
  }

  @Test(arguments: [
    ("sed '/b/a\\  x'", "a,b,  x,c,d,"), ("sed '2i x'", "a,x,b,c,d,"), ("sed '/c/c x'", "a,b,x,d,"),
    ("cat > a; sed '1d; s/c/x/' a > b; diff a b", "1d0,< a,3c2,< c,---,> x,"),
    ("sed /b/,/c/d", "a,d,"), ("sed '2,3!d'", "b,c,"), ("grep -A1 b", "b,c,"),
    ("grep -C1 -n d", "3-c,4:d,"),
  ])
  func textToolsEditAndSearch(command: String, result: String) throws {
    try expectPasses(
      ssh(
        "master-1", "echo \"<$(printf 'a\\nb\\nc\\nd\\n' | \(command) | tr '\\n' ,)>\"",
        "<\(result)>"),
      cluster: "masters: 1, workers: 0")
  }
}
