import Engine
import Explain
import TestSupport
import Testing

@testable import Dashboard

/// Static pods, taints and drains, as public reports have them.
@Suite(.enabled(if: Repository.playsLongTests)) struct WhyReportTests {
  private func desk(after commands: String...) -> Desk {
    var desk = Desk.smallShop
    for line in commands {
      desk.command(line)
      desk.skip(seconds: 25)
    }
    return desk
  }

  private func manifest(namespace: String = "default", spec: String = "") -> String {
    "ssh worker-1 echo '{apiVersion: v1, kind: Pod, metadata: {name: door, namespace: \(namespace)}, "
      + "spec: {\(spec)containers: [{name: c, image: nginx}]}}' > /etc/kubernetes/manifests/a.yaml"
  }

  @Test(arguments: [("etcd-master-1 -n kube-system", "etcd.yaml"), ("door-worker-1", "a.yaml")])
  func aDeletedMirrorPodNamesItsFile(pod: String, file: String) throws {
    let desk = desk(after: manifest(), "delete pod " + pod)
    let name = String(pod.prefix { $0 != " " })
    let source = "runs it from the file /etc/kubernetes/manifests/" + file
    let answer = desk.why("pod/" + pod)
    #expect(answer.first == name + " is Ready.")
    #expect(answer.joined().contains(source), "\(answer)")
    let uid = try #require(desk.state.observation.pods.first { $0.key.name == name }?.uid)
    #expect(
      desk.state.details.lines(of: .pod(uid)).flatMap(\.runs).contains { $0.text.contains(source) })
  }

  @Test func aRefusedManifestStandsUntilItIsGone() {
    var desk = desk(after: manifest(spec: "serviceAccountName: default, "))
    let error = "a.yaml: static pods may not reference serviceaccounts"
    #expect(desk.why("node/worker-1").joined().contains(error))
    #expect(desk.state.health.main?.clause.hasSuffix(error) == true)
    desk.command(manifest())
    desk.skip(seconds: 30)
    #expect(desk.state.health.isWell)
  }

  @Test func aStaticPodWithoutItsNamespaceHasNoMirror() {
    let answer = desk(after: manifest(namespace: "shop")).why("node/worker-1").joined()
    #expect(answer.contains(/no mirror pod.*namespaces "shop" not found/), "\(answer)")
  }

  @Test func anEmptiedEtcdIsToldFirst() {
    var desk = desk(after: "ssh master-1 rm -rf /var/lib/etcd/*; reboot")
    desk.skip(seconds: 90)
    #expect(desk.state.health.present.first?.text.contains("data is gone") == true)
    let answer = desk.why("cluster")
    #expect(answer.first?.contains("data is gone") == true, "\(answer)")
    #expect(answer.joined().contains("rm -rf"), "\(answer)")
  }

  @Test func anotherStaticPodPathIsNamed() {
    let edit = "sed -i s,/etc/kubernetes/manifests,/etc/kubelet.d, /var/lib/kubelet/config.yaml"
    let answer = desk(after: "ssh master-1 \(edit); systemctl restart kubelet").why("cluster")
    #expect(answer.joined().contains("staticPodPath, /etc/kubelet.d"), "\(answer)")
  }

  @Test func aDeletedNodeComesBackWithItsKubelet() {
    let answer = desk(after: "delete node worker-1").why("node/worker-1")
    #expect(answer.joined().contains("systemctl restart kubelet"), "\(answer)")
  }

  @Test func failingCallsTakeThePercentageOutOfTheHeader() {
    let calls = "while true; do wget -T 2 web:81; sleep 3; done"
    let header = desk(after: "run front --image=busybox -- sh -c '\(calls)'").lines[0]
    #expect(header.contains("degraded") && !header.contains("100%"), "\(header)")
  }

  @Test func aDisabledKubeletIsEnabledAgain() {
    let desk = desk(
      after: "ssh worker-1 systemctl disable kubelet", "ssh worker-1 reboot", "get ns")
    let answer = desk.why("node/worker-1")
    #expect(answer.joined().contains("systemctl enable --now kubelet"), "\(answer)")
  }

  @Test func anAutoscalerWithoutMetricsStaysATroubleWhileItEnforcesItsBounds() {
    var desk = desk(
      after: "create deployment api --image=nginx", "autoscale deploy api --max=2 --cpu=50%")
    desk.command("scale deploy api --replicas=4")
    for _ in 0..<8 {
      desk.skip(seconds: 4)
      #expect(desk.state.health.troubles.all.contains { $0.brief == "autoscaler api held up" })
    }
  }

  @Test func anAllClearSaysWhatWasExamined() {
    var desk = Desk.smallShop
    desk.command("why node/worker-1")
    #expect(desk.text.contains("Seen working: writes, the conditions of worker-1"), "\(desk.text)")
  }

  @Test func theWorkersTaintIsNamedBeforeTheMasters() {
    let desk = desk(
      after: "taint node worker-1 worker-2 worker-3 gpu=yes:NoSchedule",
      "scale deploy web --replicas=7")
    #expect(desk.why("deployment/web").first?.contains("taint gpu=yes:NoSchedule") == true)
  }

  @Test func podsWithANodeNameComeBackAfterADrain() {
    let desk = desk(
      after: #"patch deploy cache -p '{"spec":{"template":{"spec":{"nodeName":"worker-1"}}}}'"#,
      "drain worker-1 --ignore-daemonsets")
    #expect(desk.why("node/worker-1").first?.contains("nodeName worker-1") == true)
  }
}
