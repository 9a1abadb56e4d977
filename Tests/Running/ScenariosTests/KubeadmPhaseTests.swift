import Engine
import Scenarios
import TestSupport
import Testing

struct KubeadmPhaseTests {
  @Test func onlyKubeadmBringsAddonsBackToAnEmptiedEtcd() throws {
    let runner = try expectPasses(
      """
      - {ssh: master-1, run: "rm -rf /var/lib/etcd/member; reboot"}
      - wait: 2m
      - {kubectl: "get deploy,ds,svc -n kube-system", output: No resources found}
      - {kubectl: get cm kubeadm-config -n kube-system, exitCode: 1, output: NotFound}
      - {ssh: master-1, run: kubeadm init phase addon all}
      - kubectl: rollout status -n kube-system ds/kube-proxy --timeout=1m
      - kubectl: rollout status -n kube-system deploy/coredns --timeout=1m
      """, cluster: "masters: 1, workers: 1")
    let hasStartedEmpty = runner.world.hasEtcdStartedEmpty
    #expect(hasStartedEmpty)
  }

  @Test func restoreLeavesDeletedAddonsDeleted() throws {
    let runner = try expectPasses(
      """
      - kubectl: delete -n kube-system deploy/coredns ds/kube-proxy
      - ssh: master-1
        run: |
          set -e
          cd /etc/kubernetes/pki/etcd
          etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /root/s.db
          etcdutl snapshot restore /root/s.db --data-dir /var/lib/restored
          sed -i 's#path: /var/lib/etcd#path: /var/lib/restored#' /etc/kubernetes/manifests/etcd.yaml
      - wait: 2m
      - {kubectl: "get deploy,ds -n kube-system", output: No resources found}
      """, cluster: "masters: 1, workers: 1")
    let isRestored = runner.world.etcd.restoreCount > 0 && !runner.world.hasEtcdStartedEmpty
    #expect(isRestored)
  }

  @Test func versionsAndListFlagsAreChecked() throws {
    _ = try expectPasses(
      """
      - ssh: master-1
        run: kubeadm init --kubernetes-version v1.34.1
        exitCode: 1
        output: "error: this version of kubeadm only supports"
      - ssh: master-1
        run: kubeadm init --kubernetes-version stable-1.33
        exitCode: 1
        output: ">= 1.35.0. Current version: v1.33."
      - ssh: master-1
        run: |
          flag=--ignore-preflight-errors
          kubeadm init $flag=Port-6443,port-2379 $flag=Port-2380 2>&1 | grep -c 'WARNING Port'
        output: "3"
      - ssh: master-1
        run: kubeadm init --ignore-preflight-errors=all --ignore-preflight-errors=Mem
        exitCode: 1
        output: don't specify individual checks
      - ssh: master-1
        run: |
          cd /etc/kubernetes/pki/etcd
          export ETCDCTL_CACERT=ca.crt ETCDCTL_CERT=server.crt ETCDCTL_KEY=server.key
          flags="--endpoints master-1:2379 --endpoints localhost:2379"
          etcdctl $flags endpoint health 2>&1 | grep -c 'is healthy'
        output: "2"
      """, cluster: "masters: 1, workers: 1")
  }
}
