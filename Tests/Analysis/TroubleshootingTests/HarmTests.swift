import Branching
import Engine
import Testing

@testable import Troubleshooting

/// The guard that every repair and every remedy passes.
struct HarmTests {
  private static let claim =
    "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"
  private static let user = Incident.pod(
    "a", "volumes: [{name: d, persistentVolumeClaim: {claimName: data}}]")

  @Test(
    arguments: [
      (
        ["create deployment blog --image=nginx"], "set selector service web app=blog",
        "sends the requests to Service web to Deployment blog"
      ),
      (
        [], "create clusterrolebinding all --clusterrole=view --serviceaccount=default:default",
        "grants new rights"
      ),
      (
        ["create job migrate --image=busybox -- sleep 3600"], "delete job migrate",
        "removes the running Job migrate"
      ),
      ([claim, user, ":sleep 30", "delete pod a"], "delete pvc data", "removes PersistentVolume"),
      (
        [
          "{apiVersion: v1, kind: ConfigMap, metadata: {name: kept, finalizers: [example.com/backup]}}"
        ],
        #"patch configmap kept --type=merge -p '{"metadata":{"finalizers":null}}'"#,
        "removes the finalizer example.com/backup"
      ),
      ([Incident.pod("a")], "delete pod a", "removes Pod a"),
      ([], "set selector service web app=none", "has a side effect"),
      ([], "scale deployment web --replicas=4", nil),
    ] as [([String], String, String?)])
  func aChangeIsJudged(setUp: [String], change: String, harm: String?) throws {
    var timeline = try Clusters.shop()
    for line in setUp + [":sleep 20"] { try timeline.perform(line) }
    let before = timeline.world
    for line in [change, ":sleep 20"] { try timeline.perform(line) }
    let found = HarmCheck(timeline.world).harm(since: before)
    #expect(harm.map { found?.hasPrefix($0) == true } ?? (found == nil), "\(found ?? "no harm")")
  }
}
