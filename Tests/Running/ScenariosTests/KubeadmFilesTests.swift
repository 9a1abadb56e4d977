import Engine
import NodeOS
import Scenarios
import TestSupport
import Testing

struct KubeadmFilesTests {
  @Test(.enabled(if: Repository.playsLongTests)) func eachFileActsOrGetsTheNotice() throws {
    var world = try expectPasses("- until: converged").world
    let master = try #require(world.host(named: "master-1")).id
    world.open(master)
    let settings = world[systemOf: master].settings(staticPodPath: NodePath.manifests)
    let paths: [String] = settings.entries.map { $0.key }.filter {
      $0.hasPrefix("/etc/kubernetes/") || $0.hasPrefix("/var/lib/kubelet/")
    }
    let unlisted = paths.filter { KubeadmFiles.treatment(of: $0) == nil }
    #expect(paths.count > 30)
    #expect(unlisted == [])
    let unread = paths.filter { KubeadmFiles.treatment(of: $0) == .notice }
    let edits = (unread + ["/etc/kubernetes/pki/etcd/server.crt"]).map {
      "- {ssh: master-1, run: \"echo x > \($0)\", output: the effect of \($0)}"
    }
    _ = try expectPasses(edits.joined(separator: "\n"))
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: ["ca.crt", "apiserver.key", "apiserver-etcd-client.crt", "etcd/ca.crt"])
  func aSpoiledFileStopsTheAPI(name: String) throws {
    _ = try expectPasses(
      """
      - {ssh: master-1, run: "echo x > /etc/kubernetes/pki/\(name)"}
      - kill: process/master-1/kube-apiserver
      - wait: 1m
      - {kubectl: get namespace default, exitCode: 1}
      """)
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      ("cp ../apiserver-kubelet-client.crt", 1, "unknown certificate authority"),
      ("echo x >", 128, "PEM data"), ("rm", 128, "no such file"),
    ])
  func etcdctlNeedsItsCertificate(change: String, code: Int, words: String) throws {
    let script = [
      "cd /etc/kubernetes/pki/etcd", "\(change) healthcheck-client.crt",
      "etcdctl --cacert=ca.crt --cert=healthcheck-client.crt --key=healthcheck-client.key "
        + "endpoint health",
    ].joined(separator: "; ")
    _ = try expectPasses(
      "- {ssh: master-1, run: \"\(script)\", exitCode: \(code), output: \(words)}")
  }
}
