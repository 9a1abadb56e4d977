import Basics
import Engine
import KubeAPI
import Scenarios
import TestSupport
import Testing

/// kubernetes.io's "Operating etcd clusters for Kubernetes", and the ways in which it goes wrong.
struct NodeEtcdTests {
  private static let pki: String = "/etc/kubernetes/pki/etcd"
  static let etcdctl: String =
    "etcdctl --cacert=\(pki)/ca.crt --cert=\(pki)/server.crt --key=\(pki)/server.key"
  private let etcdctl: String = Self.etcdctl
  private let manifest: String = "/etc/kubernetes/manifests/etcd.yaml"

  private func ssh(_ host: String, _ command: String, _ output: String = "", code: Int = 0)
    -> String
  {
    "- {ssh: \(host), run: \(JSONValue.string(command).text()), exitCode: \(code)"
      + (output.isEmpty ? "}" : ", output: \(output.debugDescription)}")
  }

  private func useDirectory(_ name: String) -> String {
    "sed -i 's|path: /var/lib/etcd.*|path: /var/lib/\(name)|' \(manifest)"
  }

  private func addFlag(_ flag: String) -> String {
    "sed -i 's|^\\( *\\)- --data-dir=.*|&\\n\\1- \(flag)|' \(manifest)"
  }

  private func value(is text: String, on host: String = "master-1") -> String {
    ssh(host, "echo \"<$(\(etcdctl) get k --print-value-only)>\"", "<\(text)>")
  }

