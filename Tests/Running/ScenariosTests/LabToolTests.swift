import TestSupport
import Testing

/// The tools with which public labs look into a control plane.
struct LabToolTests {
  @Test func aSeparatorMayBeTheEqualsSign() throws {
    try expectPasses(
      """
      - {ssh: master-1, run: "echo a=b=c | awk -F= '{print $2 $3 $1}'", output: bca}
      - {ssh: master-1, run: "echo a --v=2 | grep -- -v=", output: "a --v=2"}
      - {ssh: master-1, run: "echo b -e=2 | grep -e -e=", output: "b -e=2"}
      - {ssh: master-1, run: "echo a=b=c | cut -d= -f2- | tr = +", output: b+c}
      - {ssh: master-1, run: "echo crimson | grep -a crim | rev", output: nosmirc}
      """)
  }

  @Test func sudoCleansTheEnvironmentUnlessToldToKeepIt() throws {
    try expectPasses(
      """
      - {ssh: master-1, run: export A=kept; sudo env | grep kept, exitCode: 1}
      - {ssh: master-1, run: export A=kept; sudo true; sudo -E env | tr = +, output: A+kept}
      - {ssh: master-1, run: sudo B=given env | tr = +, output: B+given}
      - {ssh: master-1, run: sudo false, exitCode: 1}
      """)
  }

  @Test func etcdsImageHasNoShell() throws {
    try expectPasses(
      """
      - kubectl: -n kube-system exec etcd-master-1 -- sh -c 'etcdctl version'
        exitCode: 1
        output: 'exec: "sh": executable file not found in $PATH'
      """)
  }

  @Test func theLeadersLogHasTheWordsOfClientGo() throws {
    try expectPasses(
      """
      - kubectl: logs -n kube-system -l component=kube-scheduler --tail=200
        output: '"Attempting to acquire leader lease..." lock="kube-system/kube-scheduler"'
      - kubectl: logs -n kube-system -l component=kube-controller-manager --tail=500
        output: '"Successfully acquired lease" lock="kube-system/kube-controller-manager"'
      """)
  }

  @Test func onlyTheAPIServerHasAConnectionToEtcd() throws {
    try expectPasses(
      """
      - {ssh: master-1, run: ss -tnp | grep :2379 | grep -c kube-, output: "1"}
      - {ssh: master-1, run: ss -tnp | grep :2379, output: kube-apiserver}
      - {ssh: master-1, run: ss -tnp | grep LISTEN, exitCode: 1}
      - {ssh: master-1, run: ss -ltnp | grep ESTAB, exitCode: 1}
      - {ssh: master-1, run: netstat -tnp | grep :6443, output: /kube-scheduler}
      - {ssh: worker-1, run: ss -tnp | grep :6443, output: kubelet}
      - {ssh: worker-1, run: ss -tnp | grep :2379, exitCode: 1}
      - {ssh: master-1, run: mv /etc/kubernetes/manifests/kube-scheduler.yaml /root; sleep 5}
      - {ssh: master-1, run: ss -tnp | grep kube-scheduler, exitCode: 1}
      """)
  }

  @Test func aNewPodRepairsAStoppedKubeProxy() throws {
    try expectPasses(
      """
      - fail: process/worker-1/kube-proxy
      - kubectl: delete pod -n kube-system -l k8s-app=kube-proxy
      - {kubectl: rollout status daemonset kube-proxy -n kube-system, timeout: 1m}
      - {ssh: worker-1, run: crictl ps, output: kube-proxy}
      """)
  }
}
