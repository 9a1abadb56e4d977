import Basics
import Engine
import Explain
import KubeAPI
import TestSupport
import Testing

@testable import Troubleshooting

struct AllClearTests {
  private let web = ObjectKey(namespace: "default", name: "web")

  @Test(.enabled(if: Repository.playsLongTests)) func aHealthyClusterNeedsNoAction() throws {
    let timeline = try Clusters.shop()
    for goal in [WhyNotGoal.reachable(web), .rolledOut(web), .committed] {
      #expect(timeline.why(goal).text.hasPrefix("Orrery's tests find nothing wrong with it."))
    }
    #expect(timeline.whyCluster().text.hasPrefix("Orrery's tests find nothing wrong."))
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      (
        ["create deployment shop --image=example.com/shop:1", "expose deployment shop --port=80"],
        "Assumed: "
      ),
      (
        ["create cronjob report --image=busybox --schedule=@yearly -- true"],
        "Not tried: CronJob report, which has not run yet"
      ),
      (["create job migrate --image=busybox -- sleep 3600"], "Not tried: the end of Job migrate"),
      (
        [
          "create secret generic pg --from-literal=password=a",
          Incident.pod(
            "a", "volumes: [{name: s, secret: {secretName: pg}}]",
            container: "image: nginx, volumeMounts: [{name: s, mountPath: /p, subPath: pass}]"),
        ], "but the keys of Secret pg are: password"
      ),
      (
        [
          "create deployment blog --image=nginx", ":sleep 9", "label pods --all tier=a",
          "set selector service web tier=a",
        ], "it matches the pods of"
      ),
      (
        ["create service externalname db --external-name=10.9.9.9"],
        "Not tried: the external name of Service db"
      ),
    ])
  func whatWasNotSeenWorkingGetsNoAllClear(lines: [String], ground: String) throws {
    var timeline = try Clusters.shop()
    for line in lines + [":sleep 20"] { try timeline.perform(line) }
    let text = timeline.whyCluster().text
    #expect(text.contains(ground) && text.contains("Seen working: "), "\(text)")
    #expect(!text.contains("nothing wrong"), "\(text)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func anAPIServerStillBacksOffAfterEtcdHasReturned()
    throws
  {
    var timeline = try Clusters.shop()
    try timeline.perform(":fail etcd/master-1 stop")
    try timeline.perform(":sleep 380")
    try timeline.apply(.healAll)
    try timeline.perform(":sleep 5")
    let repairs = timeline.whyCluster().findings.compactMap { $0.repair?.repair.text }
    #expect(repairs.contains { $0.contains("systemctl restart kubelet") }, "\(repairs)")
  }

  static let troubles: [String] = [
    ":fail node/worker-1", ":fail node/worker-2 cut", ":fail process/worker-2/kubelet stop",
    ":fail process/worker-1/containerd stop", ":fail link/worker-1/worker-2",
    ":fail node/master-1 expire-certs",
    ":fail process/master-1/kube-apiserver overload 5s", ":fail etcd/master-1 stop",
    "set image deploy/web nginx=nginx:broken", "set selector service web app=other",
    "scale deployment coredns -n kube-system --replicas=0",
    #"patch service web --type=merge -p '{"spec":{"ports":[{"port":80,"targetPort":81}]}}'"#,
    "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}, policyTypes: [Ingress, Egress]}}",
  ]

  /// Asked at once, before anything may have shown, and again later.
  @Test(
    .enabled(if: Repository.playsLongTests), arguments: Repository.sweep(troubles, takingEvery: 4))
  func aBrokenOneIsNeverCalledFine(trouble: String) throws {
    var timeline = try Clusters.shop()
    try timeline.perform(trouble)
    for _ in 0..<2 {
      #expect(!timeline.whyCluster().findings.isEmpty)
      try timeline.perform(":sleep 30")
    }
    #expect(!timeline.why(.reachable(web)).findings.isEmpty || trouble.contains("set image"))
  }
}