  private func restore(on host: String, of hosts: [String]) -> String {
    "etcdutl snapshot restore /tmp/s.db --data-dir /var/lib/restored --name \(host) --initial-cluster "
      + hosts.map { "\($0)=https://\($0):2380" }.joined(separator: ",")
      + " --initial-advertise-peer-urls https://\(host):2380"
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aBackupIsRestoredOnOneMaster() throws {
    let runner = try expectPasses(
      """
      - kubectl: create deployment web --image=nginx
      - until: {pods: {selector: app=web, ready: 1}}
      \(ssh("master-1", "ETCDCTL_API=3 \(etcdctl) --endpoints=https://127.0.0.1:2379 snapshot save s.db", "Snapshot saved"))
      \(ssh("master-1", "mv s.db /opt; etcdutl --write-out=table snapshot status /opt/s.db", "TOTAL KEYS"))
      - kubectl: delete deployment web
      \(ssh("master-1", "etcdutl snapshot restore /opt/s.db --data-dir /var/lib/etcd", "not empty", code: 1))
      \(ssh("master-1", "etcdutl --data-dir /var/lib/restored snapshot restore /opt/s.db", "restored snapshot"))
      - {kubectl: get deployment web, exitCode: 1}
      \(ssh("master-1", useDirectory("restored")))
      - wait: 60s
      - {kubectl: get deployment web, output: 1/1}
      # Lists come from the API server's cache, so the page has the components restarted too.
      \(ssh("master-1", "crictl stop $(crictl ps -q --name kube-)"))
      \(ssh("worker-1", "systemctl restart kubelet"))
      - wait: 30s
      - {kubectl: get deployments, output: web}
      - kubectl: scale deployment web --replicas=2
      - until: {pods: {selector: app=web, ready: 2}}
      """)
    #expect(runner.world.restores.first?.losses.contains { $0.text.hasSuffix("is back") } == true)
    try expectReplay(runner.recordingText, endsIn: runner.world)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aBackupIsRestoredOnThreeMasters() throws {
    let masters = ["master-1", "master-2", "master-3"]
    func onAll(_ command: (String) -> String) -> String {
      masters.map { ssh($0, command($0)) }.joined(separator: "\n")
    }
    let runner = try expectPasses(
      """
      - kubectl: create deployment web --image=nginx
      - until: {pods: {selector: app=web, ready: 1}}
      \(ssh("master-1", "\(etcdctl) snapshot save /tmp/s.db && scp /tmp/s.db master-2:/tmp && scp /tmp/s.db master-3:/tmp"))
      - kubectl: delete deployment web
      \(onAll { _ in "mv /etc/kubernetes/manifests/kube-apiserver.yaml /root" })
      - wait: 5s
      \(onAll { restore(on: $0, of: masters) + " && " + useDirectory("restored") + " && sleep 3" })
      \(onAll { _ in "mv /root/kube-apiserver.yaml /etc/kubernetes/manifests" })
      - wait: 30s
      - {kubectl: get deployments, output: web}
      \(ssh("master-2", "\(etcdctl) endpoint health --cluster 2>&1 | grep -c 'is healthy'", "3"))
      """, cluster: "masters: 3, workers: 1")
    #expect(runner.world.restores.count == 1)
    try expectReplay(runner.recordingText, endsIn: runner.world)
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      "- {ssh: master-3, run: rm -r /var/lib/etcd/member}", "- {fail: disk/master-3, how: lost}",
    ])
  func aMemberWithoutItsDataIsReplaced(loss: String) throws {
    try expectPasses(
      """
      \(ssh("master-3", "\(etcdctl) put k kept"))
      \(loss)
      - wait: 45s
      \(ssh("master-3", "crictl logs $(crictl ps -a --name etcd -q | head -1)", "has already been bootstrapped"))
      \(ssh("master-1", "\(etcdctl) member remove $(\(etcdctl) member list | grep master-3 | cut -d, -f1)", "removed"))
      \(ssh("master-1", "\(etcdctl) member add master-3 --peer-urls=https://master-3:2380", "added"))
      \(ssh("master-3", addFlag("--initial-cluster-state=existing")))
      - wait: 15s
      \(value(is: "kept", on: "master-3"))
      \(ssh("master-3", "ls /var/lib/etcd/member/snap", "db"))
      """, cluster: "masters: 3, workers: 0")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func theDirectoryDecidesWhatTheOnlyMemberHolds()
    throws
  {
    try expectPasses(
      """
      \(ssh("master-1", "\(etcdctl) put k old; cp -r /var/lib/etcd /var/lib/copy; \(etcdctl) put k new"))
      \(ssh("master-1", useDirectory("etcd-typo")))
      - wait: 15s
      \(value(is: ""))
      \(ssh("master-1", useDirectory("etcd")))
      - wait: 15s
      \(value(is: "new"))
      \(ssh("master-1", useDirectory("copy")))
      - wait: 15s
      \(value(is: "old"))
      \(ssh("master-1", "etcdutl snapshot restore /var/lib/etcd/member/snap/db", "missing hash", code: 1))
      \(ssh("master-1", "mv /var/lib/copy /var/lib/aside; etcdutl snapshot restore /var/lib/etcd/member/snap/db --skip-hash-check --data-dir /var/lib/copy"))
      \(value(is: "old"))
      \(ssh("master-1", "crictl stop $(crictl ps --name etcd -q)"))
      - wait: 15s
      \(value(is: "new"))
      """)
  }

  @Test func oneOfThreeMembersReturnsToItsOwnDirectory() throws {
    let log = "crictl logs $(crictl ps -a --name etcd -q | head -1)"
    try expectPasses(
      """
      \(ssh("master-1", "\(etcdctl) put k old; \(etcdctl) snapshot save s.db; cp -a /var/lib/etcd /var/lib/etcd-copy; \(etcdctl) put k new"))
      \(ssh("master-1", "etcdutl snapshot restore s.db --data-dir /var/lib/etcd-alone; " + useDirectory("etcd-alone")))
      - wait: 10s
      \(value(is: "old"))
      \(value(is: "new", on: "master-2"))
      \(ssh("master-1", useDirectory("etcd-copy") + "; sleep 5; " + log, "is out of range"))
      \(ssh("master-1", useDirectory("etcd-typo") + "; " + addFlag("--initial-cluster-state=existing")))
      - wait: 1s
      \(ssh("master-1", useDirectory("etcd")))
      - wait: 10s
      \(value(is: "new"))
      - expect: {etcd: {healthy: 3}}
      """, cluster: "masters: 3, workers: 0")
  }

  @Test func aForcedMemberGoesOnAlone() throws {
    try expectPasses(
      """
      \(ssh("master-1", "\(etcdctl) put k kept"))
      - fail: node/master-2
      - fail: node/master-3
      \(ssh("master-1", addFlag("--force-new-cluster")))
      - wait: 15s
      \(value(is: "kept"))
      """, cluster: "masters: 3, workers: 0")
  }

  @Test func inputsKeepTheFilesInStep() throws {
    try expectPasses(
      """
      \(ssh("master-1", "\(etcdctl) put k kept"))
      - etcd: --name master-1 --force-new-cluster
      - wait: 10s
      \(ssh("master-1", "mv /var/lib/etcd /var/lib/moved; " + useDirectory("moved")))
      - wait: 15s
      \(value(is: "kept"))
      """, cluster: "masters: 1, workers: 0")
  }

  @Test func etcdctlNeedsItsCertificates() throws {
    let exported =
      "ETCDCTL_CACERT=\(Self.pki)/ca.crt ETCDCTL_CERT=\(Self.pki)/peer.crt ETCDCTL_KEY=\(Self.pki)/peer.key"
    try expectPasses(
      """
      \(ssh("master-1", "etcdctl member list", "Error: context deadline exceeded", code: 1))
      \(ssh("master-1", "etcdctl --endpoints=https://localhost:2379 get k", "unknown authority", code: 1))
      \(ssh("master-1", "etcdctl --cacert \(Self.pki)/ca.crt get k", "certificate required", code: 1))
      \(ssh("master-1", "etcdctl --cacert /no get k", "open /no: no such file", code: 128))
      \(ssh("master-1", "\(etcdctl) --endpoints=127.0.0.1:2380 get k", "connection refused", code: 1))
      \(ssh("master-1", "\(exported) etcdctl member list", "started, master-1"))
      \(ssh("master-1", "\(exported) \(etcdctl) member list", "conflicting environment variable", code: 1))
      \(ssh("master-1", "etcdctl snapshot restore s.db", "moved it to etcdutl", code: 1))
      """, cluster: "masters: 1, workers: 0")
  }

  @Test func anExternalMemberTakesItsDirectoryFromItsEnvironmentFile() throws {
    try expectPasses(
      """
      \(ssh("etcd-1", "\(etcdctl) put k old; \(etcdctl) snapshot save /tmp/s.db; \(etcdctl) put k new"))
      \(ssh("etcd-1", restore(on: "etcd-1", of: ["etcd-1"])))
      \(ssh("etcd-1", "sed -i s,/var/lib/etcd,/var/lib/restored, /etc/etcd/etcd.env; systemctl restart etcd"))
      - wait: 10s
      \(value(is: "old", on: "etcd-1"))
      """, cluster: "masters: 1, workers: 0, etcd: external, etcdMembers: 1")
  }
}
