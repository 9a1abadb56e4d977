import Engine
import Scenarios
import TestSupport
import Testing

struct JoinAfterRestoreTests {
  @Test(.enabled(if: Repository.playsLongTests), arguments: [true, false])
  func aMasterJoinsOnlyAPeerThatItCanReach(hasPeerURL: Bool) throws {
    let url = "https://10.1.0.2:2380"
    let flags =
      "--name master-1 --initial-cluster master-1=\(url) --initial-advertise-peer-urls \(url)"
    let runner = try expectPasses(
      """
      - ssh: master-1
        run: |
          set -e
          cd /etc/kubernetes/pki/etcd
          etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /root/s.db
          etcdutl snapshot restore /root/s.db --data-dir /var/lib/restored \(hasPeerURL ? flags : "")
          sed -i 's#path: /var/lib/etcd#path: /var/lib/restored#' /etc/kubernetes/manifests/etcd.yaml
      - wait: 2m
      """)
    var world = runner.world
    var refusal = ""
    do throws(FaultProblem) {
      try world.apply(.addMachine(ClusterSpec.Machine(name: "", role: .master)))
    } catch {
      refusal = error.message
    }
    #expect(refusal.isEmpty == hasPeerURL, "\(refusal)")
    #expect(hasPeerURL || refusal.contains("http://localhost:2380"), "\(refusal)")
  }
}
