import Engine
import Scenarios
import TestSupport
import Testing

/// Legal inputs break no invariant, and a cluster that cannot write has not converged.
struct FalseAlarmTests {
  @Test func oneRevisionMayChangeSeveralObjects() throws {
    try expectPasses(
      """
      - kubectl: create configmap a
      - kubectl: create deployment web --image=nginx --replicas=3
      - until: converged
      - {etcdctl: del /registry/configmaps/default --prefix, output: 2}
      - {etcdctl: del /registry/pods/default/ --prefix, output: 3}
      - kubectl: create secret generic a
      - kubectl: create secret generic b
      - etcdctl: txn
        input: "\\ndel /registry/secrets/default/a\\ndel /registry/secrets/default/b\\n\\n\\n"
      - {kubectl: get secrets, output: No resources found}
      - until: converged
      - expect: {pods: {selector: app=web, ready: 3}}
      """)
  }

  @Test func theKubeletRejectsAPodThatBypassedTheScheduler() throws {
    let pod =
      "{apiVersion: v1, kind: Pod, metadata: {name: pinned}, spec: {nodeName: worker-1, "
      + "containers: [{name: a, image: nginx, resources: {requests: {cpu: 8}}}]}}"
    try expectPasses(
      """
      - fail: process/worker-1/kubelet
      - apply: \(pod)
      - kubectl: run small --image=nginx
      - wait: 2s
      - heal: process/worker-1/kubelet
      - wait: 30s
      - {kubectl: get pod pinned, output: OutOfcpu}
      - {kubectl: get pod small, output: Running}
      """)
  }

  @Test(arguments: [
    ("node/master-1", "etcd has no quorum"), ("process/master-1/etcd", "etcd has no quorum"),
    ("process/master-1/kube-apiserver", "no API server is available"),
    ("node/lb-1", "no API server is available"),
  ])
  func anOutageIsNotConvergence(target: String, reason: String) throws {
    let outage = "- fail: \(target)\n- wait: 20s\n"
    #expect(try expectPasses(outage).world.convergence().missing.first == reason)
    try expectPasses(outage + "- heal: \(target)\n- until: converged\n- kubectl: get nodes")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func anAlarmIsNotConvergence() throws {
    let value = String(repeating: "x", count: 1_200_000)
    let runner = try expectPasses(
      "- {etcdctl: put /a \(value), exitCode: any}\n- wait: 20s",
      cluster: "masters: 1, workers: 1, flags: {etcd: {quota-backend-bytes: 1500000}}")
    #expect(runner.world.convergence().missing.first == "etcd has raised alarm NOSPACE")
  }
}
